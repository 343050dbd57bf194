<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getBrowsing, getConnection, getImports, getNotices } from '../app/parts';
  import { offerCards } from '../arrivals/cards';
  import type { CommandId } from '../commands/keymap';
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
    /** Returns false if the command does not work everywhere. */
    runEverywhere: (command: CommandId) => boolean;
  }

  const { shell, runEverywhere }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const browsing = getBrowsing();
  const { onThisDay } = browsing;
  const imports = getImports();

  const showHousehold = () => browsing.show({ name: 'household' });
  const host = $derived({ shell, connection, runEverywhere, showHousehold });
  const ready = $derived(connection.phase === 'ready');
  const household = $derived(ready ? (connection.ledger?.household ?? '') : '');

  const state = $derived.by(() => {
    if (connection.phase === 'first-start') return t('tray.first');
    if (!connection.online || connection.phase === 'failed') return t('tray.offline');
    return connection.status.line && ready ? connection.status.line.sentence : t('tray.opening');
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

  onMount(() => offerCards(connection, notices, imports));

  // Compute the tray's content here, not in the queue, so that Svelte tracks its dependencies.
  $effect(() => {
    const groups = menu(texts, ready);
    shell.show(() => shell.desktop.showMenu(groups, (id) => chooseInMenu(host, id as Choice)));
  });

  $effect(() => {
    const title = household ? t('window.title', { household }) : t('app.name');
    shell.show(() => shell.desktop.setTitle(title));
  });

  $effect(() => {
    const tone = ready ? connection.status.line?.tone : null;
    const face = trayFace(state, imports.job, ready, texts, tone === 'warning' || tone === 'trouble');
    untrack(() => shell.showInTray(face, (id) => chooseInTray(host, id as TrayChoice)));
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
    const { ledger } = connection;
    if (!ledger || !ready || !shell.notices) return;
    untrack(() => void shell.onProblems(householdProblems(ledger, texts), ledger.device.id));
  });

  $effect(() => {
    const { day, years, born } = onThisDay;
    if (day !== '') untrack(() => void shell.onThisDay(day, years, born));
  });

  function take() {
    void shell.takeOpenedFiles((paths) => imports.startPaths(paths));
  }
</script>

<svelte:window onkeydown={editText} oncontextmenu={withholdMenu} />

{#if shell.aboutShown}
  <About onclose={() => (shell.aboutShown = false)} />
{/if}
