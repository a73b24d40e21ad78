import { KvStateMachine } from '@raft/kv';
import { vi } from 'vitest';
import { importQuickStart, quickStartTest } from '../../../tooling/vitest/readme.js';
import { Cluster } from './support/cluster.js';

async function quickStart(): Promise<void> {
  await using cluster = await Cluster.start(1, {}, { stateMachine: new KvStateMachine() });
  vi.stubEnv('RAFT_ENDPOINT', cluster.leader.proxy.address);
  await importQuickStart(new URL('..', import.meta.url));
}

quickStartTest(new URL('..', import.meta.url), ['hello'], quickStart);
