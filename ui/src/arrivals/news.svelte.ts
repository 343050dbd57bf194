/** Who has sent photos, and how many of those the person at this window or browser has not looked at yet. */
import type { Backend } from '../backend/backend';
import type { BackendEvent, SenderBody } from '../backend/types';
import { t, texts } from '../i18n/i18n';
import { read, write } from '../settings/stored';
import { photosFirst } from '../timeline/marks';

/** For each sender: how many photos it had when this person last looked. */
const SEEN_KEY = 'kinfolio.news.seen';
/** Minimum time between updates. An import sends many events. */
const REFRESH_MS = 2000;

type Seen = Partial<Record<string, number>>;

export function senderName(sender: SenderBody | undefined): string {
  if (!sender || sender.kind === 'removed') return t('news.removed');
  const name = texts.isolated(sender.name);
  return sender.kind === 'guests' ? t('news.guests', { name }) : name;
}

export class News {
  senders = $state.raw<readonly SenderBody[]>([]);

  private seen = $state.raw<Seen>({});
  private readonly backend: Backend;
  private readonly ownPhone: () => string | undefined;
  private soon: ReturnType<typeof setTimeout> | undefined;
  private hasAsked = false;

  /** `ownPhone` returns the name of this phone, if the page is on one. */
  constructor(backend: Backend, ownPhone: () => string | undefined) {
    this.backend = backend;
    this.ownPhone = ownPhone;
  }

  /** The senders that have photos which this person has not seen, the one with the most first. */
  get unseen(): { sender: SenderBody; count: number }[] {
    const phone = this.ownPhone();
    // What people have added themselves is no news to them. A browser's uploads count as those of its PC.
    const isOwn = ({ kind, name }: SenderBody) =>
      phone ? kind === 'phone' && name === phone : kind === 'this_device';
    return this.senders
      .filter((sender) => !isOwn(sender))
      .map((sender) => ({ sender, count: sender.total - (this.seen[sender.id] ?? sender.total) }))
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count);
  }

  withId(id: string | undefined): SenderBody | undefined {
    return this.senders.find((sender) => sender.id === id);
  }

  markSeen(): void {
    this.remember(({ total }) => total);
  }

  onEvent(event: BackendEvent): void {
    if (event.type !== 'photos') return;
    this.soon ??= setTimeout(
      () => void photosFirst().then(() => this.load()),
      this.hasAsked ? REFRESH_MS : 0,
    );
  }

  stop(): void {
    clearTimeout(this.soon);
    this.soon = undefined;
  }

  async load(): Promise<void> {
    this.stop();
    this.hasAsked = true;
    // The timeline reports it if the library does not answer.
    const senders = await this.backend.arrivals.senders().catch(() => null);
    if (!senders) return;
    this.senders = senders;
    const before = read<Seen | null>(SEEN_KEY, null);
    // Somebody who looks for the first time is told about the last days. A total shrinks when the trash is emptied.
    this.remember(({ id, total, latest }) => Math.min(total, before?.[id] ?? (before ? 0 : total - latest)));
  }

  private remember(count: (sender: SenderBody) => number): void {
    this.seen = Object.fromEntries(this.senders.map((sender) => [sender.id, count(sender)]));
    // While the search is being prepared, no sender is known.
    if (this.senders.length > 0) write(SEEN_KEY, { ...read<Seen>(SEEN_KEY, {}), ...this.seen });
  }
}
