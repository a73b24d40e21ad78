import type { CallOptions } from '@raft/core';
import type { KvRateCall, KvRateResult } from '../recipes/rate/command.js';
import { applyOnce, type KvNode } from './node.js';

/**
 * What `rateLimit` of `@raft/coordination` needs of a client beyond its public methods.
 * @internal
 */
export class RateAccess {
  readonly #node: KvNode;

  constructor(node: KvNode) {
    this.#node = node;
  }

  async count(call: KvRateCall, options: CallOptions): Promise<KvRateResult> {
    return (await applyOnce(this.#node, { type: 'rate', ...call }, options)).value;
  }
}
