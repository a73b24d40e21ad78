import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { RaftNode } from '@raft/core';
import { decryptBackup } from '@raft/security';
import { expect, it, onTestFinished } from 'vitest';
import { createNode } from '../src/index.js';
import { forOperators } from '../src/node/quotations.js';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

it('advice names commands and configuration keys', () => {
  expect(forOperators("run replaceNode('n2') or recoverCluster(); see stabilizationTimeMs, not 'clusterId'")).toBe(
    "run `raft member replace n2 n2 HOST:PORT` or `raft recover -c FILE`; see autopilot.stabilization_time, not 'clusterId'",
  );
});

it.each([
  ['10.0.1.2', '10.0.1.2:7000'],
  ['fd00::2', '[fd00::2]:7000'],
  ['myHost', 'myHost:7000'],
])('advice keeps the address %s in its command', (address, place) => {
  expect(forOperators(`run updateNode('n2', '${address}', 7000).`)).toBe(`run \`raft member update n2 ${place}\`.`);
});

it('every alert links to its own section of the runbook', () => {
  const anchorsOf = (page: string) =>
    read(`docs/guides/${page}`)
      .match(/(?<=^###? ).*/gm)!
      .filter((title) => title !== 'Troubleshooting')
      .map((title) => title.toLowerCase().replaceAll(' ', '-'));
  for (const alert of read('examples/prometheus/alerts.yml').split('- alert:').slice(1)) {
    const [, page = 'operations.md', anchor] = /docs\/guides\/(\w+\.md)#([a-z-]+)/.exec(alert) ?? [];
    expect(anchorsOf(page)).toContain(anchor);
  }
});

const key = 'ab'.repeat(32);

/** A started node that writes backups to `directory`, and whose log cannot be written. */
async function backingUp(directory: string, backup: object, security = {}) {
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
    { node_id: 'a', cluster_id: 'c', backup: { directory, history_size: 0, ...backup }, security, ...parts },
    {
      env: {},
      logTo: { write },
      stateMachine: { apply() {}, snapshot: () => Readable.from([Buffer.from('the state')]), restore() {} },
    },
  );
  onTestFinished(() => node.stop().then(() => rmSync(directory, { recursive: true, force: true })));
  await node.start();
  return node;
}

const newDirectory = () => mkdtempSync(join(tmpdir(), 'raft-backups-'));

it('a scheduled backup replaces only its own old files, also when the log cannot be written', async () => {
  const directory = newDirectory();
  const old = 'c@a@1000000000000.backup';
  for (const name of [old, 'other.backup']) writeFileSync(join(directory, name), '');
  await backingUp(directory, { retain: 1 });
  await expect.poll(() => readdirSync(directory), { timeout: 10_000 }).not.toContain(old);
  expect(readdirSync(directory)).toEqual([expect.stringMatching(/^c@a@\d+\.backup$/), 'other.backup']);
});

it('scheduled backups are encrypted with their own key', async () => {
  const security = { enable_encryption: true, encryption_key: 'cd'.repeat(32) };
  const directory = newDirectory();
  await backingUp(directory, { encryption_key: key }, security);
  await expect.poll(() => readdirSync(directory), { timeout: 10_000 }).toEqual([expect.stringMatching(/backup$/)]);
  const sealed = readFileSync(join(directory, readdirSync(directory)[0]));
  expect(sealed.includes('the state')).toBe(false);
  expect(await RaftNode.verifyBackup(decryptBackup(Readable.from([sealed]), [key]))).toMatchObject({ nodeId: 'a' });
});

it.each([
  ['plain', {}],
  ['encrypted', { encryption_key: key }],
])(
  'a member that has lost its data keeps the %s backups of its former cluster, and says so',
  async (_, options) => {
    const directory = newDirectory();
    const backups = () => readdirSync(directory).filter((name) => name.endsWith('.backup'));
    const lost = await backingUp(directory, options);
    await expect.poll(backups).toHaveLength(1);
    await lost.stop();
    const [precious] = backups();
    const unreadable = 'c@a@1000000000000.backup';
    writeFileSync(join(directory, unreadable), 'RAFTBAK9');

    const empty = await backingUp(directory, { ...options, interval: '1s', retain: 1 });
    await expect.poll(backups).toHaveLength(3);
    const own = backups().at(-1);
    await expect.poll(backups).not.toContain(own);
    expect(backups().slice(0, 2)).toEqual([unreadable, precious]);
    const check = (await empty.healthCheck()).checks.find(({ name }) => name === 'backup');
    expect(check).toMatchObject({ level: 'degraded', message: expect.stringContaining(precious) });
  },
  60_000,
);
