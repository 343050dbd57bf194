<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { StreetMap } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from './Row.svelte';
  import Section from './Section.svelte';

  const { backend } = getConnection();

  const acting = new AsyncAction();
  let maps = $state.raw<readonly StreetMap[]>([]);
  let input: HTMLInputElement;

  // The page reports it if the library does not answer.
  onMount(() => void load().catch(() => null));

  async function load() {
    maps = await backend.streets.list();
  }

  function act(change: () => Promise<unknown>) {
    void acting.run(
      () => change().then(load),
      (error) => texts.capitalised(messageOf(error)),
    );
  }

  async function choose() {
    if (!backend.desktop) return input.click();
    add(await backend.desktop.chooseFiles(t('streets.choose')));
  }

  function add(sources: readonly (File | string)[]) {
    act(async () => {
      for (const source of sources) await backend.streets.add(source);
    });
    input.value = '';
  }
</script>

<Section testid="settings-streets" title={t('streets.title')}>
  <Row title={t('streets.add')} lead={t('streets.lead')} fault={acting.fault}>
    <button class="button" data-testid="streets-add" disabled={acting.busy} onclick={() => void choose()}>
      {t(acting.busy ? 'settings.saving' : 'streets.choose')}
    </button>
    <input
      bind:this={input}
      hidden
      type="file"
      data-testid="streets-file"
      onchange={() => add([...(input.files ?? [])])}
    />
  </Row>
  {#each maps as { name, size, bbox } (name)}
    <Row title={name} lead={texts.bytes(size)} fault={bbox ? null : t('streets.damaged', { name })}>
      <button
        class="button"
        data-testid="streets-remove"
        onclick={() => act(() => backend.streets.remove(name))}>{t('link.forget')}</button
      >
    </Row>
  {/each}
</Section>
