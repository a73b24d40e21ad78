// @module-tag variant

import { memoryStorage, type Storage } from '@raft/core';
import { storageConformance } from '@raft/testing/storage';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';

storageConformance<Storage>(
  {
    name: 'memoryStorage',
    setup: () => memoryStorage(),
    storage: (place) => place,
    teardown: () => {},
  },
  kitRunner,
);
