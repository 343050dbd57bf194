<script lang="ts">
  import { onMount } from 'svelte';
  import { reason } from '../access/reason';
  import { getConnection, getHousehold, getNotices } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { Showing, TvShows } from '../backend/types';
  import { AsyncAction } from '../design/async-action.svelte';
  import FormDialog from '../design/FormDialog.svelte';
  import { t, texts } from '../i18n/i18n';

  interface Props {
    showing: Showing;
    title: string;
    onclose: () => void;
  }

  const { showing, title, onclose }: Props = $props();
  const { backend, may, statuses } = getConnection();
  const { token } = getHousehold();
  const notices = getNotices();

  const CODE_DIGITS = 6;

  const acting = new AsyncAction();
  let known = $state.raw<TvShows | null>(null);
  let typed = $state('');

  const code = $derived(typed.replace(/\D/g, ''));
  /** Without the port for phones, a TV can use the address at which this browser has reached the PC. */
  const addresses = $derived.by(() => {
    const isLocal = backend.desktop !== null || /(^|\.)localhost$|^127\.|^\[::1\]$/.test(location.hostname);
    return known?.addresses.length || isLocal ? (known?.addresses ?? []) : [`${location.origin}/tv`];
  });

  onMount(() => statuses.follow(['/api/v1/tv-shows'], look));

  /** Returns whether the library has answered. */
  async function look() {
    const shows = await backend.tv.shows().catch(() => null);
    known = shows ?? known;
    return shows !== null;
  }

  async function act(change: () => Promise<unknown>) {
    await acting.run(async () => void (await change()), reason);
    await look();
  }

  async function play() {
    await backend.tv.play(code, showing, title);
    notices.notify(t('tv.playing', { name: texts.isolated(title) }), 'done');
  }
</script>

<FormDialog
  name="tv"
  title={t('tv.play')}
  go={t('slideshow.play')}
  disabled={code.length !== CODE_DIGITS}
  act={play}
  why={(error) => texts.capitalised(messageOf(error))}
  {onclose}
>
  {#if addresses.length > 0}
    <p>{t('tv.open')}</p>
    <p class="address" dir="ltr" data-testid="tv-address">
      {#each addresses as address (address)}<span>{address}</span>{/each}
    </p>
    <p class="soft">{t('tv.warning')}</p>
  {:else if known}
    <p>{t('tv.off')}</p>
    {#if may('PATCH /api/v1/phones')}
      <button
        class="button"
        type="button"
        data-testid="tv-allow"
        onclick={() => void act(() => token.with((given) => backend.arrivals.allowPhones(true, given)))}
        >{t('tv.allow')}</button
      >
    {/if}
  {/if}
  <label class="field">
    <span>{t('tv.code')}</span>
    <input
      class="input code"
      data-testid="tv-code"
      inputmode="numeric"
      autocomplete="off"
      maxlength="9"
      bind:value={typed}
    />
  </label>
  {#each known?.shows ?? [] as show (show.id)}
    <div class="show">
      <p>{t('tv.playing', { name: texts.isolated(show.title) })}</p>
      <button
        class="button"
        type="button"
        data-testid="tv-stop"
        onclick={() => void act(() => backend.tv.stop(show.id))}>{t('tv.stop')}</button
      >
    </div>
  {/each}
  {#if acting.fault}<p class="fault" role="alert">{acting.fault}</p>{/if}
</FormDialog>

<style>
  .soft {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .address {
    display: grid;
    padding: var(--space-3);
    border-radius: var(--radius-control);
    background: var(--paper-sunken);
    font-size: var(--text-large);
    font-weight: 600;
    overflow-wrap: anywhere;
    text-align: center;
    user-select: text;
  }

  .code {
    font-size: var(--text-title);
    letter-spacing: 0.2em;
    text-align: center;
  }

  .show {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }
</style>
