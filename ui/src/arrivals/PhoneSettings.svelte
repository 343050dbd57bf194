<script lang="ts">
  import { onMount } from 'svelte';
  import { SEND_PAGE } from '../access/family-phone.svelte';
  import { reason } from '../access/reason';
  import { getConnection, getHousehold } from '../app/parts';
  import type { PhoneConnected, Phones } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Confirm from '../design/Confirm.svelte';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';
  import FileGroup from '../import/FileGroup.svelte';
  import Row from '../settings/Row.svelte';
  import Section from '../settings/Section.svelte';
  import PhoneCode from './PhoneCode.svelte';

  const connection = getConnection();
  const household = getHousehold();
  const { access, arrivals } = connection.backend;
  const id = $props.id();

  const KINDS = ['sender', 'family'] as const;

  const acting = new AsyncAction();
  /** Null unless an admin is signed in. */
  let known = $state.raw<Phones | null>(null);
  let naming = $state<string | null>(null);
  let kind = $state<(typeof KINDS)[number]>('sender');
  let connected = $state.raw<PhoneConnected | null>(null);
  let revoking = $state<string | null>(null);

  async function load() {
    known = await arrivals.phones().catch(() => known);
  }

  onMount(() => {
    void load();
    return connection.listen((event) => event.type === 'block' && known !== null && void load());
  });

  async function allow({ currentTarget: box }: { currentTarget: HTMLInputElement }) {
    const allowed = box.checked;
    const change = () => household.token.with((token) => arrivals.allowPhones(allowed, token));
    await acting.run(async () => void (known = await change()), reason);
    box.checked = known?.allowed ?? false;
  }

  async function connect() {
    connected = await household.token.with((token) =>
      arrivals.connectPhone(naming ?? '', kind === 'family', token),
    );
    await load();
  }

  async function revoke(name: string) {
    await access.revokeToken(name);
    await load();
  }

  function details({ family, uploaded_at, state }: Phones['phones'][number]): string {
    const when = uploaded_at && texts.moment(uploaded_at, { dateStyle: 'medium', timeStyle: 'short' });
    const last = when ? t('phones.uploaded', { when }) : t('phones.unused');
    const pending = state === 'pending' ? [t('access.token.pending')] : [];
    return [t(family ? 'phones.family' : 'phones.sender'), last, ...pending].join(' · ');
  }
</script>

{#if connection.phone.about}
  <Section testid="settings-this-phone" title={t('phones.this')}>
    <Row title={texts.isolated(connection.phone.about.name)} lead={t('phones.this.lead')}>
      <button class="button" onclick={() => location.assign(SEND_PAGE)}>{t('phones.this.go')}</button>
    </Row>
  </Section>
{:else if known}
  <Section testid="settings-phones" title={t('phones.title')}>
    <Row
      {id}
      title={t('phones.allow')}
      lead={t('phones.allow.lead')}
      fault={acting.fault ??
        (known.trouble ? t('phones.trouble', { reason: texts.trouble(known) ?? '' }) : null) ??
        (known.certificate_outdated ? t('phones.outdated') : null)}
    >
      <input
        type="checkbox"
        aria-labelledby={id}
        data-testid="phones-allow"
        disabled={acting.busy}
        checked={known.allowed}
        onchange={(event) => void allow(event)}
      />
    </Row>
    {#if known.allowed}
      <Row title={t('phones.connect')} lead={t('phones.connect.lead')}>
        <button class="button" data-testid="phones-connect" onclick={() => ([naming, kind] = ['', 'sender'])}
          >{t('phones.connect.go')}</button
        >
      </Row>
    {/if}
    {#each known.phones as phone, index (index)}
      <Row title={texts.isolated(phone.name)} lead={details(phone)}>
        <button
          class="button"
          data-testid="phones-revoke"
          aria-label={t('access.token.revoke.of', { name: phone.name })}
          onclick={() => (revoking = phone.name)}>{t('access.token.revoke')}</button
        >
      </Row>
    {/each}
    {#if known.left_out_count}
      {@const { left_out: files, left_out_count: count } = known}
      <Row title={t('phones.inbox')} lead={t('phones.inbox.lead')}
        >{#snippet below()}<FileGroup
            title={t('import.left-out', { count })}
            {files}
            {count}
            testid="phones-left-out"
          />{/snippet}</Row
      >
    {/if}
  </Section>
{/if}
{#if naming !== null}
  <FormDialog
    name="phone"
    title={t('phones.connect')}
    go={t('phones.code')}
    disabled={naming.trim() === ''}
    act={connect}
    why={reason}
    onclose={() => (naming = null)}
  >
    <label class="field">
      <span>{t('phones.name')}</span>
      <!-- svelte-ignore a11y_autofocus -->
      <input class="input" data-testid="phone-name" dir="auto" maxlength="60" bind:value={naming} autofocus />
    </label>
    <div class="kinds" role="radiogroup" aria-label={t('phones.kind')}>
      {#each KINDS as one (one)}
        <label class="choice">
          <input type="radio" name="kind" data-testid="phone-{one}" value={one} bind:group={kind} />
          <span>{t(`phones.${one}`)}<small>{t(`phones.${one}.lead`)}</small></span>
        </label>
      {/each}
    </div>
  </FormDialog>
{:else if connected}
  <PhoneCode {connected} family={kind === 'family'} onclose={() => (connected = null)} />
{:else if revoking !== null}
  {@const name = revoking}
  {@const albums = known?.phones.find((phone) => phone.name === name)?.linked_albums ?? []}
  <Confirm
    testid="phone-revoke"
    title={t('access.token.revoke.title', { name: texts.isolated(name) })}
    go={t('access.token.revoke')}
    act={() => revoke(name)}
    why={reason}
    onclose={() => (revoking = null)}
  >
    <p>{t('phones.revoke.lead')}</p>
    {#if albums.length > 0}
      <p>{t('phones.revoke.links', { albums: texts.list(albums.map(texts.isolated), 'conjunction') })}</p>
    {/if}
  </Confirm>
{/if}

<style>
  .kinds {
    display: grid;
    gap: var(--space-3);
  }
</style>
