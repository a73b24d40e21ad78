import { afterAll, beforeAll, vi } from 'vitest';
import { removeFolders } from './folders.ts';
import { makeExportsPlain } from './plain-exports.ts';
import { dropTimers } from './virtual-clock.ts';

beforeAll(makeExportsPlain);

const realSetTimeout = setTimeout;

// Files share workers. A node that one of them has left running would use a processor for as long as its timers fire.
afterAll(() => {
  dropTimers();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  removeFolders();
  // OpenTelemetry's `disable()` leaves this registration, and with it the queues of later files would trace their jobs.
  Reflect.deleteProperty(globalThis, Symbol.for('opentelemetry.js.api.1'));
  // Otherwise a later file would hang, and nothing would point to this one.
  if (setTimeout !== realSetTimeout) {
    globalThis.setTimeout = realSetTimeout;
    throw new Error('This file left setTimeout replaced. A spy on fake timers does that when it is restored.');
  }
});
