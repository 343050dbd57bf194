import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/svelte';
import { afterEach, describe, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { BackupState, HouseholdSettings } from '../backend/types';
import { Texts } from '../i18n/i18n';
import { Root } from '../test-app';
import { faults } from '../testing/accessibility';
import { scriptedBackend, type BackendOptions, type ScriptedBackend } from '../testing/backend';
import { aFolder } from '../testing/fixtures';
import { expectSent, onNext } from '../testing/requests';
import { interval, intervals, standing } from './backup';
import { LocationForm } from './location.svelte';
import { fileName, grouped } from './recovery-key';

let app: App | undefined;
let backend: ScriptedBackend;

async function openHousehold(options: BackendOptions = {}): Promise<void> {
  backend = scriptedBackend({ photos: 12, ...options });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  await fireEvent.click(await screen.findByTestId('ledger-line'));
  await screen.findByTestId('household-settings');
}

afterEach(() => {
  app?.stop();
  cleanup();
});

/** Scripts the backup that the library reports after the next change of the settings. */
function backupAfterSave(address: string | null, state: Partial<BackupState> = {}): void {
  onNext(backend.changeHouseholdSettings, () => backend.setBackup(address, state));
}

const expectSaved = (change: object) =>
  expectSent(backend.changeHouseholdSettings, expect.objectContaining(change));

async function chooseSetting(select: HTMLElement, value: string, change: Partial<HouseholdSettings>) {
  onNext(backend.changeHouseholdSettings, () => Object.assign(backend.settings, change));
  await fireEvent.change(select, { target: { value } });
  await expectSaved(change);
}

async function setBackup(address: string, state: Partial<BackupState> = {}): Promise<void> {
  backupAfterSave(address, state);
  await submitBackup(address);
}

async function submitBackup(address: string): Promise<void> {
  await fireEvent.click(screen.getByTestId('change-bucket'));
  await fireEvent.input(await screen.findByLabelText('Backup folder'), {
    target: { value: address },
  });
  const encrypted = screen.getByRole<HTMLInputElement>('checkbox', { name: /^Encrypt/ });
  if (encrypted.checked) await fireEvent.click(encrypted);
  await fireEvent.click(screen.getByTestId('bucket-save'));
}

describe('a device card', () => {
  it('says what waits on a device, what it holds and how much room it has', async () => {
    await openHousehold({ devices: 2 });
    backend.setDevice(1, { pending: 14, originals: 1203, free_bytes: 2_100_000_000 });
    await app?.connection.check();
    const cards = screen.getAllByTestId('device-card').map((one) => within(one));
    expect(cards[0]?.getByTestId('device-free').textContent).toBe('412 GB');
    await waitFor(() => expect(cards[1]?.getByTestId('device-pending').textContent.trim()).toBe('Some'));
    expect(cards[1]?.getByTestId('device-originals').dataset['count']).toBe('1203');
    expect(cards[1]?.getByTestId('device-free').textContent).toBe('2.1 GB');
  });

  it('reports a full disk and a wrong clock', async () => {
    await openHousehold({ devices: 2 });
    backend.setDevice(1, { disk_full: true, clock_ahead_seconds: 365 * 86_400 });
    await app?.connection.check();
    const card = within(screen.getAllByTestId('device-card')[1] as HTMLElement);
    await waitFor(() => expect(card.getByTestId('device-full').textContent).toContain('disk is full'));
    expect(card.getByTestId('device-clock').textContent).toContain('365 days ahead');
    expect(await faults()).toEqual([]);
  });

  it('names a device that runs an older version', async () => {
    await openHousehold({ devices: 2 });
    backend.setDevice(1, { outdated: true });
    await app?.connection.check();
    const [here, other] = screen.getAllByTestId('device-card').map((card) => within(card));
    await waitFor(() => expect(other?.getByTestId('device-outdated').textContent).toContain('older version'));
    expect(here?.queryByTestId('device-outdated')).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('says if a device has not reported yet', async () => {
    await openHousehold({ devices: 2 });
    backend.setDevice(1, { originals: null, free_bytes: null });
    await app?.connection.check();
    const card = within(screen.getAllByTestId('device-card')[1] as HTMLElement);
    await waitFor(() => expect(card.getByTestId('device-free').textContent).toBe('Unknown'));
    expect(card.queryByTestId('device-originals')).toBeNull();
  });
});

describe('the bucket', () => {
  const told: BackupState = {
    bucket: 's3://a',
    encrypted: false,
    votes: false,
    waiting: 0,
    stored: 0,
    failed: 0,
  };
  const STANDINGS: [Partial<BackupState>, string][] = [
    [{}, 'looking'],
    [{ blocks: 4, blocks_behind: 0 }, 'well'],
    [{ blocks: 4, blocks_behind: 2 }, 'behind'],
    [{ blocks: 4, blocks_behind: 0, waiting: 7 }, 'behind'],
    [{ blocks: 4, blocks_behind: 0, waiting: null }, 'looking'],
    [{ blocks: 4, blocks_behind: 0, trouble: 'it is full' }, 'trouble'],
  ];
  for (const [more, expected] of STANDINGS) {
    it(`is ${expected} with ${JSON.stringify(more)}`, () => {
      expect(standing({ ...told, ...more })).toBe(expected);
    });
  }

  it('is set up, with a card of its own from then on', async () => {
    await openHousehold();
    expect(screen.getByTestId('agreed-bucket').textContent).toContain('None');
    expect(screen.queryByTestId('bucket-card')).toBeNull();
    await fireEvent.click(screen.getByTestId('change-bucket'));
    expect(await faults()).toEqual([]);
    await fireEvent.input(screen.getByLabelText('Backup folder'), {
      target: { value: ' s3://home ' },
    });
    expect(screen.getByTestId('bucket-save')).toHaveProperty('disabled', true);
    await fireEvent.click(screen.getByRole('checkbox', { name: /saved the recovery key/ }));
    backupAfterSave('s3://home', { encrypted: true });
    await fireEvent.click(screen.getByTestId('bucket-save'));
    const after = await screen.findByTestId('bucket-after');
    await waitFor(() => expect(after.textContent).toMatch(/Backing up to .*s3:\/\/home/));
    await expectSaved({ bucket: 's3://home', bucket_encrypted: true });
    await fireEvent.click(screen.getByTestId('bucket-done'));
    expect(screen.getByTestId('agreed-bucket').textContent).toMatch(/s3:\/\/home\s+·\s+encrypted/);
    const card = within(screen.getByTestId('bucket-card'));
    expect(card.getByTestId('bucket-ledger').textContent).toContain('up to date');
    expect(card.getByTestId('bucket-originals').textContent.trim()).toBe('1,204');
    expect(await faults()).toEqual([]);
  });

  it('shows an encryption mismatch beside the checkbox', async () => {
    await openHousehold();
    await setBackup('s3://home');
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    backend.changeHouseholdSettings.mockRejectedValue(
      new BackendError('bucket_plain', 'It is not encrypted.'),
    );
    await fireEvent.click(screen.getByTestId('change-bucket'));
    await fireEvent.click(screen.getByRole('checkbox'));
    await fireEvent.click(screen.getByRole('checkbox', { name: /saved the recovery key/ }));
    await fireEvent.click(screen.getByTestId('bucket-save'));
    const fault = await screen.findByTestId('bucket-unfit');
    expect(fault.textContent).toContain('Choose a new, empty location');
    await expectSaved({ bucket_encrypted: true });
    expect(await faults()).toEqual([]);
  });

  it('shows an error beside an invalid address', async () => {
    await openHousehold();
    backend.changeHouseholdSettings.mockRejectedValue(
      new BackendError('bad_setting', 'begin it with file:///, az:// or s3://'),
    );
    await submitBackup('ftp://home');
    const fault = await screen.findByTestId('bucket-fault');
    expect(fault.textContent).toContain('begin it with file:///');
    expect(document.activeElement).toBe(screen.getByLabelText('Backup folder'));
  });

  it('that does not answer is saved, and says what is wrong', async () => {
    await openHousehold();
    await setBackup('s3://away', { trouble: 'the bucket s3://away does not answer' });
    const after = await screen.findByTestId('bucket-after');
    await waitFor(() => expect(after.dataset['standing']).toBe('trouble'));
    expect(after.textContent).toContain('does not answer');
    expect(screen.getByTestId('bucket-card').dataset['standing']).toBe('trouble');
    await fireEvent.click(screen.getByTestId('bucket-again'));
    expect(screen.getByLabelText<HTMLInputElement>('Backup folder').value).toBe('s3://away');
  });

  it('is encrypted in a new place, although the present one is not', async () => {
    await openHousehold();
    await setBackup('s3://home');
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    await fireEvent.click(screen.getByTestId('change-bucket'));
    const box = screen.getByRole<HTMLInputElement>('checkbox', { name: /^Encrypt/ });
    expect(box.checked).toBe(false);
    await fireEvent.input(screen.getByLabelText('Bucket name'), { target: { value: 'other' } });
    expect(box.checked).toBe(true);
    expect(screen.getByTestId('bucket-save')).toHaveProperty('disabled', true);
  });

  it('is switched off only after a question, and without deleting data', async () => {
    await openHousehold();
    await setBackup('s3://home');
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    await fireEvent.click(screen.getByTestId('change-bucket'));
    expect(screen.getByTestId('bucket-dialog').textContent).toContain('nothing is deleted');
    backupAfterSave(null);
    backend.changeHouseholdSettings.mockClear();
    await fireEvent.click(screen.getByTestId('bucket-none'));
    expect((await screen.findByTestId('bucket-leave')).textContent).toContain('no longer count');
    expect(backend.changeHouseholdSettings).not.toHaveBeenCalled();
    await fireEvent.click(screen.getByTestId('bucket-leave-go'));
    await waitFor(() => expect(screen.queryByTestId('bucket-dialog')).toBeNull());
    await expectSaved({ bucket: null });
    expect(screen.queryByTestId('bucket-card')).toBeNull();
  });

  it('is used at once while the other device is off', async () => {
    await openHousehold({ devices: 2 });
    backend.setDevice(1, { reachable: false });
    backend.changeHouseholdSettings.mockResolvedValue('pending');
    await submitBackup('s3://home');
    expect((await screen.findByTestId('bucket-after')).textContent).toContain('uses the backup from now on');
  });
});

describe('the place of the backup', () => {
  const click = async (testid: string) => fireEvent.click(await screen.findByTestId(testid));
  const enter = (label: string, value: string) =>
    fireEvent.input(screen.getByLabelText(label), { target: { value } });

  async function enterCloud(secret: string) {
    await click('change-bucket');
    await click('location-s3');
    await enter('Bucket name', 'home');
    await enter('Secret key', secret);
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Encrypt/ }));
  }

  it('is a chosen folder or a disk, with a warning about that of the library', async () => {
    await openHousehold();
    await click('change-bucket');
    backend.backup.folder.mockImplementation(async (path) => ({
      ...aFolder(path),
      shared_disk: path.startsWith('/home') ? 'library' : null,
    }));
    backupAfterSave('/media/USB/Kinfolio Backup');
    await click('location-choose');
    await screen.findByTestId('location-same-disk');
    await fireEvent.click(screen.getByRole('button', { name: /USB.*2 TB free/ }));
    await waitFor(() => expect(screen.queryByTestId('location-same-disk')).toBeNull());
    await fireEvent.click(screen.getByRole('checkbox', { name: /^Encrypt/ }));
    await click('bucket-save');
    await click('bucket-done');
    await expectSaved({ bucket: '/media/USB/Kinfolio Backup' });
    expect(screen.queryByTestId('bucket-credentials')).toBeNull();
  });

  it('is not saved with a wrong key, and a test counts only for what was tested', async () => {
    await openHousehold();
    await enterCloud('right');
    await click('location-test');
    await screen.findByText('The connection works.');
    await enter('Secret key', 'wrong');
    backend.backup.prepare.mockRejectedValue(new BackendError('bucket_credentials', 'refused'));
    expect(screen.getByTestId('location-result').textContent).toBe('');
    await click('bucket-save');
    expect((await screen.findByTestId('bucket-fault')).textContent).toContain('rejected');
    expect(backend.changeHouseholdSettings).not.toHaveBeenCalled();
    expect(await faults()).toEqual([]);
  });

  it.each([
    [1, true, false],
    [2, true, true],
    [2, false, false],
    [3, true, false],
  ])('of %i devices that can vote (%s) is offered the vote: %s', async (devices, canVote, isOffered) => {
    await openHousehold({ devices });
    backend.backup.prepare.mockResolvedValue({ has_backup: false, can_vote: canVote });
    backupAfterSave('s3://home');
    await enterCloud('right');
    await click('bucket-save');
    await screen.findByTestId('bucket-after');
    expect(backend.backup.prepare.mock.calls.map(([location]) => location)).toMatchObject([
      { bucket: 's3://home', credentials: { secret: 'right' } },
    ]);
    expect(screen.queryByTestId('vote-offer') !== null).toBe(isOffered);
  });

  it('keeps its address as it is written, unless it is changed', () => {
    const form = new LocationForm('file:///media/100% %232/');
    expect([form.name, form.value.bucket]).toEqual(['/media/100% #2/', 'file:///media/100% %232/']);
  });
});

describe('rotating backup disks', () => {
  it('are listed, and another is added on confirmation', async () => {
    await openHousehold();
    const first = { disk: 'first', here: true, originals: 1204, seen_at: '2026-03-12T08:00:00Z' };
    await setBackup('file:///media/backup', { blocks: 4, blocks_behind: 0, disks: [first] });
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    expect(screen.queryByTestId('disks')).toBeNull();

    backend.setBackup('file:///media/backup', { disks: [first], refused: 'empty', trouble: 'it is empty' });
    await app?.household.settings.load();
    const refused = await screen.findByTestId('disk-refused');
    expect(refused.textContent).toContain('Is the backup disk connected?');
    expect(screen.getByTestId('bucket-card').dataset['standing']).toBe('trouble');
    await fireEvent.click(screen.getByTestId('disk-add'));
    expect(await faults()).toEqual([]);
    const added = { disk: '3f2a91c0', here: true, originals: 0, seen_at: null };
    backupAfterSave('file:///media/backup', { disks: [{ ...first, here: false }, added] });
    await fireEvent.click(screen.getByTestId('disk-add-now'));
    await expectSaved({ add_disk: true });
    const disks = await screen.findByTestId('disks');
    expect(disks.textContent).toContain('First disk');
    expect(disks.textContent).toContain('Disk 3f2a91c0');
    expect(screen.queryByTestId('disk-refused')).toBeNull();
    expect(await faults()).toEqual([]);
  });

  it('are not overwritten if they belong to another household', async () => {
    await openHousehold();
    await setBackup('file:///media/backup', { refused: 'other_household' });
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    expect(await screen.findByTestId('disk-refused')).toBeTruthy();
    expect(screen.queryByTestId('disk-add')).toBeNull();
  });
});

describe("the bucket's vote", () => {
  it('is given and taken back, where the bucket can vote', async () => {
    await openHousehold();
    expect(screen.queryByTestId('bucket-vote')).toBeNull();
    await setBackup('s3://home');
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    backupAfterSave('s3://home', { votes: true });
    await fireEvent.click(await screen.findByTestId('bucket-vote'));
    await expectSaved({ bucket_voter: true });
    await waitFor(() =>
      expect(screen.getByTestId('household-settings').textContent).toContain('Confirms changes'),
    );
    await fireEvent.click(screen.getByTestId('bucket-vote'));
    await expectSaved({ bucket_voter: false });
  });

  it('cannot be given to a plain folder', async () => {
    await openHousehold();
    await setBackup('file:///mnt/nas');
    await fireEvent.click(await screen.findByTestId('bucket-done'));
    expect(screen.queryByTestId('bucket-vote')).toBeNull();
  });
});

describe('time settings', () => {
  it('apply a new check interval at once', async () => {
    await openHousehold();
    const select = screen.getByTestId<HTMLSelectElement>('scrub-every');
    expect(select.selectedOptions[0]?.textContent).toMatch(/Every .*30 days/);
    await chooseSetting(select, '7d', { scrub_every: '7d' });
    await waitFor(() => expect(select.value).toBe('7d'));
  });

  it('keep the old interval if the change fails', async () => {
    await openHousehold();
    const select = screen.getByTestId<HTMLSelectElement>('scrub-every');
    backend.changeHouseholdSettings.mockRejectedValue(
      new BackendError('disk_full', 'no room', { status: 507 }),
    );
    await fireEvent.change(select, { target: { value: '7d' } });
    await waitFor(() =>
      expect(screen.getByTestId('household-settings').textContent).toContain('was not changed: no room'),
    );
    expect(select.value).toBe('30d');
  });

  it('set when a silent device stops counting, or never', async () => {
    await openHousehold();
    const select = screen.getByTestId<HTMLSelectElement>('prune-after');
    expect(select.selectedOptions[0]?.textContent).toMatch(/After .*30 days/);
    await chooseSetting(select, 'never', { prune_after: 'never' });
    await waitFor(() => expect(select.selectedOptions[0]?.textContent).toBe('Never'));
    expect(screen.getByTestId<HTMLSelectElement>('scrub-every').value).toBe('30d');
  });

  it('set or clear the home time zone', async () => {
    await openHousehold();
    const select = screen.getByTestId<HTMLSelectElement>('time-zone');
    expect(select.selectedOptions[0]?.textContent).toBe('That of each device');
    await fireEvent.focus(select);
    await chooseSetting(select, 'America/New_York', { time_zone: 'America/New_York' });
    await waitFor(() => expect(select.selectedOptions[0]?.textContent).toBe('America/New York'));
    await chooseSetting(select, '', { time_zone: null });
  });

  it('show any interval in words', () => {
    const words = new Texts(['en']);
    expect(['30d', '12h', '1d', '90s'].map((span) => interval(span, words))).toEqual([
      '30 days',
      '12 hours',
      '1 day',
      '90s',
    ]);
    expect(intervals('30d')).toHaveLength(4);
    expect(intervals('12h')[0]).toBe('12h');
  });
});

describe('the recovery key', () => {
  async function show(options: BackendOptions = {}): Promise<void> {
    await openHousehold(options);
    await fireEvent.click(screen.getByTestId('show-key'));
    const dialog = await screen.findByTestId('key-dialog');
    expect(dialog.textContent).toMatch(/Anyone with the key.*can see everything/s);
    expect(screen.queryByTestId('recovery-key')).toBeNull();
    await fireEvent.click(screen.getByTestId('key-show'));
  }

  it('is shown after an explanation, and can be saved', async () => {
    await show();
    const key = await screen.findByTestId('recovery-key');
    expect(key.dataset['key']).toMatch(/^kinfolio-key1.{59}$/);
    expect(key.textContent).toBe(key.dataset['key']);
    expect(screen.getByAltText('The recovery key as a QR code')).toBeTruthy();
    expect(await faults()).toEqual([]);
    await fireEvent.click(screen.getByTestId('key-save'));
    await screen.findByTestId('key-saved');
    await expectSent(backend.native.saveRecoveryKey, '/home/anna/Kinfolio recovery key The Millers.txt');
  });

  it('is not shown in a browser, which names the command that shows it', async () => {
    await openHousehold({ desktop: false });
    const asked = backend.recoveryKey.mockClear();
    await fireEvent.click(screen.getByTestId('show-key'));
    const command = await screen.findByTestId<HTMLTextAreaElement>('key-command-text');
    expect(command.value).toBe('kinfolio recovery-key');
    expect(screen.queryByTestId('key-show')).toBeNull();
    expect(asked).not.toHaveBeenCalled();
    expect(await faults()).toEqual([]);
  });

  it('is split into groups without losing characters', () => {
    const key = `kinfolio-key1${'qpzry9x8gf2tvdw0s3jn54khce6mua7l'.repeat(2).slice(0, 59)}`;
    expect(grouped(key)[0]).toBe('kinfolio-key1');
    expect(grouped(key).join('')).toBe(key);
    expect(grouped('something else').join('')).toBe('something else');
  });

  it('gets a portable file name', () => {
    expect(fileName('Key', 'A/B: "C"\u0007')).toBe('Key A B C.txt');
    expect(fileName('Key', 'x'.repeat(300))).toHaveLength(104);
  });
});
