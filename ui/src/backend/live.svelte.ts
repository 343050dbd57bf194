/** An answer of the library that is requested again whenever photos or findings change. */
import type { Connection } from '../app/connection.svelte';
import { messageOf } from './backend';

/** Minimum time between updates. */
const REFRESH_MS = 300;

export class Live<T> {
  /** Undefined until it is loaded. After an error, the last value stays. */
  value = $state.raw<T>();
  fault = $state<string | null>(null);

  private readonly connection: Connection;
  private readonly ask: () => Promise<T>;
  private soon: ReturnType<typeof setTimeout> | undefined;
  private asked = 0;
  private answered = 0;

  constructor(connection: Connection, ask: () => Promise<T>) {
    this.connection = connection;
    this.ask = ask;
  }

  /** Keeps the value up to date until the returned function is called. */
  follow(): () => void {
    void this.load();
    const stop = this.connection.listen(({ type }) => {
      if (type === 'recognition' || type === 'photos' || type === 'block')
        this.soon ??= setTimeout(() => void this.load(), REFRESH_MS);
    });
    return () => {
      stop();
      clearTimeout(this.soon);
    };
  }

  async load(): Promise<void> {
    clearTimeout(this.soon);
    this.soon = undefined;
    const round = (this.asked += 1);
    try {
      const value = await this.ask();
      if (round < this.answered) return;
      [this.answered, this.value, this.fault] = [round, value, null];
    } catch (error) {
      if (round > this.answered) this.fault = messageOf(error);
      this.connection.trouble(error);
    }
  }
}
