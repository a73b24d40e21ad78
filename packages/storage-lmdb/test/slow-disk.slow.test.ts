import { Pace } from '@raft/core/storage';
import { storageConformance } from '@raft/testing/storage';
import { beforeEach, describe, it, vi } from 'vitest';
import { lmdbSubject } from './support/subject.js';

beforeEach(() => void vi.spyOn(Pace.prototype, 'isQuick', 'get').mockReturnValue(false));

// A child process would not have the slow pace.
const { name, capabilities, ...subject } = lmdbSubject();
const inDirectory = capabilities!.inDirectory!;
storageConformance(
  { ...subject, name: `${name}, syncing in the thread pool,`, capabilities: { inDirectory } },
  { describe, it },
);
