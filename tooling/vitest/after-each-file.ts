import { afterAll, vi } from 'vitest';
import { removeFolders } from './folders.ts';
import { dropTimers } from './virtual-clock.ts';

// Files share workers. A node that one of them has left running would use a processor for as long as its timers fire.
afterAll(() => {
  dropTimers();
  vi.useRealTimers();
  vi.unstubAllEnvs();
  removeFolders();
});
