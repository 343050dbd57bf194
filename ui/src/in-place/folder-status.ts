/** What the status line says about the folders in place. Pure. */
import type { Ledger } from '../backend/types';
import type { Texts } from '../i18n/i18n';

export interface FolderStatus {
  tone: 'waiting' | 'warning';
  sentence: string;
  advice: string;
}

/** What keeps the status from being green, the worst first. `isRemote`: the page is in a browser. */
export function folderStatus(ledger: Ledger, words: Texts, isRemote = false): FolderStatus | null {
  const { folders_overdue: overdue = 0, folders_with_trouble = 0, files_to_get_back = 0 } = ledger;
  const questions = Math.max(ledger.folder_questions ?? 0, overdue);
  if (questions > 0) {
    const kind = questions === overdue ? 'overdue' : 'missing';
    const advice = words.t(isRemote ? 'status.folders.remote' : `status.folders.${kind}.advice`);
    return { tone: 'warning', sentence: words.t(`status.folders.${kind}`, { count: questions }), advice };
  }
  if (folders_with_trouble > 0) {
    const sentence = words.t('status.folders.trouble', { count: folders_with_trouble });
    return { tone: 'warning', sentence, advice: words.t('status.folders.trouble.advice') };
  }
  if (files_to_get_back > 0) {
    const sentence = words.t('status.folders.coming', { count: files_to_get_back });
    return { tone: 'waiting', sentence, advice: words.t('status.folders.coming.advice') };
  }
  return null;
}

/** Whether a folder needs a person, or is still being written. */
export function areFoldersUnsettled(ledger: Ledger): boolean {
  const { folder_questions, folders_overdue, folders_with_trouble, files_to_get_back } = ledger;
  return Boolean(folder_questions || folders_overdue || folders_with_trouble || files_to_get_back);
}

/** Adds to a sentence that folders are on disks which are not connected. That alone is no reason to worry. */
export function withFoldersAway(sentence: string, { safety }: Ledger, words: Texts): string {
  const count = safety?.folders_away ?? 0;
  return count > 0 ? `${sentence} · ${words.t('status.folders.away', { count })}` : sentence;
}
