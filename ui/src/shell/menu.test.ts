import { describe, expect, it } from 'vitest';
import { commandKey } from '../commands/key-labels';
import { systemOf } from '../commands/system';
import { KEYMAP, type CommandId } from '../commands/keymap';
import { Texts } from '../i18n/i18n';
import { PAGES } from '../navigation/pages';
import { acceleratorOf, menu } from './menu';
import { editingCommand } from './text-editing';

const english = new Texts(['en']);

function written(words: Texts, open = true): string[] {
  return menu(words, open).flatMap(({ text, lines }) => [
    text,
    ...lines.map((line) =>
      line === 'separator'
        ? '  –'
        : `  ${line.text}${line.accelerator ? ` [${line.accelerator}]` : ''}${line.enabled ? '' : ' (off)'}`,
    ),
  ]);
}

describe('the menu', () => {
  it('has the commands with their keys', () => {
    expect(written(english)).toEqual([
      '&File',
      '  Import a folder… [Ctrl+O]',
      '  Import files… [Ctrl+Shift+O]',
      '  –',
      '  Close window [Ctrl+W]',
      '  Quit [Ctrl+Q]',
      '&Edit',
      '  Undo',
      '  Redo',
      '  –',
      '  Select all',
      '  Deselect all',
      '&View',
      ...PAGES.map(({ name }) => `  ${english.t(`page.${name}`)}`),
      '  –',
      '  Larger photos [Ctrl++]',
      '  Smaller photos [Ctrl+-]',
      '  –',
      '  Full screen [F11]',
      '&Help',
      '  Keyboard shortcuts [F1]',
      '  Check this PC…',
      '  –',
      '  About Kinfolio',
    ]);
  });

  it('speaks German', () => {
    const lines = written(new Texts(['de']));
    expect(lines.slice(0, 3)).toEqual([
      '&Datei',
      '  Ordner importieren … [Ctrl+O]',
      '  Dateien importieren … [Ctrl+Shift+O]',
    ]);
  });

  it('offers only window commands before there is a library', () => {
    const on = written(english, false).filter((line) => line.startsWith('  ') && !line.endsWith('(off)'));
    expect(on.filter((line) => line !== '  –')).toEqual([
      '  Close window [Ctrl+W]',
      '  Quit [Ctrl+Q]',
      '  Full screen [F11]',
      '  Check this PC…',
      '  About Kinfolio',
    ]);
  });

  it('has a unique mnemonic for each group', () => {
    for (const language of ['en', 'de']) {
      const letters = menu(new Texts([language]), true).map(({ text }) => /&(.)/.exec(text)?.[1]);
      expect(new Set(letters).size).toBe(4);
    }
  });
});

describe.each([
  ['linux', 'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/605.1.15', 'Ctrl', 'Ctrl'],
  ['windows', 'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36', 'Ctrl', 'Ctrl'],
  ['macos', 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15', 'Cmd', '⌘'],
] as const)('%s', (system, userAgent, modifier, label) => {
  const groups = menu(english, false, system);
  const items = groups.flatMap(({ lines }) => lines).filter((line) => line !== 'separator');

  it('is recognised by its web view', () => expect(systemOf(userAgent)).toBe(system));

  it('has Quit in the first menu, with its usual key', () => {
    expect(groups[0]?.text).toBe(system === 'macos' ? 'Kinfolio' : '&File');
    expect(groups[0]?.lines.at(-1)).toMatchObject({ text: 'Quit', accelerator: `${modifier}+Q` });
    expect(commandKey(system)).toBe(label);
  });

  it('gets the editing commands that its web view lacks, also before there is a library', () => {
    const clipboard = items.filter(({ native, enabled }) => enabled && /Cut|Copy|Paste/.test(native ?? ''));
    expect(clipboard).toHaveLength(system === 'macos' ? 3 : 0);
    expect(editingCommand('Ctrl+A', system)).toBe(system === 'macos' ? 'selectAll' : undefined);
  });
});

describe('accelerators', () => {
  const cases: [CommandId, string | null][] = [
    ['import.folder', 'Ctrl+O'],
    ['keys', 'F1'],
    ['search', 'Ctrl+F'],
    ['grid.larger', 'Ctrl++'],
    ['undo', null],
    ['select.all', null],
    ['select.none', null],
    ['go.photos', null],
    ['photo.tag', null],
    ['photo.trash', null],
  ];
  for (const [command, key] of cases) it(`of ${command}`, () => expect(acceleratorOf(command)).toBe(key));

  it('do not conflict with typing', () => {
    const all = KEYMAP.flatMap(({ id }) => acceleratorOf(id) ?? []);
    expect(all.filter((key) => !/^(Ctrl\+.+|F\d+)$/.test(key))).toEqual([]);
  });
});
