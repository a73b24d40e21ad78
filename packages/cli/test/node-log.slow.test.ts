import { createWriteStream, existsSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { createNode } from '@raft/config';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished } from 'vitest';
import { raft } from './support/shell.js';
import { StartedCluster } from './support/started.js';

/** What is logged about the machine that runs the test. */
const aboutThisMachine = /"failed":\[("(event-loop|disk-space)",?)+\]/;

it.concurrent.for([[['a']], [['a', 'b', 'c']]])(
  'the first start and a restart of %j log no warning',
  { timeout: 90_000 },
  async ([ids], { expect }) => {
    await using cluster = await StartedCluster.of(ids!);
    for (const run of ['first start', 'restart']) {
      // Health is reported from three election timeouts after the start.
      await Promise.all([cluster.start(), sleep(3_500)]);
      const stoppedAt = new Date().toISOString();
      const lines = await cluster.stop();
      const warnings = lines.filter((line) => {
        const { level, time } = JSON.parse(line) as { level: string; time: string };
        return level !== 'info' && time < stoppedAt && !aboutThisMachine.test(line);
      });
      expect(lines.filter((line) => line.includes('"started"'))).toHaveLength(ids!.length);
      expect(warnings, run).toEqual([]);
    }
  },
);

function send(port: number, bytes: string): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => socket.end(bytes));
    socket
      .on('error', () => {})
      .on('close', () => resolve())
      .resume();
  });
}

it('bad and unauthenticated requests cause a bounded log, in which changes are still audited', async () => {
  await using cluster = await StartedCluster.of(['a']);
  await cluster.start();
  const { port, adminPort } = cluster.nodes[0]!;
  const long = 'x'.repeat(4_000);
  const request = (line: string, header = 'Host: localhost'): string =>
    `${line} HTTP/1.1\r\n${header}\r\nConnection: close\r\n\r\n`;
  const startedAt = performance.now();
  for (let count = 0; count < 200; count++) {
    await Promise.all([
      send(adminPort, request('GET /consensus/metrics')),
      send(adminPort, request('POST /consensus/snapshot', 'Host: localhost\r\nAuthorization: Bearer an-old-token')),
      send(adminPort, request(`TRACE /consensus/${long}`)),
      send(adminPort, request(`GET /consensus/livez?${long}`, `Host: [${count}`)),
      send(adminPort, `no request ${count}`),
      send(port, request(`GET /${count}`)),
    ]);
  }
  const windows = 1 + Math.ceil((performance.now() - startedAt) / 10_000);
  expect((await raft(['snapshot'], cluster.env)).code).toBe(0);
  const lines = await cluster.stop();
  expect(lines.length).toBeLessThan(90 * windows);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThan(long.length);
  expect(lines).toContainEqual(expect.stringContaining('GET /metrics: RAFT_UNAUTHENTICATED'));
  expect(lines).toContainEqual(expect.stringContaining('POST /snapshot: ok'));
}, 90_000);

it.runIf(existsSync('/dev/full'))(
  'a log on a full disk loses lines, and the node serves',
  async () => {
    await using cluster = await StartedCluster.of(['a']);
    const logTo = createWriteStream('/dev/full');
    const node = await createNode(cluster.nodes[0]!.file, { stateMachine: new KvStateMachine(), env: {}, logTo });
    onTestFinished(() => node.stop());
    await node.start();
    await expect.poll(() => logTo.errored).toMatchObject({ code: 'ENOSPC' });
    await node.apply({ type: 'set', key: 'kept', value: 1 });
    await node.stop();
    expect(node.failure).toBeNull();
  },
  30_000,
);
