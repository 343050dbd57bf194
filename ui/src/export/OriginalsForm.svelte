<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getConnection, getExports } from '../app/parts';
  import type { ExportDetails } from '../backend/types';
  import { t } from '../i18n/i18n';
  import type { Subject } from '../selection/actions.svelte';
  import { FILINGS, type Filing } from './export.svelte';

  interface Props {
    subject: Subject;
    /** How saving goes. It is shown above the buttons. */
    status: Snippet;
    onsave: (details: ExportDetails, filing: Filing) => void;
  }

  const { subject, status, onsave }: Props = $props();
  const { desktop } = getConnection().backend;
  const exports = getExports();

  let filing = $state<Filing>('plain');
  let sidecars = $state(false);
  let adobeNames = $state(false);
  let embed = $state(false);
  let originals = $state(false);
  let listed = $state(false);

  function save(event: SubmitEvent) {
    event.preventDefault();
    const files = { format: originals ? 'originals' : 'shown' } as const;
    onsave({ sidecars, adobe_names: sidecars && adobeNames, embed, files }, filing);
  }

  async function saveList() {
    listed = await exports.saveList(subject.which, t('export.list.title'), t('export.list.file'));
  }
</script>

<!-- Saves the originals, for the user or for another program. -->
<form onsubmit={save}>
  <p class="soft">{t(desktop ? 'export.lead' : 'export.lead.browser')}</p>
  {#if desktop}
    <fieldset>
      <legend>{t('export.filing')}</legend>
      {#each Object.keys(FILINGS) as Filing[] as name (name)}
        <label class="choice">
          <input type="radio" name="filing" value={name} bind:group={filing} />
          <span>{t(`export.filing.${name}`)}</span>
        </label>
      {/each}
    </fieldset>
    <label class="choice">
      <input type="checkbox" data-testid="export-sidecars" bind:checked={sidecars} />
      <span>{t('export.sidecars')}<small>{t('export.sidecars.hint')}</small></span>
    </label>
    {#if sidecars}
      <label class="choice">
        <input type="checkbox" data-testid="export-adobe-names" bind:checked={adobeNames} />
        <span>{t('export.adobe')}<small>{t('export.adobe.hint')}</small></span>
      </label>
    {/if}
    <label class="choice">
      <input type="checkbox" data-testid="export-embed" bind:checked={embed} />
      <span>{t('export.embed')}<small>{t('export.embed.hint')}</small></span>
    </label>
  {/if}
  <label class="choice">
    <input type="checkbox" data-testid="export-originals" bind:checked={originals} />
    <span>{t('export.originals')}<small>{t('export.originals.hint')}</small></span>
  </label>
  {@render status()}
  {#if listed}<p class="soft" role="status">{t('export.list.done')}</p>{/if}
  <div class="end">
    <button class="button" type="button" data-testid="export-list" onclick={() => void saveList()}>
      {t('export.list')}
    </button>
    <button class="button primary" data-testid="ask-go">
      {t(desktop ? 'export.choose' : 'export.download')}
    </button>
  </div>
</form>

<style>
  .soft {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  form > .choice {
    margin-block: var(--space-3);
  }

  fieldset {
    display: grid;
    gap: var(--space-2);
    margin: var(--space-4) 0;
    padding: 0;
    border: 0;
  }

  legend {
    margin-bottom: var(--space-2);
    padding: 0;
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 500;
  }

  form .end {
    margin-top: var(--space-5);
  }
</style>
