<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { getConnection, getImports, getNotices } from '../app/parts';
  import { offerCards } from '../arrivals/cards';
  import type { CommandId } from '../commands/keymap';
  import { t, texts } from '../i18n/i18n';
  import About from './About.svelte';
  import Check from './Check.svelte';
  import { chooseInMenu } from './choose';
  import { menu, type Choice } from './menu';
  import type { ShellState } from './shell-state.svelte';
  import { editText, withholdMenu } from './text-editing';

  interface Props {
    shell: ShellState;
    /** Returns false if the command does not work everywhere. */
    runEverywhere: (command: CommandId) => boolean;
  }

  const { shell, runEverywhere }: Props = $props();

  const connection = getConnection();
  const notices = getNotices();
  const imports = getImports();

  const host = $derived({ shell, connection, runEverywhere });
  const ready = $derived(connection.phase === 'ready');
  const household = $derived(ready ? (connection.ledger?.household ?? '') : '');

  // The shell is created once, with the app.
  onMount(() => {
    const stop = shell.start();
    const deaf = shell.desktop.onOpenedFiles(() => ready && take());
    const ignoreTray = shell.desktop.onTrayCommand((command) => chooseInMenu(host, command as Choice));
    return () => {
      stop();
      deaf();
      ignoreTray();
    };
  });

  onMount(() => offerCards(connection, notices, imports));

  // Compute the menu here, not in the queue, so that Svelte tracks its dependencies.
  $effect(() => {
    const groups = menu(texts, ready);
    shell.show(() => shell.desktop.showMenu(groups, (id) => chooseInMenu(host, id as Choice)));
  });

  $effect(() => {
    const title = household ? t('window.title', { household }) : t('app.name');
    shell.show(() => shell.desktop.setTitle(title));
  });

  // Import files that were opened before there was a library.
  $effect(() => {
    if (ready) untrack(take);
  });

  function take() {
    void shell.takeOpenedFiles((paths) => imports.startPaths(paths));
  }
</script>

<svelte:window onkeydown={editText} oncontextmenu={withholdMenu} />

{#if shell.dialog === 'about'}
  <About onclose={() => (shell.dialog = null)} />
{:else if shell.dialog === 'check'}
  <Check desktop={shell.desktop} onclose={() => (shell.dialog = null)} />
{/if}
