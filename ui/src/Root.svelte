<script lang="ts">
  import { setApp, type App } from './app.svelte';
  import Commands from './commands/Commands.svelte';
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
  setApp(app);

  const phase = $derived(app.phase === 'loading' && !app.online ? 'unreachable' : app.phase);

  // A revoked phone cannot sign in. Its own page says how to connect it again.
  $effect(() => {
    if (app.phase === 'sign-in' && app.phone.about) location.replace('/phone');
  });
</script>

<Commands />
{#if app.shell}
  <Shell shell={app.shell} />
{/if}

<div class="app" data-testid="app" data-phase={phase}>
  {#if app.phase === 'ready' || app.phase === 'loading'}
    <!-- Rendered while the library opens, which takes about as long. -->
    <Library />
    {#if app.phase === 'loading'}
      <Opening />
    {/if}
  {:else if app.phase === 'first-start'}
    <Lazy component={startPages.firstStart} props={{}} />
  {:else if app.phase === 'sign-in'}
    {#if !app.phone.about}<Lazy component={startPages.signIn} props={{}} />{/if}
  {:else}
    <Failed />
  {/if}
  {#if !app.online}
    <OfflineBanner />
  {/if}
  <Notices />
</div>

<style>
  .app {
    height: 100%;
  }
</style>
