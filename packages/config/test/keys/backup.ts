import { readsSecret, shownBy } from './observation.js';

const scheduled = shownBy([
  'config/test/operations.slow.test.ts',
  'a scheduled backup replaces only its own old files',
]);

export const backup = {
  directory: scheduled,
  interval: scheduled,
  retain: scheduled,
  history_size: shownBy(['node/test/history/directory.slow.test.ts', 'a state above history_size keeps four files']),
  encryption_key: shownBy(['config/test/operations.slow.test.ts', 'scheduled backups are encrypted']),
  encryption_key_file: readsSecret,
};
