import assert from 'node:assert/strict';
import { mustSettle } from '../../kit/waiting.js';
import type { TestRegistry } from '../test-registry.js';
import { type Case, ids, node } from './case.js';

/** More than a page of most registries. */
const defaultNodes = 128;

/** Registers many nodes, and returns their ids. The contract demands neither speed nor a number of clients. */
async function fill(registry: TestRegistry): Promise<string[]> {
  const { nodes } = registry.options;
  const end = nodes === undefined ? performance.now() + 45_000 : Number.POSITIVE_INFINITY;
  const added: (() => unknown)[] = [];
  try {
    while (added.length < (nodes ?? defaultNodes) && performance.now() < end) {
      const listing = registry.list(node(`n${added.length}`, 7_001 + added.length));
      added.push(await mustSettle(registry.patienceMs, listing, 'the registry must take another node'));
    }
  } catch (error) {
    if (nodes !== undefined || added.length < 4) throw error;
    // Leaves connections for the reader, and for a node that still waits for one.
    for (const remove of added.splice(-3)) await remove();
  }
  if (nodes === undefined && added.length < defaultNodes) {
    process.emitWarning(
      `the registry took only ${added.length} nodes, so longer lists are not covered: set the option nodes`,
    );
  }
  return added.map((_, n) => `n${n}`);
}

export const pageCases: readonly Case[] = [
  {
    name: 'lists and watches all nodes, however many pages they fill',
    async run(start, registry) {
      const expected = await fill(registry);
      const reader = await start();
      const found = ids(await reader.getNodes());
      const count = `getNodes gave ${found.length} of ${expected.length} nodes`;
      assert.ok(
        expected.every((id) => found.includes(id)),
        `${count}: with a partial list, new nodes can form a second cluster`,
      );
      assert.ok(new Set(found).size === found.length, `${count}: each id must appear once`);
      const missing = new Set(expected);
      const rule = 'a watch must begin with every registered node';
      const all = registry.watch(reader).readUntil((change) => missing.delete(change.node.id) && missing.size === 0);
      assert.ok(await mustSettle(registry.patienceMs, all, rule), rule);
    },
  },
];
