import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, it } from 'vitest';
import { App } from '../app/app';
import { BackendError } from '../backend/backend';
import type { CardName, ProposalBody, TidyBody, TidyCard } from '../backend/types';
import Root from '../Root.svelte';
import { scriptedBackend } from '../testing/backend';
import { faults } from '../testing/accessibility';
import { expectSent } from '../testing/requests';
import { anAlbum, atRisk, DISK_FULL } from '../testing/fixtures';

let app: App;

async function openTidyUp(acceptable = true, reason: ProposalBody['reason'] = 'clock_reset') {
  const backend = scriptedBackend();
  const ids = backend.photos.slice(0, 2).map(({ id }) => id);
  const proposal = {
    id: 'one',
    reason,
    title: 'Canon',
    acceptable,
    count: 2,
    needs_own_answer: reason === 'busy_day',
  } as const;
  backend.proposals.mockResolvedValue([
    {
      card: 'clocks',
      version: 'all',
      total: 1,
      acceptable: Number(acceptable),
      photos: 2,
      bytes: 9,
      proposals: [{ ...proposal, photos: ids.map((id) => ({ id })) }],
    },
  ]);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show({ name: 'tidy' });
  await screen.findByTestId('proposal');
  return { backend, ids };
}

function aCard(card: CardName, ...proposals: Partial<ProposalBody>[]): TidyCard {
  const total = proposals.length;
  return {
    card,
    version: `all ${card}`,
    total,
    acceptable: total,
    photos: total,
    bytes: 9,
    proposals: proposals.map((proposal, at) => ({
      id: String(at),
      reason: 'neighbours',
      title: '',
      acceptable: true,
      count: 1,
      photos: [{ id: `photo${at}` }],
      ...proposal,
    })),
  };
}

async function openWith(cards: TidyCard[]) {
  const backend = scriptedBackend();
  backend.proposals.mockResolvedValue(cards);
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show({ name: 'tidy' });
  await screen.findByTestId('tidy-card');
  return backend;
}

async function submitWithName(value: string) {
  await fireEvent.input(screen.getByTestId('proposed-name'), { target: { value } });
  await waitFor(() => expect(screen.getByTestId('proposed-go')).toHaveProperty('disabled', false));
  await fireEvent.click(screen.getByTestId('proposed-go'));
}

const ROME = { reason: 'new_album', title: 'Rome', first: '2019-08-12', last: '2019-08-13' } as const;
const ROME_ANSWER = {
  card: 'trips',
  answer: 'accept',
  proposals: ['0'],
  except: [] as string[],
  join: false,
  first_day: ROME.first,
  last_day: ROME.last,
} satisfies TidyBody;

/** Opens the dialog of a trip whose second photo is not proposed. */
async function openRome() {
  const card = aCard('trips', ROME);
  const backend = await openWith([card]);
  backend.albums.list.mockResolvedValue([anAlbum('Italy', 7)]);
  const photos_of_days = ['a', 'b', 'c'].map((id) => ({
    id,
    taken_at: '2019-08-12T15:30:00+02:00',
    proposed: id !== 'b',
  }));
  backend.correctedTrip.mockResolvedValue({ ...(card.proposals[0] as ProposalBody), photos_of_days });
  await fireEvent.click(screen.getByTestId('proposal-change'));
  await screen.findByLabelText('Photo 3');
  return backend;
}

afterEach(() => {
  app.stop();
  cleanup();
});

it('has the name and the ticks of a trip again after Escape', async () => {
  await openRome();
  await fireEvent.input(screen.getByTestId('proposed-name'), { target: { value: 'Easter' } });
  await fireEvent.click(screen.getByLabelText('Photo 3'));
  await fireEvent(screen.getByTestId('proposed'), new Event('cancel'));
  await waitFor(() => expect(screen.queryByTestId('proposed')).toBeNull());
  await fireEvent.click(screen.getByTestId('proposal-change'));
  expect(await screen.findByLabelText('Photo 3')).toHaveProperty('checked', false);
  expect(screen.getByTestId('proposed-name')).toHaveProperty('value', 'Easter');
});

it('accepts only the proposals that it has shown, and says so if they have changed', async () => {
  const { backend } = await openTidyUp();
  backend.answerProposals.mockRejectedValue(new BackendError('proposals_changed', 'Look again.'));
  await fireEvent.click(screen.getByTestId('tidy-accept-all'));
  await expectSent(backend.answerProposals, { card: 'clocks', answer: 'accept', proposals: ['all'] });
  await screen.findByText('Look again.');
});

it('leads to the backup when nothing is left to tidy up and photos are not safe', async () => {
  const backend = scriptedBackend({ photos: 12 });
  backend.proposals.mockResolvedValue([]);
  backend.setStatus({ summary: atRisk() });
  app = new App(backend);
  render(Root, { app });
  await app.connection.check();
  app.browsing.show({ name: 'tidy' });
  await fireEvent.click(await screen.findByText('Make your photos safe'));
  await screen.findByTestId('household-settings');
});

it('leaves out the photos that were unticked', async () => {
  const { backend, ids } = await openTidyUp();
  await fireEvent.click(screen.getByTestId('proposal-look'));
  await fireEvent.click(await screen.findByLabelText('Photo 2'));
  await fireEvent.click(screen.getByTestId('proposed-go'));
  await expectSent(backend.answerProposals, {
    card: 'clocks',
    answer: 'accept',
    proposals: ['one'],
    except: ids.slice(1),
  });
});

it('asks what a day with many photos was, and gives its album that name', async () => {
  const { backend } = await openTidyUp(true, 'busy_day');
  await fireEvent.click(screen.getByText('Name it'));
  expect(await screen.findByTestId('proposed-go')).toHaveProperty('disabled', true);
  await submitWithName('Zoo ');
  await expectSent(backend.answerProposals, {
    card: 'clocks',
    answer: 'accept',
    proposals: ['one'],
    except: [],
    name: 'Zoo',
  });
});

it('shifts all photos of a reset clock by the true time of one', async () => {
  const { backend, ids } = await openTidyUp(false);
  for (const photo of backend.photos) photo.taken_at = '2000-01-01T00:10:00-00:00';
  await fireEvent.click(screen.getByTestId('proposal-accept'));
  await fireEvent.click(await screen.findByTestId('ask-mode-shift'));
  await screen.findAllByText(/2000/);
  await fireEvent.input(screen.getByTestId('ask-really'), { target: { value: '2000-01-03T01:15' } });
  await fireEvent.click(screen.getByTestId('ask-go'));
  await expectSent(backend.shift, { ids }, (49 * 60 + 5) * 60);
});

it('shows one card at a time, and comes back to the skipped ones', async () => {
  const backend = await openWith([aCard('dates', {}), aCard('places', {})]);
  const shown = () => screen.queryAllByTestId('tidy-card').map(({ dataset }) => dataset['card']);
  expect(shown()).toEqual(['dates']);
  expect(screen.getByTestId('tidy-left').textContent).toBe('2 steps left');
  expect(await faults()).toEqual([]);
  await fireEvent.click(screen.getByTestId('tidy-skip'));
  await screen.findByText('1 step left');
  expect(shown()).toEqual(['places']);
  await fireEvent.click(screen.getByTestId('tidy-skip'));
  await screen.findByText('You have skipped 2 steps');
  await fireEvent.click(screen.getByTestId('tidy-again'));
  await screen.findByText('2 steps left');
  expect(backend.answerProposals).not.toHaveBeenCalled();
});

it('keeps its card when an earlier one appears, and takes no click for proposals that have just come', async () => {
  const backend = await openWith([aCard('folders', {})]);
  backend.proposals.mockResolvedValue([
    aCard('copies', { reason: 'copy' }),
    { ...aCard('folders', {}, {}), version: 'more' },
  ]);
  backend.emitChange();
  await screen.findByText('2 steps left');
  expect(screen.getByTestId('tidy-card').dataset['card']).toBe('folders');
  expect(screen.getByTestId('tidy-accept-all')).toHaveProperty('disabled', true);
});

it('answers like proposals as one line, and names folders without their paths', async () => {
  const backend = await openWith([
    aCard('dates', { title: 'Photos/Old/Alps' }, { reason: 'folder_name' }, { title: 'Photos/Sea' }),
  ]);
  expect(screen.getAllByTestId('proposal')).toHaveLength(2);
  expect(screen.getByText('Alps · Sea')).toBeTruthy();
  await fireEvent.click(screen.getAllByTestId('proposal-accept')[0] as HTMLElement);
  await expectSent(backend.answerProposals, {
    card: 'dates',
    answer: 'accept',
    proposals: ['0', '2'],
    except: [],
  });
});

it('shows all copies in one line, each beside the photo that stays', async () => {
  const copy = (id: string): Partial<ProposalBody> => ({
    reason: 'copy',
    photos: [{ id, keep: `better-${id}` }],
  });
  const backend = await openWith([aCard('copies', copy('a'), copy('b'))]);
  await fireEvent.click(screen.getByTestId('proposal-look'));
  expect(await screen.findAllByText('This one stays')).toHaveLength(2);
  await fireEvent.click(screen.getByLabelText('Photo 2'));
  await fireEvent.click(screen.getByTestId('proposed-go'));
  await expectSent(backend.answerProposals, {
    card: 'copies',
    answer: 'accept',
    proposals: ['all copies'],
    except: ['b'],
  });
});

it('asks for the year of scans', async () => {
  const backend = await openWith([aCard('clocks', { reason: 'scanned', acceptable: false })]);
  await fireEvent.click(screen.getByTestId('proposal-accept'));
  await fireEvent.input(await screen.findByTestId('ask-year'), { target: { value: '1974' } });
  await fireEvent.click(screen.getByTestId('ask-go'));
  await expectSent(backend.editMany, { ids: ['photo0'] }, { taken_at: '1974' });
});

it('shows the photos of a corrected trip before it is accepted', async () => {
  const trip = (title: string, first: string, last: string) =>
    ({ reason: 'new_album', title, first, last }) as const;
  const card = aCard(
    'trips',
    trip('Rome', '2019-08-12', '2019-08-13'),
    trip('Florence', '2019-08-01', '2019-08-03'),
  );
  const backend = await openWith([card]);
  const photos_of_days = ['a', 'b', 'c'].map((id) => ({ id, proposed: true }));
  backend.correctedTrip.mockResolvedValue({ ...(card.proposals[0] as ProposalBody), photos_of_days });
  await fireEvent.click(screen.getAllByTestId('proposal-change')[1] as HTMLElement);
  await fireEvent.click(await screen.findByLabelText(/Join it with .*Rome/));
  await screen.findByLabelText('Photo 3');
  await submitWithName('Italy');
  await expectSent(backend.answerProposals, {
    card: 'trips',
    answer: 'accept',
    proposals: ['1', '0'],
    except: [],
    name: 'Italy',
    join: true,
    first_day: '2019-08-01',
    last_day: '2019-08-13',
  });
});

it('skips one step on a double click', async () => {
  await openWith([aCard('dates', {}), aCard('places', {}), aCard('folders', {})]);
  await fireEvent.click(screen.getByTestId('tidy-skip'), { detail: 1 });
  await screen.findByText('2 steps left');
  await fireEvent.click(screen.getByTestId('tidy-skip'), { detail: 2 });
  await waitFor(() => expect(screen.getByTestId('tidy-skip')).toHaveProperty('disabled', false));
  expect(screen.getByTestId('tidy-card').dataset['card']).toBe('places');
});

it('shows all photos of a trip’s days with their dates, and adds a doubtful one that gets a tick', async () => {
  const backend = await openRome();
  const boxes = screen.getAllByLabelText<HTMLInputElement>(/^Photo \d$/);
  expect(boxes.map(({ checked }) => checked)).toEqual([true, false, true]);
  expect(screen.getAllByText(/Aug 12, 3:30/)).toHaveLength(3);
  expect(await faults()).toEqual([]);
  for (const box of boxes.slice(1)) await fireEvent.click(box);
  await fireEvent.click(screen.getByTestId('proposed-go'));
  await expectSent(backend.answerProposals, { ...ROME_ANSWER, except: ['c'], also: ['b'] });
});

it('asks before a trip goes into an album that has the typed name', async () => {
  const backend = await openRome();
  await submitWithName('italy');
  await fireEvent.click(await screen.findByText('Choose another name'));
  expect(backend.answerProposals).not.toHaveBeenCalled();
  await submitWithName('italy');
  await fireEvent.click(await screen.findByTestId('proposed-twin-go'));
  await expectSent(backend.answerProposals, { ...ROME_ANSWER, name: 'Italy' });
  await waitFor(() => expect(screen.queryByTestId('proposed')).toBeNull());
});

it('keeps the name and the ticks of a trip when saving fails, and when the trip has changed', async () => {
  const backend = await openRome();
  await fireEvent.click(screen.getByLabelText('Photo 2'));
  backend.answerProposals.mockRejectedValueOnce(DISK_FULL);
  backend.proposals.mockRejectedValueOnce(DISK_FULL);
  await submitWithName('Honeymoon');
  await screen.findByText(/The disk is full/);

  backend.answerProposals.mockRejectedValueOnce(new BackendError('proposals_changed', 'Look again.'));
  backend.proposals.mockResolvedValue([aCard('trips', { ...ROME, id: 'grown' })]);
  await fireEvent.click(screen.getByTestId('proposed-go'));
  await screen.findByText('Look again.');
  await fireEvent.click(screen.getByTestId('proposed-go'));
  await expectSent(backend.answerProposals, {
    ...ROME_ANSWER,
    proposals: ['grown'],
    also: ['b'],
    name: 'Honeymoon',
  });
});

it('has no button for all albums when each proposal needs an answer of its own', async () => {
  const backend = await openWith([
    aCard('trips', { ...ROME, reason: 'existing_album', needs_own_answer: true }),
  ]);
  expect(screen.queryByTestId('tidy-accept-all')).toBeNull();
  await fireEvent.click(screen.getByText('Add to the album'));
  await expectSent(backend.answerProposals, {
    card: 'trips',
    answer: 'accept',
    proposals: ['0'],
    except: [],
  });
});
