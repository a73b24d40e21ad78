/** The `raft` command backs up a running and a killed member, and restores both backups. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { joinCluster } from '@raft/node';
import { joined, node } from './processes.mjs';

const { bin } = JSON.parse(readFileSync('node_modules/@raft/cli/package.json', 'utf8'));
const raft = (/** @type {string[]} */ ...args) => node(`node_modules/@raft/cli/${bin.raft}`, ...args).succeeds();

/** @param {string} dir */
async function restoredValue(dir) {
  await raft('--dir', dir, 'restore', 'cluster.backup', '--yes');
  const { kv, stop } = await joinCluster({ dir });
  const entry = await kv.get('colour');
  await stop();
  return entry?.value;
}

const member = await joined('original');
await raft('--dir', 'original', 'kv', 'put', 'colour', 'blue');
await raft('--dir', 'original', 'backup', 'cluster.backup');
await raft('backup', 'verify', 'cluster.backup');
await raft('--dir', 'original', 'kv', 'put', 'colour', 'green');
await member.kill();
assert.equal(await restoredValue('restored\\running'), 'blue');

await raft('--dir', 'original', 'backup', 'cluster.backup');
assert.equal(await restoredValue('restored\\killed'), 'green');
