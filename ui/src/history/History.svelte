<script lang="ts">
  import type { HistoryItem } from '../backend/types';
  import Icon from '../design/Icon.svelte';
  import { t, texts } from '../i18n/i18n';
  import type { PhotoRecord } from '../viewer/record.svelte';
  import { changeLine, deviceName, keptLine, labelLine, valueText } from './change-texts';

  interface Props {
    record: PhotoRecord;
  }

  const { record }: Props = $props();

  let open = $state(false);

  // Loaded when the section is opened, separately for each photo.
  $effect(() => {
    if (open && record.history === null) void record.loadHistory();
  });

  /** The number of edits to show before "Show all". */
  const SHOWN = 20;
  let all = $state(false);

  const newestFirst = $derived(record.history?.toReversed() ?? []);
  const items = $derived(all ? newestFirst : newestFirst.slice(0, SHOWN));
  const byEdit = $derived(new Map(record.history?.map((item) => [item.edit, item])));

  function what(item: HistoryItem): string {
    if (item.what === 'added') return t('history.added');
    if (item.kept && item.change)
      return item.what === 'changed'
        ? keptLine(item.change)
        : t('history.kept.other', { what: changeLine(item.change) });
    if (item.what === 'added_again') return t('history.added_again');
    if (item.what === 'reread' && item.change) return t('history.reread', { what: changeLine(item.change) });
    if (item.what === 'file_changed') {
      const changed = item.change ? changeLine(item.change) : '';
      return changed ? t('history.file_changed', { what: changed }) : t('history.file_changed.other');
    }
    if (item.what === 'purged') return t('history.purged');
    if (item.what === 'relabelled' && item.label) return labelLine(item.label);
    if (item.what === 'undone') {
      const undone = item.undone ? byEdit.get(item.undone) : undefined;
      return undone ? t('history.undone', { what: what(undone) }) : t('history.undone.unknown');
    }
    return item.change ? changeLine(item.change) : '';
  }

  function who(item: HistoryItem): string {
    const device = item.phone === '' ? t('history.removedPhone') : (item.phone ?? deviceName(item));
    const told = item.at ?? item.decided_at;
    if (!told) return device;
    const time = texts.moment(told, { dateStyle: 'medium', timeStyle: 'short' });
    const by = { device: texts.isolated(device), time };
    return t(item.state === 'pending' ? 'history.waits' : 'history.by', by);
  }
</script>

<details bind:open data-testid="history">
  <summary><Icon name="forward" size={14} />{t('history.title')}</summary>
  {#if record.historyFault}
    <p class="fault" role="alert">{record.historyFault}</p>
  {:else if record.history === null}
    <p class="soft" aria-busy="true">{t('history.loading')}</p>
  {:else}
    <ol>
      {#each items as item (item.edit)}
        <li data-testid="history-item" data-what={item.what} data-state={item.state}>
          <span class="what" dir="auto" title={what(item)}>{what(item)}</span>
          <span class="soft" title={who(item)}>{who(item)}</span>
          {#each item.unseen as unseen (unseen.field)}
            <span class="soft">
              {t('history.unseen', {
                device: deviceName(unseen),
                value: valueText(unseen.field, unseen.value),
              })}
            </span>
          {/each}
        </li>
      {/each}
    </ol>
    {#if items.length < newestFirst.length}
      <button class="button" data-testid="history-all" onclick={() => (all = true)}>
        {t('history.all', { count: newestFirst.length })}
      </button>
    {/if}
  {/if}
</details>

<style>
  details {
    margin: 0 var(--space-4);
    padding: var(--space-3) 0 var(--space-4);
    border-top: 1px solid var(--line);
  }

  summary {
    color: var(--ink-faint);
    font-size: var(--text-small);
    font-weight: 500;
  }

  li {
    padding-top: var(--space-2);
    overflow-wrap: anywhere;
  }

  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }

  /* Long captions are truncated here. The panel shows them in full. */
  .what {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 4;
    line-clamp: 4;
  }

  .button {
    margin-top: var(--space-3);
  }

  .soft {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .fault {
    font-size: var(--text-small);
  }
</style>
