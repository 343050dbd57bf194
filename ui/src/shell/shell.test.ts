import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { App } from '../app/app';
import { setShell } from '../app/parts';
import { BackendError } from '../backend/backend';
import type { DesktopIntegration } from '../backend/shell';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { FINISHED_IMPORT, INTEGRATION } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import ShellSettings from './ShellSettings.svelte';

let app: App | undefined;

type ScriptedShell = ScriptedBackend['shell'];

const choose = (shell: ScriptedShell, id: string) => shell.showMenu.mock.lastCall?.[1](id);

function setIntegration({ shell }: ScriptedBackend, integration: Partial<DesktopIntegration>): void {
  shell.integration.mockResolvedValue({ ...INTEGRATION, ...integration });
  shell.changeIntegration.mockResolvedValue({ ...INTEGRATION, ...integration });
}

/** Passes files to the running app, as a second start does. */
function handOver({ shell }: ScriptedBackend, paths: string[], missing: string[] = []): void {
  shell.takeOpenedFiles.mockResolvedValueOnce({ paths, missing });
  shell.onOpenedFiles.mock.lastCall?.[0]();
}

async function open(
  options: BackendOptions = {},
  integration: Partial<DesktopIntegration> = {},
): Promise<ScriptedBackend> {
  const backend = scriptedBackend(options);
  onNext(backend.welcome.startHousehold, () => (backend.hasLibrary = true));
  setIntegration(backend, integration);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  return backend;
}

afterEach(() => {
  app?.stop();
  cleanup();
});

describe('the menu', () => {
  it('opens pages, also from an open photo', async () => {
    const { shell } = await open();
    await fireEvent.click((await screen.findAllByTestId('photo-tile'))[0] as HTMLElement);
    await screen.findByTestId('viewer');
    choose(shell, 'go.household');
    await screen.findByTestId('household');
    expect(screen.queryByTestId('viewer')).toBeNull();
  });

  it('selects in the grid and gives up the selection', async () => {
    const { shell } = await open();
    await screen.findAllByTestId('photo-tile');
    choose(shell, 'select.all');
    await waitFor(() => expect(app?.browsing.selection.count).toBe(12));
    choose(shell, 'select.none');
    await waitFor(() => expect(app?.browsing.selection.count).toBe(0));
  });

  it('makes photos larger and smaller', async () => {
    const { shell } = await open();
    await screen.findAllByTestId('photo-tile');
    const before = app?.browsing.zoom.scale ?? 0;
    choose(shell, 'grid.larger');
    expect(app?.browsing.zoom.scale).toBeGreaterThan(before);
    choose(shell, 'grid.smaller');
    expect(app?.browsing.zoom.scale).toBe(before);
  });

  it('acts on the text while a text field has focus', async () => {
    const { shell } = await open();
    await screen.findAllByTestId('photo-tile');
    const field = screen.getByTestId<HTMLInputElement>('search-input');
    field.focus();
    await fireEvent.input(field, { target: { value: 'tag:sea' } });
    choose(shell, 'select.all');
    expect([field.selectionStart, field.selectionEnd]).toEqual([0, 7]);
    expect(app?.browsing.selection.count).toBe(0);
  });

  it('leaves a dialog alone', async () => {
    const { shell } = await open();
    choose(shell, 'keys');
    await screen.findByTestId('keys');
    choose(shell, 'go.household');
    expect(app?.browsing.navigation.page.name).toBe('photos');
  });

  it('shows the version', async () => {
    const { shell } = await open({ library: false });
    choose(shell, 'about');
    expect((await screen.findByTestId('about-version')).textContent.trim()).toBe('Version 1.2.3');
    expect(await faults()).toEqual([]);
  });

  it('checks this PC, and shows the report in its folder', async () => {
    const { shell } = await open({ library: false });
    const path = '/home/anna/Downloads/kinfolio-report.txt';
    shell.check.mockResolvedValue({ findings: [{ check: 'video', outcome: 'failed' }], path });
    choose(shell, 'check');
    expect((await screen.findByTestId('check-pc-video')).textContent).toBe('Does not work');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('check-pc-show'));
    await expectSent(shell.showFile, path);
  });

  it('offers commands once there is a library', async () => {
    const { shell } = await open({ library: false });
    const undo = () =>
      shell.showMenu.mock.lastCall?.[0]
        .flatMap(({ lines }) => lines)
        .find((line) => line !== 'separator' && line.id === 'undo');
    await waitFor(() => expect(undo()).toMatchObject({ enabled: false }));
    await app?.connection.startHousehold('The Millers', 'Study PC');
    await waitFor(() => expect(undo()).toMatchObject({ enabled: true }));
  });
});

describe('the window', () => {
  it('has the household name as its title', async () => {
    const { shell } = await open({ library: false });
    await expectSent(shell.setTitle, 'Kinfolio');
    await app?.connection.startHousehold('The Millers', 'Study PC');
    await expectSent(shell.setTitle, 'The Millers – Kinfolio');
  });

  it('handles window shortcuts in text fields too', async () => {
    const { shell } = await open();
    const field = await screen.findByTestId('search-input');
    await fireEvent.keyDown(field, { key: 'F11' });
    expect(shell.toggleFullscreen).toHaveBeenCalledOnce();
    await fireEvent.keyDown(field, { key: 'w', ctrlKey: true });
    expect(shell.close).toHaveBeenCalledOnce();
  });

  it('suppresses the context menu except on text', async () => {
    await open();
    const [tile] = await screen.findAllByTestId('photo-tile');
    // `fireEvent` returns false for a prevented event.
    expect(await fireEvent.contextMenu(tile as HTMLElement)).toBe(false);
    expect(await fireEvent.contextMenu(screen.getByTestId('search-input'))).toBe(true);
    const count = screen.getByTestId('photo-count');
    expect(await fireEvent.contextMenu(count)).toBe(false);
    getSelection()?.selectAllChildren(count);
    expect(await fireEvent.contextMenu(count)).toBe(true);
    expect(await fireEvent.contextMenu(tile as HTMLElement)).toBe(false);
  });

  it('keeps the context menu in a browser', async () => {
    await open({ desktop: false });
    const [tile] = await screen.findAllByTestId('photo-tile');
    expect(await fireEvent.contextMenu(tile as HTMLElement)).toBe(true);
  });

  it('undoes and redoes what is typed, for which the web engine has no key', async () => {
    const backend = await open();
    const typed = vi.spyOn(document, 'execCommand');
    const undo = backend.undo.mockClear();
    const field = await screen.findByTestId('search-input');
    await fireEvent.keyDown(field, { key: 'z', ctrlKey: true });
    await fireEvent.keyDown(field, { key: 'Z', ctrlKey: true, shiftKey: true });
    expect(typed.mock.calls).toEqual([['undo'], ['redo']]);
    await fireEvent.keyDown(document.body, { key: 'z', ctrlKey: true });
    expect(typed).toHaveBeenCalledTimes(2);
    await waitFor(() => expect(undo).toHaveBeenCalledOnce());
  });

  const starts: [string, Partial<DesktopIntegration>, boolean, string][] = [
    ['as always', {}, true, 'shown'],
    ['in the tray', { background: true }, true, 'shown'],
    ['minimised, where it is not kept there', { background: true }, false, 'minimised'],
    ['minimised without a tray', { background: true, tray: false }, true, 'minimised'],
  ];
  for (const [name, integration, kept, window] of starts) {
    it(`starts ${name}`, async () => {
      localStorage.setItem('kinfolio.shell.kept', String(kept));
      const { shell } = await open({}, integration);
      await waitFor(() => expect(app?.shell?.integration).not.toBeNull());
      await expectSent(shell.changeIntegration, expect.objectContaining({ keep_in_tray: kept }));
      expect(shell.minimise).toHaveBeenCalledTimes(window === 'minimised' ? 1 : 0);
    });
  }
});

describe('the tray and notifications', () => {
  it('get the language and the settings from the page', async () => {
    const { shell } = await open();
    const preferences = { language: 'en', notices: true, day_notices: true };
    await expectSent(shell.changeIntegration, { keep_in_tray: false, preferences });
    app?.shell?.setNotices(false);
    await expectSent(shell.changeIntegration, { preferences: { ...preferences, notices: false } });
  });
});

describe('files opened with the app', () => {
  it('are imported once there is a library', async () => {
    const backend = await open({ library: false });
    handOver(backend, ['/home/anna/Pictures']);
    expect(backend.native.startImport).not.toHaveBeenCalled();
    await app?.connection.startHousehold('The Millers', 'Study PC');
    await expectSent(backend.native.startImport, ['/home/anna/Pictures']);
    backend.setImport(FINISHED_IMPORT);
    const receipt = await screen.findByTestId('import-receipt');
    expect(receipt.textContent).toContain('32 photos added');
  });

  it('are imported while the library is open; what is not there is named', async () => {
    const backend = await open();
    const missing = ['/a.jpg', '/b.jpg', '/c.jpg', '/d.jpg', '/e.jpg'];
    handOver(backend, ['/home/anna/Pictures'], missing);
    await screen.findByTestId('import-panel');
    expect(app?.notices.list.map(({ text }) => text)).toEqual([
      '5 items were not imported because they no longer exist: ⁨/a.jpg⁩, ⁨/b.jpg⁩, ⁨/c.jpg⁩, and 2 more',
    ]);
  });
});

describe('the settings', () => {
  async function settings(integration: Partial<DesktopIntegration> = {}): Promise<ScriptedBackend> {
    const backend = scriptedBackend({ photos: 4 });
    setIntegration(backend, integration);
    app = new App(backend);
    app.shell?.start();
    const { shell } = app;
    const Within = (...[anchor]: Parameters<typeof ShellSettings>) => {
      setShell(shell);
      return ShellSettings(anchor, {});
    };
    render(Within as typeof ShellSettings);
    await screen.findByTestId('shell-login');
    return backend;
  }

  const box = (name: string) => screen.getByLabelText<HTMLInputElement>(name);

  it('are applied', async () => {
    const backend = await settings();
    await fireEvent.click(box('Open when you log in'));
    await expectSent(backend.shell.changeIntegration, { at_login: true });
    await waitFor(() => expect(box('Keep running in the tray').disabled).toBe(false));
    await fireEvent.click(box('Keep running in the tray'));
    await expectSent(backend.shell.changeIntegration, { keep_in_tray: true });
    expect(localStorage.getItem('kinfolio.shell.kept')).toBe('true');
    await waitFor(() => expect(box('Notifications').disabled).toBe(false));
    await fireEvent.click(box('Notifications'));
    expect(app?.shell?.notices).toBe(false);
    await fireEvent.click(box('Show Kinfolio in the file manager’s “Open with” menu'));
    await expectSent(backend.shell.changeIntegration, { open_with: true });
    expect(await faults()).toEqual([]);
  });

  it('show the actual state after a failed change', async () => {
    const backend = await settings();
    backend.shell.changeIntegration.mockRejectedValue(
      new BackendError('desktop', '/home/anna/.config/autostart: no space is left'),
    );
    await fireEvent.click(box('Open when you log in'));
    expect((await screen.findByTestId('shell-fault')).textContent).toContain('no space is left');
    await waitFor(() => expect(box('Open when you log in').checked).toBe(false));
    expect(await faults()).toEqual([]);
  });

  it('say where there is no tray', async () => {
    await settings({ tray: false });
    expect(screen.getByText(/This desktop has no tray/)).toBeTruthy();
  });
});
