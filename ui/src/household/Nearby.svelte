<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { messageOf } from '../backend/backend';
  import type { NearbyDevice } from '../backend/welcome';
  import IndefiniteProgress from '../design/IndefiniteProgress.svelte';
  import { t, texts } from '../i18n/i18n';
  import { spoken } from './device';
  import { listed } from './invitation';
  import Option from './Option.svelte';

  interface Props {
    disabled: boolean;
    onchoose: (id: string) => void;
  }

  const { disabled, onchoose }: Props = $props();

  const { welcome } = getConnection().backend;
  /** Between two searches. Each takes about two seconds itself. */
  const PAUSE_MS = 500;

  let found = $state.raw<NearbyDevice[]>([]);
  let isBlocked = $state(false);
  let fault = $state<string | null>(null);

  const areAlike = $derived(new Set(found.map((one) => spoken(one) + household(one))).size < found.length);

  function household(device: NearbyDevice): string {
    return spoken({ name: device.household });
  }

  onMount(() => {
    let isShown = true;
    let next: ReturnType<typeof setTimeout> | undefined;
    async function look() {
      try {
        const nearby = await welcome.nearby();
        [found, isBlocked, fault] = [listed(nearby.devices), nearby.unreachable > 0, null];
      } catch (error) {
        fault = t('join.nearby.failed', { reason: texts.isolated(messageOf(error)) });
      }
      if (isShown) next = setTimeout(() => void look(), PAUSE_MS);
    }
    void look();
    return () => {
      isShown = false;
      clearTimeout(next);
    };
  });
</script>

<!-- The computers in this network that are inviting. Only the check words prove their names. -->
<div data-testid="nearby">
  <p role="status">{t(found.length === 0 ? 'join.nearby.none' : 'join.nearby')}</p>
  {#each found as device (device.id)}
    <Option
      testid="nearby-device"
      icon="home"
      title={household(device)}
      lead={t('join.nearby.at', { device: spoken(device) })}
      {disabled}
      onclick={() => onchoose(device.id)}
    />
  {:else}
    {#if fault}
      <p class="fault" role="alert">{fault}</p>
    {:else}
      <IndefiniteProgress label={t('join.nearby.looking')} />
    {/if}
  {/each}
  {#if isBlocked}<p role="status" data-testid="nearby-unreachable">{t('join.nearby.unreachable')}</p>{/if}
  {#if areAlike}<p data-testid="nearby-alike">{t('join.nearby.alike')}</p>{/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }

  p:not(.fault) {
    color: var(--ink-soft);
    text-wrap: pretty;
  }
</style>
