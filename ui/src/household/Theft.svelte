<script lang="ts">
  import { untrack } from 'svelte';
  import PasswordDialog from '../access/PasswordDialog.svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Ledger, TheftSteps } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Confirm from '../design/Confirm.svelte';
  import CopyField from '../design/CopyField.svelte';
  import { t, texts } from '../i18n/i18n';
  import { isFolder } from './backup';
  import RecoveryKeyDialog from './RecoveryKeyDialog.svelte';

  interface Props {
    ledger: Ledger;
    oncredentials: () => void;
  }

  const { ledger, oncredentials }: Props = $props();

  const { backend } = getConnection();
  const closing = new AsyncAction();

  let steps = $state.raw<TheftSteps | null>(null);
  let asking = $state<'key' | 'password' | null>(null);
  let reporting = $state.raw<TheftSteps['former'][number] | null>(null);

  const names = (all: string[]) =>
    texts.list(
      all.map((name) => texts.isolated(name)),
      'conjunction',
    );

  async function load() {
    // The page shows if the library does not respond.
    steps = await backend.theftSteps().catch(() => steps);
  }

  // Whenever the page has read the ledger again, or a dialog has closed.
  $effect(() => {
    void [ledger, asking];
    void untrack(load);
  });

  const close = () =>
    closing.run(
      () => backend.closeTheft().then(load),
      (error) => texts.capitalised(messageOf(error)),
    );
</script>

{#snippet step(text: string, testid: string, button: string, onclick: () => void)}
  <li>
    <p>{text}</p>
    <button class="button" data-testid={testid} {onclick}>{button}</button>
  </li>
{/snippet}

<!-- This cannot wait for the removal: until then, the stolen device takes part through the backup. -->
{#snippet credentials()}
  {#if ledger.bucket && isFolder(ledger.bucket)}
    <li>{t('theft.folder')}</li>
  {:else if ledger.bucket}
    {@render step(t('theft.cloud'), 'theft-cloud', t('theft.cloud.go'), oncredentials)}
  {/if}
{/snippet}

<!-- What people have to do after a device was stolen. Every device shows it until somebody closes it. -->
{#if steps && (steps.device || steps.needs_key || steps.needs_password)}
  <section data-testid="theft" class:urgent={steps.needs_key || steps.needs_password}>
    <h3>
      {#if steps.device}{t('theft.title', { device: texts.isolated(steps.device) })}
      {:else}{t(steps.needs_key ? 'theft.key.title' : 'access.password.new')}{/if}
    </h3>
    {#if steps.device}<p class="done">{t(steps.removing ? 'theft.removing' : 'theft.removed')}</p>{/if}
    {#each ['tokens', 'links', 'webhooks'] as const as kind (kind)}
      {#if steps.revoked[kind].length > 0}
        <p class="done">{t(`theft.revoked.${kind}`, { names: names(steps.revoked[kind]) })}</p>
      {/if}
    {/each}
    {#if !steps.needs_key}<p class="done">{t('theft.key.done')}</p>{/if}
    {#if steps.removing}
      {#if ledger.bucket}<ul>{@render credentials()}</ul>{/if}
    {:else}
      <ul>
        {#if steps.needs_key}
          {@render step(
            t(steps.device ? 'theft.key' : 'theft.key.again'),
            'theft-key',
            t('theft.key.go'),
            () => (asking = 'key'),
          )}
        {/if}
        {#if steps.needs_password}
          {@render step(
            t('theft.password'),
            'theft-password',
            t('theft.password.go'),
            () => (asking = 'password'),
          )}
        {/if}
        {#if steps.device}
          {@render credentials()}
          {#if ledger.bucket && !ledger.bucket.encrypted}<li>{t('theft.plain')}</li>{/if}
          {#each steps.webhooks as { name, secret } (name)}
            <li>
              <p>{t(secret ? 'theft.webhook' : 'theft.webhook.elsewhere', { name })}</p>
              {#if secret}<CopyField name="theft-webhook" label={name} text={secret} />{/if}
            </li>
          {/each}
          {#if ledger.members.some((one) => !one.reachable && one.role !== 'bucket')}<li>
              {t('theft.others')}
            </li>{/if}
          <li>{t('theft.certificate')}</li>
          <li>{t('theft.check')}</li>
        {/if}
      </ul>
    {/if}
    {#if steps.device && steps.former.length > 0}
      <ul>
        {#each steps.former as former (former.id)}
          {@render step(
            t('theft.former', { device: texts.isolated(former.name) }),
            'theft-former',
            t('theft.former.go'),
            () => (reporting = former),
          )}
        {/each}
      </ul>
    {/if}
    {#if closing.fault}<p class="fault" role="alert">{closing.fault}</p>{/if}
    {#if !steps.needs_key && !steps.needs_password}
      <button class="button close" data-testid="theft-close" disabled={closing.busy} onclick={close}>
        {t('theft.close')}
      </button>
    {/if}
  </section>
{/if}
{#if reporting}
  {@const { id, name } = reporting}
  <Confirm
    testid="theft-report"
    title={t('theft.former.title', { device: texts.isolated(name) })}
    go={t('theft.former.confirm')}
    act={() => backend.removeDevice(id, true, true).then(load)}
    why={(error) => texts.capitalised(messageOf(error))}
    onclose={() => (reporting = null)}
  >
    <p>{t('remove.stolen.hint')}</p>
  </Confirm>
{/if}
{#if asking === 'key'}
  <RecoveryKeyDialog household={ledger.household} replaces onclose={() => (asking = null)} />
{:else if asking === 'password'}
  <PasswordDialog onchanged={load} onclose={() => (asking = null)} />
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line);
    background: var(--paper-raised);
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }

  .urgent {
    border-color: var(--danger);
  }

  h3 {
    font-size: var(--text-large);
    font-weight: 600;
  }

  .done {
    color: var(--ink-soft);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
    margin-top: var(--space-3);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }

  li p {
    flex: 1 1 260px;
  }

  .close {
    justify-self: end;
    margin-top: var(--space-2);
  }
</style>
