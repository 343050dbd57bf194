import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { OwnField } from '../backend/types';
import description from '../generated/openapi.json';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { deviceId } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';

let app: App | undefined;

const BOX: OwnField = { name: 'Box', type: 'text', count: 5 };

async function open(options: BackendOptions = {}): Promise<ScriptedBackend> {
  const backend = scriptedBackend(options);
  backend.offeredFields.mockResolvedValue([BOX]);
  app = new App(backend);
  app.browsing.show({ name: 'settings' });
  render(Root, { app });
  await app.connection.check();
  await screen.findByTestId('settings-about');
  return backend;
}

afterEach(() => {
  delete document.documentElement.dataset['theme'];
  app?.stop();
  cleanup();
});

async function type(testid: string, value: string): Promise<void> {
  await fireEvent.input(await screen.findByTestId(testid), { target: { value } });
}

const fieldNames = () => screen.getAllByTestId('own-field').map((one) => one.dataset['field']);

describe('the settings of this device', () => {
  it('rename the device', async () => {
    const backend = await open();
    expect(await faults()).toEqual([]);
    const field = screen.getByTestId<HTMLInputElement>('prefs-name');
    expect(field.value).toBe('Study PC');
    expect(screen.queryByTestId('prefs-name-go')).toBeNull();
    await type('prefs-name', ' Attic ');
    onNext(backend.changeDevice, () =>
      backend.setStatus({ device: { ...backend.status.device, name: 'Attic' } }),
    );
    await fireEvent.click(screen.getByTestId('prefs-name-go'));
    await expectSent(backend.changeDevice, deviceId(0), { name: 'Attic' });
    await waitFor(() => expect(field.value).toBe('Attic'));
  });

  it('say that a name is too long before it is sent', async () => {
    const backend = await open();
    const changed = backend.changeDevice.mockClear();
    const field = screen.getByTestId<HTMLInputElement>('prefs-name');
    expect(field.maxLength).toBeGreaterThanOrEqual(300);
    await type('prefs-name', 'x'.repeat(300));
    expect(screen.getByTestId('settings-device').textContent).toContain('Use 100 characters at most');
    await fireEvent.submit(field);
    expect(changed).not.toHaveBeenCalled();
  });

  it('report a pending or failed rename', async () => {
    const backend = await open({ devices: 2 });
    backend.changeDevice.mockResolvedValue('pending');
    await type('prefs-name', 'Attic');
    await fireEvent.click(screen.getByTestId('prefs-name-go'));
    const section = screen.getByTestId('settings-device');
    await waitFor(() => expect(section.textContent).toContain('takes effect once enough devices'));
    backend.changeDevice.mockRejectedValue(new BackendError('name_taken', 'taken', { status: 409 }));
    await type('prefs-name', 'Kitchen laptop');
    await fireEvent.click(screen.getByTestId('prefs-name-go'));
    expect((await within(section).findByRole('alert')).textContent).toContain('has this name');
  });

  it('change the theme', async () => {
    await open();
    await fireEvent.click(screen.getByTestId('theme-dark'));
    expect(document.documentElement.dataset['theme']).toBe('dark');
    expect(screen.getByTestId<HTMLInputElement>('theme-dark').checked).toBe(true);
  });

  it('make the photos of all grids larger or smaller', async () => {
    await open();
    await fireEvent.input(screen.getByTestId('prefs-size'), { target: { value: '6' } });
    expect(app?.browsing.zoom.scale).toBe(2.4);
    await fireEvent.input(screen.getByTestId('prefs-size'), { target: { value: '0' } });
    expect(app?.browsing.zoom.scale).toBe(0.4);
  });
});

describe("the household's own fields", () => {
  it('are made, changed and removed', async () => {
    const backend = await open();
    expect((await screen.findByTestId('fields-empty')).textContent).toContain('No fields yet');
    await fireEvent.click(screen.getByTestId('new-field'));
    expect(await faults()).toEqual([]);
    await type('field-name', 'Box');
    onNext(backend.defineField, () => backend.fields.mockResolvedValue([BOX]));
    await fireEvent.click(screen.getByTestId('field-go'));
    await waitFor(() => expect(fieldNames()).toEqual(['Box']));
    await expectSent(backend.defineField, expect.objectContaining({ name: 'Box', type: 'text' }), false);
    expect(screen.getByTestId('own-field').textContent).toContain('5 photos');

    await fireEvent.click(screen.getByTestId('field-menu'));
    await fireEvent.click(await screen.findByTestId('field-change'));
    await fireEvent.change(screen.getByTestId('field-type'), { target: { value: 'choice' } });
    expect((await screen.findByTestId('field-hint')).textContent).toContain('are kept');
    await fireEvent.click(screen.getByTestId('field-go'));
    expect(screen.getByTestId('field-hint').textContent).toContain('at least one choice');
    await type('field-choices', 'attic\ncellar');
    const changed: OwnField = { name: 'Box', type: 'choice', choices: ['attic', 'cellar'] };
    onNext(backend.defineField, () => backend.fields.mockResolvedValue([{ ...BOX, ...changed }]));
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('field-go'));
    await expectSent(backend.defineField, expect.objectContaining(changed), true);
    await waitFor(() => expect(screen.getByTestId('own-field').textContent).toContain('attic, cellar'));

    await fireEvent.click(screen.getByTestId('field-menu'));
    await fireEvent.click(await screen.findByTestId('field-remove'));
    expect((await screen.findByTestId('remove-field')).textContent).toContain('values are kept');
    onNext(backend.removeField, () => backend.fields.mockResolvedValue([]));
    await fireEvent.click(screen.getByTestId('remove-field-go'));
    await expectSent(backend.removeField, 'Box');
    await screen.findByTestId('fields-empty');
    expect(await faults()).toEqual([]);
  });

  it('are offered where imported files brought values of them', async () => {
    const backend = await open();
    onNext(backend.defineField, () => {
      backend.fields.mockResolvedValue([BOX]);
      backend.offeredFields.mockResolvedValue([]);
    });
    const offered = await screen.findByTestId('offered-field');
    expect(offered.dataset['field']).toBe('Box');
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('define-field'));
    await expectSent(backend.defineField, expect.objectContaining({ name: 'Box', type: 'text' }), false);
    await waitFor(() => expect(fieldNames()).toEqual(['Box']));
    expect(screen.queryByTestId('offered-field')).toBeNull();
  });

  it('show a specific error if they are invalid', async () => {
    const backend = await open();
    backend.fields.mockResolvedValue([BOX]);
    app?.connection.trouble(new BackendError('unreachable', 'gone'));
    await waitFor(() => expect(fieldNames()).toEqual(['Box']));
    await fireEvent.click(screen.getByTestId('new-field'));
    await type('field-name', 'box');
    await fireEvent.click(screen.getByTestId('field-go'));
    expect(screen.getByTestId('field-hint').textContent).toContain('with this name');
    await type('field-name', 'Shelf');
    backend.defineField.mockRejectedValue(new BackendError('too_many', 'full', { status: 409 }));
    await fireEvent.click(screen.getByTestId('field-go'));
    expect((await screen.findByTestId('field-fault')).textContent).toContain('Remove one first');
  });
});

describe('the rest of the settings', () => {
  it("shows the same version as the API's description", async () => {
    await open();
    expect(screen.getByTestId('settings-about').textContent).toContain(`Version ${description.info.version}`);
  });

  it('links to the shortcuts, and credits data sources', async () => {
    await open();
    expect(screen.getByTestId('settings-about').textContent).toMatch(/Natural Earth.*GeoNames.*ODbL/s);
    await fireEvent.click(screen.getByTestId('settings-keys'));
    expect(app?.browsing.keysShown).toBe(true);
  });
});
