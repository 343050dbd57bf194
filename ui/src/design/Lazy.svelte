<script lang="ts" generics="Props extends object">
  import { onMount, untrack } from 'svelte';
  import { getConnection, getNotices } from '../app/parts';
  import { BackendError } from '../backend/backend';
  import { t } from '../i18n/i18n';
  import type { LazyComponent } from './lazy-component';
  import { outdated } from './version';

  interface LazyProps {
    component: LazyComponent<Props>;
    props: Props;
    /**
     * For a component that covers the page: closes it after a loading error and returns a function to open it again.
     * Without it, the error is shown in place.
     */
    withdraw?: () => () => void;
  }

  const { component, props, withdraw }: LazyProps = $props();
  const connection = getConnection();
  const notices = getNotices();

  // The component does not change while it is shown.
  // svelte-ignore state_referenced_locally
  let Loaded = $state.raw(component.loaded);
  let fault = $state.raw<{ kind: 'outdated' | 'unreachable' | 'failed'; text: string } | null>(null);
  let gone = false;

  onMount(() => {
    if (!Loaded) void load();
    return () => (gone = true);
  });

  // Try again once the library responds.
  $effect(() => {
    if (connection.online && fault?.kind === 'unreachable') untrack(() => void load());
  });

  async function load() {
    fault = null;
    try {
      Loaded = await component.load();
    } catch {
      const found = await reason();
      if (gone) return;
      if (found.kind === 'unreachable') connection.trouble(new BackendError('unreachable', found.text));
      if (withdraw) {
        const again = withdraw();
        notices.notify(found.text, 'warning', {
          label: t(found.kind === 'outdated' ? 'app.reload' : 'app.retry'),
          run: found.kind === 'outdated' ? () => location.reload() : again,
        });
      } else fault = found;
    }
  }

  async function reason(): Promise<NonNullable<typeof fault>> {
    try {
      if (await outdated()) return { kind: 'outdated', text: t('app.outdated') };
      return { kind: 'failed', text: t('app.lazy.failed') };
    } catch {
      return { kind: 'unreachable', text: t('app.lazy.unreachable') };
    }
  }
</script>

{#if Loaded}
  <Loaded {...props} />
{:else if fault}
  <div role="alert" data-testid="lazy-failed" data-kind={fault.kind}>
    <p>{fault.text}</p>
    {#if fault.kind !== 'outdated'}
      <button class="button" data-testid="lazy-retry" onclick={() => void load()}>{t('app.retry')}</button>
    {/if}
    {#if fault.kind !== 'unreachable'}
      <button class="button" data-testid="lazy-reload" onclick={() => location.reload()}>
        {t('app.reload')}
      </button>
    {/if}
  </div>
{:else if !withdraw}
  <div class="coming" role="status" data-testid="lazy-coming"><p>{t('app.lazy.coming')}</p></div>
{:else}
  <!-- A dialog shows nothing while it loads. Tests wait for this to go. -->
  <span hidden data-testid="lazy-coming"></span>
{/if}

<style>
  div {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--space-3);
    height: 100%;
    padding: var(--space-5);
    text-align: center;
    overflow-wrap: anywhere;
  }

  /* A fast load shows no loading message. */
  .coming {
    color: var(--ink-soft);
    animation: appear 200ms 100ms both;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
