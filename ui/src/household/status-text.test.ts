import { expect, it } from 'vitest';
import type { Summary } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { aLedger, aRisk, aSummary, atRisk } from '../testing/fixtures';
import { statusText } from './status-text';

const english = new Texts(['en-GB']);

/** The sentence and the advice, without the direction marks around names. */
function said(summary: Summary, words = english, isRemote = false): string[] {
  const { sentence, advice } = statusText(aLedger({ summary }), words, isRemote);
  return [sentence, advice ?? ''].map((text) => text.replace(/[\u2068\u2069]/g, ''));
}

it('the status line joins its sentences, with numbers in the user’s language', () => {
  const summary = aSummary('waiting', ['safe', { id: 'downloading', count: 3210 }]);
  expect(said(summary)).toEqual(['All photos are safe · Downloading 3,210 originals', '']);
  expect(said(summary, new Texts(['de']))[0]).toBe('Alle Fotos sind sicher · 3.210 Originale werden geladen');
});

it('a browser names the PC, because it may run on another one', () => {
  expect(said(atRisk())[0]).toBe('7 photos are only on this PC');
  expect(said(atRisk(), english, true)[0]).toBe('7 photos are only on Study PC');
});

it('documents are named apart from photos', () => {
  const what = [{ id: 'photos', count: 5 } as const, { id: 'other_files', count: 1 } as const];
  const risk = aRisk({ sentence: { id: 'one_copy', count: 6, what } });
  expect(said(atRisk(risk))[0]).toBe('5 photos and 1 other file have only one copy');
});

it('a long name is shortened and keeps its direction', () => {
  const summary = aSummary('warning', [{ id: 'turn_on', name: 'ح'.repeat(200) }]);
  expect(statusText(aLedger({ summary }), english).sentence).toBe(`Turn on \u2068${'ح'.repeat(31)}…\u2069`);
});

it('the advice says when a disk that it asks for was last seen', () => {
  const advice = { id: 'disk_overdue', seen_at: '2026-03-12T12:00:00Z' } as const;
  expect(said(aSummary('warning', ['safe', 'connect_disk'], { advice }))[1]).toContain('on 12 March 2026');
});
