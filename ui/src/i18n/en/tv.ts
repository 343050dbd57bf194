/** Texts of the TV's page, in English. */
export const tv = {
  title: 'Play photos on this TV',
  how: 'In Kinfolio on your phone or computer, open an album or a memory, choose “Play on TV”, and enter this code.',
  paused: 'Paused. Press OK to go on.',
  empty: 'No photo is left to show.',
  failed: 'The computer does not answer',
  'failed.how': 'Check that it is on, and that Kinfolio is running there. This page tries again by itself.',
  busy: 'Too many TVs are waiting',
  'busy.how': 'This page tries again by itself. It can take five minutes.',
} as const;
