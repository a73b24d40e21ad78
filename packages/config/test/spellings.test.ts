import { describeConfig, loadConfig } from '@raft/config';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { changedKeys } from '../src/node/changes.js';
import { cleanOf, one, settings } from './spellings-setup.js';
import { fileWith } from './support/files.js';

it('a list of peers gives one result, however it is written', async () => {
  const host = one('10.0.1.10', 'node.example', 'fd00::1');
  const property = fc.asyncProperty(
    fc.tuple(host, host, host),
    fc.nat(4),
    fc.boolean(),
    async (hosts, form, isVariable) => {
      const peers = hosts.map((address, i) => ({ id: `0${i}`, address, port: 7_000 + i }));
      const items = peers.map(({ id, address, port }) => {
        const both = `${address.includes(':') ? `[${address}]` : address}:${port}`;
        return [
          `${id}=${both}`,
          `"${id}@${both}"`,
          `{ id: ${id}, address: "${both}" }`,
          `{ id: ${id}, address: "${address}", port: "${port}" }`,
          JSON.stringify({ id, address, port }),
        ][form];
      });
      const list = form === 0 ? items.join(', ') : `[${items.join(', ')}]`;
      const file = fileWith(`node_id: 00\n${isVariable ? '' : `peers: ${list}`}`);
      const { config } = await loadConfig(file, { env: isVariable ? { RAFT_PEERS: `${list}\r\n` } : {} });
      expect(config.peers).toEqual(peers);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: rounds(50) });
});

it('a shown configuration is read back unchanged, except for its secrets', async () => {
  const property = fc.asyncProperty(settings, async (all) => {
    const config = await cleanOf(all);
    const again = await loadConfig(fileWith(JSON.stringify(describeConfig(config))), { env: {} });
    expect(changedKeys(config, again.config)).toEqual(['security.cluster_secret']);
  });
  await fc.assert(property, { seed: 1, numRuns: rounds(20) });
});
