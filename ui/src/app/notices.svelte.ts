/** The short messages that appear over every page. `design/Notices.svelte` shows them. */

const NOTICE_MS = 9000;
/** More notices would cover the page. */
const NOTICES_MAX = 3;

export interface Notice {
  id: number;
  text: string;
  /** `done`: an action succeeded. `warning`: something needs attention. `asks`: someone waits for an answer. */
  tone: 'done' | 'warning' | 'asks';
  /** What an `asks` is about, unless that is a device. */
  icon?: 'folder';
  action: {
    label: string;
    run: () => void;
    /** Whether Ctrl+Z runs it too. That lasts until the next action. */
    undoes?: boolean;
  } | null;
  /** Whether the action redoes a change, which is possible only until the next one. */
  redoes?: boolean;
}

export class Notices {
  list = $state.raw<readonly Notice[]>([]);

  private lastId = 0;

  notify(
    text: string,
    tone: Notice['tone'] = 'warning',
    action: Notice['action'] = null,
    redoes = false,
  ): void {
    const id = ++this.lastId;
    const others = this.list.filter((notice) => notice.text !== text && notice.tone !== 'asks');
    const waiting = this.list.filter((notice) => notice.tone === 'asks');
    this.list = [...waiting, ...others.slice(1 - NOTICES_MAX), { id, text, tone, action, redoes }];
    setTimeout(() => this.dismiss(id), NOTICE_MS);
  }

  /** Shows a notice until it is answered. Returns a function that removes it. */
  ask(text: string, action: NonNullable<Notice['action']>, icon?: Notice['icon']): () => void {
    const id = ++this.lastId;
    this.list = [{ id, text, tone: 'asks', action, icon }, ...this.list];
    return () => this.dismiss(id);
  }

  dismiss(id: number): void {
    this.list = this.list.filter((notice) => notice.id !== id);
  }

  /** Removes the notices about actions that succeeded. */
  dismissDone(): void {
    this.list = this.list.filter((notice) => notice.tone !== 'done');
  }

  /** Another action is now the last one, so Ctrl+Z means that, and nothing can be redone. Undo buttons stay. */
  withdrawUndo(): void {
    if (!this.list.some(({ redoes, action }) => redoes || action?.undoes)) return;
    this.list = this.list.map((notice) => {
      if (notice.redoes) return { ...notice, action: null, redoes: false };
      return notice.action ? { ...notice, action: { ...notice.action, undoes: false } } : notice;
    });
  }
}
