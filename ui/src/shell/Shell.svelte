<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getApp } from '../app.svelte';
  import { offerCards } from '../arrivals/cards';
  import { t, texts } from '../i18n/i18n';
  import About from './About.svelte';
  import { chooseInMenu, chooseInTray } from './choose';
  import { menu, type Choice } from './menu';
  import type { ShellState } from './shell-state.svelte';
  import { trayFace, type TrayChoice } from './tray';
  import { householdProblems } from './household-problems';
  import { editText, withholdMenu } from './text-editing';

  interface Props {
    shell: ShellState;
  }

  const { shell }: Props = $props();

  const app = getApp();
  const { imports } = app;

  const ready = $derived(app.phase === 'ready');
  const household = $derived(ready ? (app.ledger?.household ?? '') : '');

  const state = $derived.by(() => {
    if (app.phase === 'first-start') return t('tray.first');
    if (!app.online || app.phase === 'failed') return t('tray.offline');
    return app.status.line && ready ? app.status.line.sentence : t('tray.opening');
  });

  // The shell is created once, with the app.
  onMount(() => {
    const stop = shell.start();
    const deaf = shell.desktop.onOpenedFiles(() => ready && take());
    return () => {
      stop();
      deaf();
    };
  });

  onMount(() => offerCards(app));

  // Compute the tray's content here, not in the queue, so that Svelte tracks its dependencies.
  $effect(() => {
    const groups = menu(texts, ready);
    shell.show(() => shell.desktop.showMenu(groups, (id) => chooseInMenu(app, id as Choice)));
  });

  $effect(() => {
    const title = household ? t('window.title', { household }) : t('app.name');
    shell.show(() => shell.desktop.setTitle(title));
  });

  $effect(() => {
    const face = trayFace(state, imports.job, ready, texts);
    untrack(() => shell.showInTray(face, (id) => chooseInTray(app, id as TrayChoice)));
  });

  // Import files that were opened before there was a library.
  $effect(() => {
    if (ready) untrack(take);
  });

  $effect(() => {
    const { job } = imports;
    untrack(() => void shell.onImport(job));
  });

  $effect(() => {
    const { ledger } = app;
    if (!ledger || !ready || !shell.notices) return;
    untrack(() => void shell.onProblems(householdProblems(ledger, texts), ledger.device.id));
  });

  $effect(() => {
    const { day, years, born, checks } = app.onThisDay;
    if (checks > 0) untrack(() => void shell.onThisDay(day, years, born));
  });

  function take() {
    void shell.takeOpenedFiles((paths) => imports.startPaths(paths));
  }
</script>

<svelte:window onkeydown={editText} oncontextmenu={withholdMenu} />

{#if shell.aboutShown}
  <About onclose={() => (shell.aboutShown = false)} />
{/if}
