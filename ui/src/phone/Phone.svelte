<script lang="ts">
  import { untrack } from 'svelte';
  import Icon from '../design/Icon.svelte';
  import { connectAgain } from '../offline/connecting';
  import { readAsOf } from '../offline/registration';
  import Apps from './Apps.svelte';
  import Safety from './Safety.svelte';
  import type { Item, Sending } from './sending.svelte';
  import { t } from './texts';
  import TrustGuide from './TrustGuide.svelte';

  interface Props {
    sending: Sending;
    /** Whether the page begins with the steps for keeping photos. */
    guides: boolean;
  }

  const { sending, guides }: Props = $props();

  const { items, phase } = $derived(sending);
  const count = (...results: Item['result'][]) =>
    items.filter(({ result }) => results.includes(result)).length;
  const counts = $derived({
    sent: count('sent'),
    known: count('known'),
    trashed: count('trashed'),
    purged: count('purged'),
    failed: count('empty', 'other', 'large', 'full', 'removed', 'refused'),
  });
  const done = $derived(items.length - count('waiting', 'sending'));
  const summary = $derived(
    (['sent', 'known', 'trashed', 'purged', 'failed'] as const)
      .filter((what) => counts[what] > 0)
      .map((what) => t(what, { count: counts[what] })),
  );
  const others = $derived(sending.addresses.filter(({ url }) => url !== location.origin));

  /** Photos become safe without anything that the phone does, and its token may not read the library's events. */
  const SAFETY_EVERY_MS = 5000;
  const isWaiting = $derived(sending.safety?.waiting !== 0 || items.some(({ fate }) => fate === 'waiting'));

  let pasted = $state('');
  // svelte-ignore state_referenced_locally
  let isGuiding = $state(guides);

  const mayAsk = $derived(phase === 'open' && !sending.isBusy);

  $effect(() => {
    if (mayAsk) untrack(askSafety);
  });

  $effect(() => {
    if (!mayAsk || !isWaiting) return;
    const asking = setInterval(askSafety, SAFETY_EVERY_MS);
    return () => clearInterval(asking);
  });

  /** The answer also tells a phone that it was removed. */
  function askSafety() {
    if (mayAsk && !document.hidden) void sending.askSafety();
  }

  /** An icon on the home screen can have its own cookies, and a scanned code does not open it. */
  function connect(event: SubmitEvent) {
    event.preventDefault();
    history.replaceState(null, '', `#${pasted.slice(pasted.indexOf('#') + 1).trim()}`);
    location.reload();
  }

  function add({ currentTarget }: { currentTarget: HTMLInputElement }) {
    void sending.add([...(currentTarget.files ?? [])]);
    currentTarget.value = '';
  }
</script>

<svelte:document onvisibilitychange={askSafety} />

<main data-testid="phone" data-phase={phase}>
  {#if phase === 'open' ? sending.isFamily : phase === 'loading' && readAsOf() !== null}
    <a class="other back" href="/" data-testid="phone-library"><Icon name="back" size={16} />{t('library')}</a
    >
  {/if}
  {#if phase === 'open' && sending.isFamily && isGuiding}
    <TrustGuide />
  {:else if phase === 'open' && sending.about}
    <header>
      <h1 dir="auto">{t('title', { household: sending.about.household })}</h1>
      <p class="soft" dir="auto">{sending.about.name}</p>
    </header>
    <div class="choose">
      <label class="button primary">
        <Icon name="plus" size={18} />{t('choose')}
        <input
          class="visually-hidden"
          type="file"
          multiple
          accept="image/*,video/*"
          data-testid="phone-files"
          onchange={add}
        />
      </label>
      <label class="button"
        >{t('choose.files')}<input class="visually-hidden" type="file" multiple onchange={add} /></label
      >
    </div>
  {:else if phase === 'unknown' || phase === 'off'}
    <h1>{t(phase)}</h1>
    <p class="soft">{t(`${phase}.how`)}</p>
    {#if phase === 'unknown'}
      <form class="choose" onsubmit={connect}>
        <label class="field">
          <span>{t('unknown.paste')}</span>
          <input
            class="input"
            data-testid="phone-paste"
            aria-describedby="paste-hint"
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            required
            bind:value={pasted}
          />
        </label>
        <p class="soft" id="paste-hint">{t('unknown.paste.hint')}</p>
        <button class="button" data-testid="phone-connect">{t('unknown.connect')}</button>
      </form>
      <a class="other" href="/tv" data-testid="phone-tv">{t('unknown.tv')}</a>
    {/if}
  {:else}
    <h1>{t('loading')}</h1>
  {/if}
  {#if sending.isOffline}
    <div role="alert" data-testid="phone-offline">
      <p class="fault">{t('offline')}</p>
      <p class="soft">{t('offline.certificate')}</p>
      <button class="button" data-testid="phone-reconnect" onclick={connectAgain}
        >{t('offline.connect')}</button
      >
      {#if others.length > 0}
        <p class="soft">{t('others')}</p>
        {#each others as { url, device } (url)}<a
            class="other"
            href="{url}/phone{location.search}#{sending.token}">{device ?? url}</a
          >{/each}
      {/if}
    </div>
  {/if}
  {#if items.length > 0 && !isGuiding}
    <div role="status" data-testid="phone-summary" data-sent={counts.sent} data-known={counts.known}>
      {#if sending.isBusy}
        <progress value={done} max={items.length} aria-label={t('progress', { done, all: items.length })}
        ></progress>
        <p>{t('progress', { done, all: items.length })} · {t('stay')}</p>
      {/if}
      <p><strong>{summary.join(' · ')}</strong></p>
      {#if counts.sent + counts.known > 0 && !sending.safety}<p class="soft">{t('keep')}</p>{/if}
    </div>
  {/if}
  {#if phase === 'open' && !isGuiding}
    {#if sending.safety && !sending.isBusy}<Safety safety={sending.safety} {items} />{/if}
    <details open={sending.unplaced > 0} data-testid="phone-places">
      <summary
        ><Icon name="forward" size={14} />{sending.unplaced > 0
          ? t('places.lost', { count: sending.unplaced })
          : t('places')}</summary
      >
      <p class="soft">{t('places.how')}</p>
    </details>
    {#if sending.isFamily}
      <button class="fold" data-testid="phone-icon" onclick={() => (isGuiding = true)}
        ><Icon name="forward" size={14} />{t('trust')}</button
      >
    {/if}
    <details>
      <summary data-testid="phone-apps"><Icon name="forward" size={14} />{t('apps')}</summary>
      <Apps {sending} />
    </details>
  {/if}
  <ul>
    {#each isGuiding ? [] : items as item (item)}
      <li>
        <span class="name" dir="auto">{item.file.name}</span>
        {#if item.result === 'sending'}
          <progress value={item.offset} max={item.file.size} aria-label={item.file.name}></progress>
        {:else if item.fate === 'safe' || item.fate === 'waiting'}
          {@const isSafe = item.fate === 'safe'}
          <span class="soft" data-testid="phone-item-safe" data-safe={isSafe}
            >{t(`state.${item.result}`)} · {t(isSafe ? 'state.safe' : 'state.not.safe')}</span
          >
        {:else}
          <span class={['sent', 'known', 'waiting'].includes(item.result) ? 'soft' : 'fault'}
            >{t(`state.${item.result}`)}</span
          >
        {/if}
      </li>
    {/each}
  </ul>
</main>

<style>
  main {
    display: grid;
    grid-template-columns: minmax(0, 560px);
    place-content: start center;
    gap: var(--space-3);
    height: 100%;
    padding: var(--space-5) var(--space-4);
    overflow: auto;
  }

  h1 {
    font-size: var(--text-title);
    font-weight: 600;
    overflow-wrap: anywhere;
  }

  .soft {
    color: var(--ink-soft);
  }

  .choose,
  [role='alert'] {
    display: grid;
    gap: var(--space-2);
  }

  label.button {
    position: relative;
    min-height: 48px;
    cursor: pointer;
  }

  label.button:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }

  summary,
  .fold {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-weight: 600;
  }

  summary :global(svg) {
    flex: none;
  }

  details[open] > summary :global(svg) {
    rotate: 90deg;
  }

  summary,
  .fold,
  .other {
    padding-block: 12px;
    cursor: pointer;
  }

  .other {
    display: block;
    color: var(--accent);
  }

  .back {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    text-decoration: none;
  }

  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }

  li progress {
    flex: 0 0 100px;
  }

  .name {
    flex: 1 0 40%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
