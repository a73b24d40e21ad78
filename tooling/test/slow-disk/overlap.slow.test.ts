import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';

const options = { clusterSecret: 'a secret that is long enough' };

it.each([
  ['tcp', 100],
  ['tcp', 400_000],
  ['grpc', 100],
  ['grpc', 400_000],
])(
  'over %s with a secret, a follower writes a command of %d bytes while the leader syncs it',
  { timeout: 60_000 },
  async (transportName, commandBytes) => {
    const ports = await freePorts(3);
    const peers = ['a', 'b', 'c'].map((id, at) => ({ id, address: '127.0.0.1', port: ports[at] }));
    const followerWrites = new Int32Array(new SharedArrayBuffer(4));
    const members = peers.map((self) => {
      const workerData = { self, peers, transportName, options, commandBytes, followerWrites };
      return new Worker(new URL('overlap-member.mjs', import.meta.url), { workerData, execArgv: [] });
    });
    onTestFinished(async () => void (await Promise.all(members.map((member) => member.terminate()))));
    expect(await Promise.race(members.map((member) => once(member, 'message')))).toEqual([true]);
  },
);
