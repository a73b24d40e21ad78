import { type Config, type ConfiguredNode, createNode } from '@raft/config';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Service, startService, whyNoService } from '../../../tooling/services/index.mjs';
import { type Addend, Sum } from '../../../tooling/vitest/sum.ts';
import { besideOthers } from './support/environment.js';

const missing = await whyNoService('postgres');

describe.skipIf(missing !== undefined)('storage.type: postgres', () => {
  let server: Service;
  beforeAll(async () => {
    server = await startService('postgres');
  }, 120_000);
  afterAll(() => server.stop(), 120_000);

  const nodeWith = (
    postgres: NonNullable<Config['storage']>['postgres'],
  ): Promise<ConfiguredNode<Addend, number, null, number>> => {
    const config: Config = {
      node_id: 'a',
      peers: [{ id: 'a', address: 'memory', port: 1 }],
      raft: { heartbeat_interval: 20, election_timeout_min: 100, election_timeout_max: 200 },
      transport: { type: 'memory' },
      storage: { type: 'postgres', postgres: { dsn: server.url, ...postgres } },
    };
    return createNode(config, { env: besideOthers, stateMachine: new Sum() });
  };

  /** Adds 1, and gives the sum. */
  async function sumIn(schema?: string): Promise<number> {
    const node = await nodeWith(schema === undefined ? {} : { schema });
    await node.start();
    const { value } = await node.apply(1);
    await node.stop();
    return value;
  }

  it('a node keeps its records in a schema of the database that is named', async () => {
    expect([await sumIn(), await sumIn(), await sumIn('other'), await sumIn('raft_a')]).toEqual([1, 2, 1, 3]);
  }, 60_000);
});
