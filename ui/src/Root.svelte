<script lang="ts">
  import type { App } from './app/app';
  import * as parts from './app/parts';
  import Commands from './commands/Commands.svelte';
  import { runEverywhere } from './commands/run';
  import Lazy from './design/Lazy.svelte';
  import Notices from './design/Notices.svelte';
  import Failed from './household/Failed.svelte';
  import OfflineBanner from './household/OfflineBanner.svelte';
  import Opening from './household/Opening.svelte';
  import Library from './Library.svelte';
  import { startPages } from './lazy-pages';
  import Shell from './shell/Shell.svelte';

  interface Props {
    app: App;
  }

  const { app }: Props = $props();

  // The app is created once, before the page.
  // svelte-ignore state_referenced_locally
  const { connection, notices, browsing, editing, household, imports, exports, shell } = app;
  parts.setConnection(connection);
  parts.setNotices(notices);
  parts.setBrowsing(browsing);
  parts.setEditing(editing);
  parts.setHousehold(household);
  parts.setImports(imports);
  parts.setExports(exports);
  parts.setShell(shell);

  const phase = $derived(
    connection.phase === 'loading' && !connection.online ? 'unreachable' : connection.phase,
  );

  // A revoked phone cannot sign in. Its own page says how to connect it again.
  $effect(() => {
    if (connection.phase === 'sign-in' && connection.phone.about) location.replace('/phone');
  });
</script>

<Commands runEverywhere={(command) => runEverywhere(app, command)} />
{#if shell}
  <Shell {shell} runEverywhere={(command) => runEverywhere(app, command)} />
{/if}

<div class="app" data-testid="app" data-phase={phase}>
  {#if connection.phase === 'ready' || connection.phase === 'loading'}
    <!-- Rendered while the library opens, which takes about as long. -->
    <Library />
    {#if connection.phase === 'loading'}
      <Opening />
    {/if}
  {:else if connection.phase === 'first-start'}
    <Lazy component={startPages.firstStart} props={{}} />
  {:else if connection.phase === 'sign-in'}
    {#if !connection.phone.about}<Lazy component={startPages.signIn} props={{}} />{/if}
  {:else}
    <Failed />
  {/if}
  {#if !connection.canRead}
    <OfflineBanner />
  {/if}
  <Notices />
</div>

<style>
  .app {
    height: 100%;
  }
</style>
