import type { CallOptions } from '@raft/core';
import type { KvTextQuery, TxnCommand, TxnOutcome, WireEntry } from '../protocol.js';
import type { KvRange } from '../types.js';
import { applyOnce, type KvNode, query } from './node.js';

/**
 * Values exactly as they are stored, for the CLI. Parsing JSON and writing it again would change its spacing and its numbers.
 * @internal
 */
export class TextAccess {
  readonly #node: KvNode;

  constructor(node: KvNode) {
    this.#node = node;
  }

  async get(key: string, revision: number | undefined, options: CallOptions): Promise<WireEntry | null> {
    const asked = { type: 'get', key, values: 'text', ...(revision !== undefined && { revision }) } as const;
    return (await query<WireEntry | null>(this.#node, asked, options)).value;
  }

  async *scan(
    range: Omit<KvRange, 'type'> & Required<Pick<KvTextQuery, 'values'>>,
    options: CallOptions,
  ): AsyncGenerator<readonly WireEntry[], void> {
    for (let asked = { ...range, type: 'range' } as const; ; ) {
      const page = (await query<{ entries: WireEntry[]; next: string | null }>(this.#node, asked, options)).value;
      yield page.entries;
      if (page.next === null) return;
      asked = { ...asked, after: page.next };
    }
  }

  async txn(txn: Omit<TxnCommand, 'type'>, options: CallOptions): Promise<TxnOutcome & { readonly index: number }> {
    const { value, index } = await applyOnce(this.#node, { ...txn, type: 'txn' }, options);
    return { ...value, index };
  }
}
