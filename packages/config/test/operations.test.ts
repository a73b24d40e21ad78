import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { createNode, forOperators } from '../src/index.js';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

it('advice names commands and configuration keys', () => {
  expect(forOperators("run replaceNode('n2') or recoverCluster(); see stabilizationTimeMs, not 'clusterId'")).toBe(
    "run `raft member replace n2 n2 HOST:PORT` or `raft recover -c FILE`; see autopilot.stabilization_time, not 'clusterId'",
  );
});

it('every alert links to its own section of the runbook', () => {
  const titles = read('docs/operations.md')
    .match(/(?<=^###? ).*/gm)!
    .filter((title) => title !== 'Troubleshooting');
  const anchors = titles.map((title) => title.toLowerCase().replaceAll(' ', '-'));
  for (const alert of read('examples/prometheus/alerts.yml').split('- alert:').slice(1))
    expect(anchors).toContain(/operations\.md#([a-z-]+)/.exec(alert)?.[1]);
});

it('a scheduled backup replaces only its own old files, also when the log cannot be written', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'raft-backups-'));
  const old = 'c@a@1000000000000.backup';
  for (const name of [old, 'other.backup']) writeFileSync(join(directory, name), '');
  const write = (): never => {
    throw new Error('no space');
  };
  const parts = {
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    admin_api: { enabled: false },
    storage: { type: 'memory' },
    transport: { type: 'memory' },
  } as const;
  const node = await createNode(
    { node_id: 'a', cluster_id: 'c', backup: { directory, retain: 1 }, ...parts },
    {
      env: {},
      logTo: { write },
      stateMachine: { apply() {}, snapshot: () => Readable.from([new Uint8Array(1)]), restore() {} },
    },
  );
  onTestFinished(() => node.stop().then(() => rmSync(directory, { recursive: true })));
  await node.start();
  await expect.poll(() => readdirSync(directory), { timeout: 10_000 }).not.toContain(old);
  expect(readdirSync(directory)).toEqual([expect.stringMatching(/^c@a@\d+\.backup$/), 'other.backup']);
}, 20_000);
