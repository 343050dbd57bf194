/** Offers to import each card that is plugged in, once, for as long as it is there. */
import type { Connection } from '../app/connection.svelte';
import type { Notices } from '../app/notices.svelte';
import { t, texts } from '../i18n/i18n';
import type { ImportState } from '../import/import.svelte';

export const delays = { lookMs: 4000 };

/** Returns a function that stops it. */
export function offerCards(connection: Connection, notices: Notices, imports: ImportState): () => void {
  const offers = new Map<string, () => void>();
  async function look() {
    if (document.hidden || connection.phase !== 'ready') return;
    const videos = await connection.backend.arrivals.cards().catch(() => null);
    if (!videos) return;
    const cards = Object.keys(videos);
    for (const [card, withdraw] of offers) {
      if (cards.includes(card)) continue;
      withdraw();
      offers.delete(card);
    }
    for (const card of cards.filter((card) => !offers.has(card))) {
      const name = texts.isolated(card.split(/[\\/]/).at(-2) ?? card);
      const run = () => void imports.startPaths([card, ...(videos[card] ?? [])]);
      offers.set(card, notices.ask(t('card.found', { name }), { label: t('card.import'), run }));
    }
  }
  const timer = setInterval(() => void look(), delays.lookMs);
  return () => clearInterval(timer);
}
