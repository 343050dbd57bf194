<script lang="ts">
  import { onMount } from 'svelte';
  import { getConnection } from '../app/parts';
  import { Live } from '../backend/live.svelte';
  import Attention from '../household/Attention.svelte';
  import { t, texts } from '../i18n/i18n';

  const connection = getConnection();
  const watched = new Live(connection, connection.backend.arrivals.watched);

  onMount(() => watched.follow());
</script>

<!-- The followed and watched folders whose new photos cannot be added, each with the reason. -->
{#each watched.value ?? [] as folder (folder.path)}
  {@const reason = folder.in_place ? texts.trouble(folder) : null}
  {#if reason}
    <Attention
      testid="folder-trouble"
      text={t('own.trouble', { path: texts.isolated(folder.path), reason })}
    />
  {:else if folder.missing && !folder.in_place}
    <Attention testid="folder-trouble" text={t('own.watched.gone', { path: texts.isolated(folder.path) })} />
  {/if}
{/each}
