<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import type { TokenBody, TokenCreated } from '../backend/types';
  import Confirm from '../design/Confirm.svelte';
  import OlderDevices from '../household/OlderDevices.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import NewTokenDialog from './NewTokenDialog.svelte';
  import { reason } from './reason';
  import SecretDialog from './SecretDialog.svelte';

  const connection = getConnection();
  const notices = getNotices();

  let tokens = $state.raw<TokenBody[] | null>(null);
  let fault = $state<string | null>(null);
  let creating = $state(false);
  let created = $state.raw<TokenCreated | null>(null);
  let revoking = $state<string | null>(null);

  async function load() {
    try {
      // Phones have a list of their own.
      tokens = (await connection.backend.access.tokens()).filter(
        ({ scope }) => scope !== 'phone' && scope !== 'family',
      );
      fault = null;
    } catch (error) {
      fault = reason(error);
    }
  }

  onMount(() => {
    void load();
    return connection.listen((event) => event.type === 'block' && void load());
  });

  function details(token: TokenBody): string {
    const day = (at: string) => ({ day: texts.moment(at, { dateStyle: 'medium' }) });
    const { expires_at, last_used_at } = token;
    return [
      t(`access.scope.${token.scope}`),
      expires_at && t(token.expired ? 'access.token.expired' : 'access.token.expires', day(expires_at)),
      last_used_at ? t('access.token.used', day(last_used_at)) : t('access.token.unused'),
      token.state === 'pending' && t('access.token.pending'),
    ]
      .filter(Boolean)
      .join(' · ');
  }

  async function revoke(name: string) {
    const state = await connection.backend.access.revokeToken(name);
    notices.notify(t(state === 'pending' ? 'access.token.revoked.pending' : 'access.token.revoked'), 'done');
    await load();
  }
</script>

<Section testid="settings-tokens" title={t('access.tokens')} lead={t('access.tokens.lead')}>
  {#snippet actions()}
    <button class="button" data-testid="new-token" onclick={() => (creating = true)}>
      {t('access.token.new')}
    </button>
  {/snippet}
  {#each tokens ?? [] as token, index (index)}
    <Row title={texts.isolated(token.name)} lead={details(token)}>
      <button
        class="button"
        data-testid="revoke-token"
        aria-label={t('access.token.revoke.of', { name: token.name })}
        onclick={() => (revoking = token.name)}>{t('access.token.revoke')}</button
      >
    </Row>
  {:else}
    <p class="none" class:fault>{fault ?? (tokens ? t('access.tokens.none') : '…')}</p>
  {/each}
</Section>
{#if creating}
  <NewTokenDialog
    oncreated={(token) => {
      created = token;
      void load();
    }}
    onclose={() => (creating = false)}
  />
{:else if created}
  <SecretDialog
    title={t('access.token.created', { name: texts.isolated(created.name) })}
    notes={[t('access.once'), ...(created.state === 'pending' ? [t('access.token.pending.long')] : [])]}
    secret={created.token}
    onclose={() => (created = null)}
  />
{:else if revoking !== null}
  {@const name = revoking}
  <Confirm
    testid="revoke"
    title={t('access.token.revoke.title', { name: texts.isolated(name) })}
    go={t('access.token.revoke')}
    act={() => revoke(name)}
    why={reason}
    onclose={() => (revoking = null)}
  >
    <p>{t('access.token.revoke.lead')}</p>
    <OlderDevices />
  </Confirm>
{/if}

<style>
  .none {
    padding: var(--space-4);
  }

  .none:not(.fault) {
    color: var(--ink-soft);
  }
</style>
