import { levelStorage } from '@raft/storage-level';
import { storageConformance, storageKillTest } from '@raft/testing/storage';
import { MemoryLevel } from 'memory-level';
import { kitRunner } from '../../../tooling/vitest/kit-runner.ts';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { childScript, storeKit } from '../../../tooling/vitest/store-kit.ts';
import { levelSubject } from './support/subject.js';

const script = childScript(new URL('./child.ts', import.meta.url));

storeKit(levelSubject('leveldb', script), 'all');
storeKit(levelSubject('rocksdb', script), 'all');

const sweeping = levelSubject('leveldb', childScript(new URL('./sweeping-child.ts', import.meta.url)));
storageKillTest({ ...sweeping, name: 'levelStorage that frees space' }, { kills: rounds(24) }, kitRunner);

storageConformance<MemoryLevel>(
  {
    name: 'levelStorage over a database that was handed in',
    setup: () => new MemoryLevel(),
    storage: (database) => levelStorage({ database }),
    teardown: () => {},
  },
  kitRunner,
);
