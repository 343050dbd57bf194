<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { StreetMap, StreetServer } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import Row from './Row.svelte';
  import Section from './Section.svelte';

  const { backend, may } = getConnection();

  const id = $props.id();
  const acting = new AsyncAction();
  const changing = new AsyncAction();
  let maps = $state.raw<readonly StreetMap[]>([]);
  let server = $state.raw<StreetServer | null>(null);
  let address = $state('');
  let input = $state<HTMLInputElement>();

  const mayChange = $derived(may('PUT /api/v1/street-server'));
  const mayAdd = $derived(may('PUT /api/v1/streets/{name}'));

  // The page reports it if the library does not answer.
  onMount(() => {
    load().catch(() => null);
    backend.streets.server().then(show, () => null);
  });

  const why = (error: unknown) => texts.capitalised(messageOf(error));

  function show(now: StreetServer) {
    server = now;
    address = now.address;
  }

  function changeServer(change: Parameters<typeof backend.streets.changeServer>[0]) {
    void changing.run(async () => show(await backend.streets.changeServer(change)), why);
  }

  /** The box shows what the library says, not what was clicked. */
  function toggle(box: HTMLInputElement, agreed: boolean) {
    box.checked = agreed;
    changeServer({ agreed: !agreed });
  }

  function saveAddress(event: SubmitEvent, agreed: boolean) {
    event.preventDefault();
    changeServer({ agreed, address: address.trim() || null });
  }

  async function load() {
    maps = await backend.streets.list();
  }

  function act(change: () => Promise<unknown>) {
    void acting.run(() => change().then(load), why);
  }

  async function choose() {
    if (!backend.desktop) return input?.click();
    add(await backend.desktop.chooseFiles(t('streets.choose')));
  }

  function add(sources: readonly (File | string)[]) {
    act(async () => {
      for (const source of sources) await backend.streets.add(source);
    });
    if (input) input.value = '';
  }
</script>

{#if mayAdd}
  <Section testid="settings-streets" title={t('streets.title')}>
    {#if server && mayChange}
      {@const { agreed, cached_bytes } = server}
      <Row id="{id}-show" title={t('streets.show')} lead={t('streets.server.lead')} fault={changing.fault}>
        <label
          ><input
            type="checkbox"
            aria-labelledby="{id}-show"
            data-testid="streets-agreed"
            checked={agreed}
            onchange={({ currentTarget }) => toggle(currentTarget, agreed)}
          /></label
        >
        {#snippet below()}
          {#if cached_bytes > 0}
            <p class="soft" data-testid="streets-cached">
              {t('streets.cached', { size: texts.bytes(cached_bytes) })}
            </p>
          {/if}
          <details>
            <summary data-testid="streets-server"
              ><Icon name="forward" size={14} />{t('streets.server')}</summary
            >
            <form novalidate onsubmit={(event) => saveAddress(event, agreed)}>
              <label class="field">
                <span>{t('streets.address')}</span>
                <input
                  class="input"
                  type="url"
                  data-testid="streets-address"
                  autocomplete="off"
                  bind:value={address}
                />
              </label>
              <button
                class="button"
                data-testid="streets-address-save"
                disabled={changing.busy || address.trim() === server?.address}>{t('ask.place.go')}</button
              >
            </form>
          </details>
        {/snippet}
      </Row>
    {/if}
    <Row title={t('streets.add')} lead={t('streets.lead')} fault={acting.fault}>
      <button class="button" data-testid="streets-add" disabled={acting.busy} onclick={() => void choose()}>
        {t(acting.busy ? 'settings.saving' : 'streets.choose')}
      </button>
      <input
        bind:this={input}
        hidden
        type="file"
        data-testid="streets-file"
        onchange={() => add([...(input?.files ?? [])])}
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
{/if}

<style>
  .soft,
  summary {
    color: var(--ink-soft);
  }

  summary {
    min-height: 32px;
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2);
  }

  .field {
    flex: 1 1 220px;
  }

  form .button {
    min-height: 40px;
  }

  label:not(.field) {
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
  }

  @media (pointer: coarse) {
    summary,
    form .button {
      min-height: 44px;
    }
  }
</style>
