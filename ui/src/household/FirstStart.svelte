<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import type { Joined as Welcome, LibraryFolder, Restored } from '../backend/types';
  import Icon, { type IconName } from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import FirstFolder from './FirstFolder.svelte';
  import LogoPage from './LogoPage.svelte';
  import Join from './Join.svelte';
  import Joined from './Joined.svelte';
  import Restore from './Restore.svelte';
  import RestoredPage from './RestoredPage.svelte';
  import Start from './Start.svelte';
  import { takeSetAside } from './start-over';

  const connection = getConnection();
  const { desktop } = connection.backend;
  /** Where the library is that somebody has just set aside. */
  const aside = takeSetAside();

  type Choice = 'start' | 'join' | 'restore';
  /** The third option is for emergencies and is set apart. */
  const CHOICES: { door: Choice; icon: IconName; title: string; lead: string }[] = [
    { door: 'start', icon: 'home', title: t('start.door'), lead: t('start.door.lead') },
    { door: 'join', icon: 'devices', title: t('join.door'), lead: t('join.door.lead') },
  ];

  let door = $state<Choice>(connection.halfRestored ? 'restore' : 'start');
  let busy = $state(false);
  /** Shared by all options, so that it is typed only once. */
  let device = $state(connection.suggestedDevice ?? t('start.device.default'));
  /** Check words to compare before this device joins. */
  let words = $state<string | null>(null);
  let welcome = $state.raw<Welcome | null>(null);
  let done = $state.raw<{ restored: Restored; isReadOnly: boolean } | null>(null);
  /** Undefined until it is known, and null in a browser. */
  let folder = $state.raw<LibraryFolder | null | undefined>(desktop ? undefined : null);

  // Whatever is wrong with the folder is reported when the library is made.
  onMount(async () => void (folder = (await desktop?.libraryFolder().catch(() => null)) ?? null));

  const heading = $derived.by(() => {
    if (words) return [t('join.compare'), t('join.compare.where')] as const;
    if (door === 'restore') return [t('restore.door'), t('restore.door.lead')] as const;
    return [t('start.title'), t('start.lead')] as const;
  });
</script>

{#if welcome}
  <Joined {welcome} />
{:else if done}
  <RestoredPage {...done} />
{:else if desktop && folder?.missing}
  <LogoPage
    testid="folder-missing"
    title={t('library.disk.missing')}
    lead={t('library.disk.missing.lead', { path: texts.isolated(folder.path) })}
  >
    <FirstFolder {desktop} bind:folder disabled={false} />
  </LogoPage>
{:else if folder !== undefined}
  <LogoPage testid="first-start" title={heading[0]} lead={heading[1]} wide>
    <div class="doors" hidden={words !== null} role="radiogroup" aria-label={t('start.doors')}>
      {#each CHOICES as { door: name, icon, title, lead } (name)}
        <label class="door" class:chosen={door === name}>
          <input
            class="visually-hidden"
            type="radio"
            name="door"
            value={name}
            data-testid="door-{name}"
            disabled={busy}
            bind:group={door}
          />
          <span class="icon"><Icon name={icon} size={22} /></span>
          <strong>{title}</strong>
          <small>{lead}</small>
        </label>
      {/each}
    </div>
    {#if door === 'start'}
      <Start bind:device bind:busy />
    {:else if door === 'join'}
      <Join bind:device bind:busy bind:words onjoined={(joined) => (welcome = joined)} />
    {:else}
      <Restore
        bind:device
        bind:busy
        onrestored={(restored, isReadOnly) => (done = { restored, isReadOnly })}
      />
    {/if}
    {#if door !== 'restore' && words === null}
      <p class="rescue">
        {t('restore.ask')}
        <button data-testid="door-restore" disabled={busy} onclick={() => (door = 'restore')}>
          {t('restore.door')}
        </button>
      </p>
    {/if}
    {#if desktop && folder && words === null}<FirstFolder {desktop} bind:folder disabled={busy} />{/if}
    {#if aside !== null && words === null}
      <p class="aside" data-testid="first-set-aside">{t('over.aside', { path: texts.isolated(aside) })}</p>
    {/if}
  </LogoPage>
{/if}

<style>
  .doors {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-3);
    width: 100%;
    margin-bottom: var(--space-3);
  }

  .aside {
    margin-top: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
    user-select: text;
  }

  .doors[hidden] {
    display: none;
  }

  .door {
    position: relative;
    display: grid;
    grid-template-columns: auto 1fr;
    align-content: start;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    padding: var(--space-4);
    border-radius: var(--radius-card);
    border: 1px solid var(--line-strong);
    background: var(--paper-raised);
    text-align: start;
    transition: border-color var(--quick);
  }

  .door:hover {
    border-color: var(--ink-faint);
  }

  .door.chosen {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
    background: color-mix(in srgb, var(--accent-soft) 45%, var(--paper-raised));
  }

  .door:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }

  .icon {
    display: grid;
    color: var(--ink-soft);
  }

  .chosen .icon {
    color: var(--accent);
  }

  strong {
    font-weight: 600;
    line-height: 1.3;
  }

  small {
    grid-column: 1 / -1;
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-wrap: pretty;
  }

  .rescue {
    margin-top: var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-small);
    text-align: center;
  }

  .rescue button {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
  }

  @media (max-width: 560px) {
    .doors {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
