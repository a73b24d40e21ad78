import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { DiscoveredNode, DiscoveryChange } from '@raft/core';
import { mustSettle } from '../kit/waiting.js';

/** Reads a watch, and names the rule if an expected change does not come. */
export class TestWatch {
  /** The changes that were read, such as `added a`. */
  readonly seen: string[] = [];
  private readonly latest = new Map<string, DiscoveryChange>();

  constructor(
    private readonly changes: AsyncIterable<DiscoveryChange>,
    private readonly patienceMs: number,
  ) {}

  /** Waits for a change of the node, and returns its fields. */
  next(type: DiscoveryChange['type'], id: string): Promise<DiscoveredNode> {
    const find = async (): Promise<DiscoveredNode> => {
      const change = await this.readUntil((one) => {
        if (one.node.id !== id) return false;
        // A registry may report a further `updated`, such as for a change of health.
        assert.ok([type, 'updated'].includes(one.type), `the watch reported ${id} as ${one.type}, and not as ${type}`);
        return one.type === type;
      });
      assert.ok(change !== undefined, `the watch ended before ${id} was ${type}`);
      return change.node;
    };
    return this.expect(find(), `a watch must report ${id} as ${type}`);
  }

  ends(when: string): Promise<unknown> {
    return this.expect(
      this.readUntil(() => false),
      `a watch must end ${when}`,
    );
  }

  /** The first change that matches; undefined if the watch ends. */
  async readUntil(matches: (change: DiscoveryChange) => boolean): Promise<DiscoveryChange | undefined> {
    const iterator = this.changes[Symbol.asyncIterator]();
    for (;;) {
      const { value, done } = await iterator.next();
      if (done === true) return undefined;
      this.seen.push(`${value.type} ${value.node.id}`);
      // A watch that both lists and subscribes may report a change twice, which does no harm.
      if (isDeepStrictEqual(this.latest.get(value.node.id), value)) continue;
      this.latest.set(value.node.id, value);
      if (matches(value)) return value;
    }
  }

  private expect<T>(work: Promise<T>, rule: string): Promise<T> {
    const result = mustSettle(this.patienceMs, work, rule);
    // A case awaits the result only after it has caused the change.
    result.catch(() => {});
    return result;
  }
}
