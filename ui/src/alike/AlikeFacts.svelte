<script lang="ts">
  import { t, texts } from '../i18n/i18n';
  import { pixels } from '../viewer/facts';
  import type { Fact, Facts, Standing } from './facts';

  interface Props {
    facts: Facts;
    standing: Record<Fact, Standing>;
    /** Whether to show only the date, and what makes one photo better than another. */
    brief?: boolean;
  }

  const { facts, standing, brief = false }: Props = $props();

  const lines = $derived.by(() => {
    const { width, size, rating, tags } = facts;
    const all: [Fact, string][] = [
      ['taken', texts.taken(facts, { dateStyle: 'medium', timeStyle: 'medium' })],
      ['pixels', width > 0 ? pixels(facts) : t('alike.unknown')],
      ['size', size === null ? '…' : texts.bytes(size)],
      ['rating', rating > 0 ? t('value.stars', { count: rating }) : t('bulk.rating.none')],
      ['tags', t('alike.tags', { count: tags })],
    ];
    return all.filter(([fact]) => !brief || fact === 'taken' || standing[fact] !== 'same');
  });
</script>

<dl class:brief>
  {#each lines as [fact, text] (fact)}
    <dt class="visually-hidden">{t(`alike.fact.${fact}`)}</dt>
    <dd data-testid="alike-{fact}" data-standing={standing[fact]} class={standing[fact]}>
      {text}
      {#if standing[fact] === 'most'}<span class="visually-hidden">{t('alike.most')}</span>{/if}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    gap: 1px;
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }

  .brief {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    margin-top: var(--space-1);
  }

  dd {
    overflow: hidden;
    color: var(--ink-faint);
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .differs {
    color: var(--ink);
  }

  .most {
    color: var(--good);
    font-weight: 600;
  }
</style>
