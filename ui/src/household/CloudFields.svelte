<script lang="ts">
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Remark } from '../backend/types';
  import { t, texts } from '../i18n/i18n';
  import CloudRemarks from './CloudRemarks.svelte';
  import type { LocationForm } from './location.svelte';
  import type { TokenSource } from './token.svelte';

  interface Props {
    form: LocationForm;
    token: TokenSource;
    restoring?: boolean;
    /** Whether the bucket is only for links, so that no restore needs these credentials. */
    forLinks?: boolean;
  }

  let { form = $bindable(), token, restoring = false, forLinks = false }: Props = $props();

  const { backup } = getConnection().backend;
  const cloud = $derived(form.kind === 'az' ? 'az' : 's3');
  const entered = $derived(form.value);
  let busy = $state(false);
  let last = $state.raw<{ of: typeof entered; works: boolean; text: string; remarks?: Remark[] }>();
  /** A result says nothing about what was typed after it. */
  const result = $derived(!busy && last?.of === entered ? last : undefined);

  async function test() {
    const of = entered;
    busy = true;
    try {
      const { has_backup, remarks = [] } = await token.with((given) => backup.test(of, restoring, given));
      const works = has_backup || !restoring;
      last = { of, works, remarks, text: t(works ? 'location.works' : 'error.no_ledger.restore') };
    } catch (error) {
      last = { of, works: false, text: form.why(error) ?? texts.capitalised(messageOf(error)) };
    } finally {
      busy = false;
    }
  }
</script>

{#snippet field(name: keyof LocationForm['credentials'], label: string, placeholder = '')}
  <label class="field">
    <span>{label}</span>
    <input
      bind:value={form.credentials[name]}
      class="input"
      type={name === 'secret' ? 'password' : 'text'}
      {name}
      {placeholder}
      dir="ltr"
      autocomplete={name === 'secret' ? 'new-password' : 'off'}
      autocapitalize="off"
      spellcheck="false"
    />
  </label>
{/snippet}

<!-- The credentials for a cloud, and their test. -->
<div class="pair">
  {@render field('endpoint', t('location.endpoint'), t(`location.endpoint.${cloud}`))}
  {#if cloud === 's3'}{@render field('region', t('location.region'))}{/if}
</div>
<div class="pair">
  {@render field('account', t(`location.account.${cloud}`))}
  {@render field('secret', t(`location.secret.${cloud}`))}
</div>
{#if !forLinks}<p class="beneath">{t('location.private')}</p>{/if}
<div class="test">
  <button
    class="button"
    type="button"
    data-testid="location-test"
    disabled={busy || !form.isFilled}
    onclick={test}>{t(busy ? 'location.testing' : 'location.test')}</button
  >
  <p role="status" class:fault={!result?.works} data-testid="location-result" data-works={result?.works}>
    {result?.text}
  </p>
</div>
<CloudRemarks remarks={result?.remarks} />

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(170px, 1fr));
    gap: var(--space-3);
    align-items: end;
  }

  .test {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-3);
    align-items: center;
  }
</style>
