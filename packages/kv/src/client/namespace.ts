import type { ApplyOptions, ApplyResult, ReadOptions, ReadResult, WatchBatch, WatchOptions } from '@raft/base';
import type { Holdings } from '@raft/base/internal';
import type { Fields } from '../checks/fields.js';
import { isOfQueue, type MapCommand, type MapQuery, type TxnCommand, type TxnOutcome } from '../protocol.js';
import type { KvCommand, KvEvent, KvPage } from '../types.js';
import { isCompleteGuard } from './lock-guard.js';
import { applyOnce, checked, inOrder, type KvNode } from './node.js';
import { closing } from './watch.js';

/**
 * Wraps a node so that all keys get a prefix. Commands share the session of `node`, which keeps them in order with
 * those of other clients.
 */
export function namespaced(node: KvNode, namespace: string, holdings: Holdings): KvNode {
  const keys = new Keys(namespace);
  const apply = async (command: MapCommand, options?: ApplyOptions): Promise<ApplyResult<unknown>> => {
    const outer = keys.command(command);
    const result = await (isOfOneKey(outer)
      ? node.apply(checked(outer), inOrder(node, options))
      : applyOnce(node, outer, options));
    return { ...result, value: keys.result(command, result.value) };
  };
  const read = async (query: MapQuery, options?: ReadOptions): Promise<ReadResult<unknown>> => {
    const result = await node.read(keys.query(query) as never, options);
    return { ...result, value: keys.answer(query.type, result.value) };
  };
  const applyMany: KvNode['applyMany'] = async (commands, options) => {
    const outer = commands.map((command) => checked(keys.command(command) as KvCommand));
    return node.applyMany(outer, inOrder(node, options));
  };
  const watch = (selector: Fields, options?: WatchOptions): AsyncGenerator<WatchBatch<KvEvent>, void> => {
    const batches = node.watch!<KvEvent>(keys.selector(selector), options);
    async function* inner(): AsyncGenerator<WatchBatch<KvEvent>, void> {
      for await (const { events, index } of batches) yield { events: events.map((one) => keys.entry(one)), index };
    }
    return closing(inner(), () => batches.return(undefined));
  };
  const { renewer } = node;
  const inNamespace = { prefix: namespace, of: node };
  // The cast is needed because these methods handle all of the map's requests, and `KvNode` declares only the public
  // ones.
  return { apply, applyMany, read, holdings, renewer, inNamespace, ...(node.watch && { watch }) } as KvNode;
}

function isOfOneKey(command: MapCommand): command is KvCommand {
  return command.type === 'set' || command.type === 'cas' || command.type === 'delete';
}

/** Puts the prefix before the keys of requests, and takes it off those of results. */
class Keys {
  readonly #namespace: string;

  constructor(namespace: string) {
    this.#namespace = namespace;
  }

  command(command: MapCommand): MapCommand {
    if (isOfOneKey(command)) return this.selector(command);
    const namespace = this.#namespace;
    if (command.type === 'rate') {
      return { ...command, prefix: namespace + command.prefix, shared: namespace + command.shared };
    }
    if (command.type !== 'txn') return command;
    const lists = (['if', 'then', 'else'] as const).map((name) => [name, command[name]?.map((one) => this.#item(one))]);
    return { ...command, ...Object.fromEntries(lists.filter(([, list]) => list !== undefined)) };
  }

  query(query: MapQuery): MapQuery {
    if (query.type === 'queue') return { ...query, namespace: this.#namespace };
    return query.type === 'get' || query.type === 'range' || query.type === 'count' ? this.selector(query) : query;
  }

  /** Prefixes the keys and bounds of a request. Invalid fields are left unchanged, so that they are still rejected. */
  selector<T extends object>(given: T): T {
    const outer: Record<string, unknown> = { ...(given as Fields) };
    if (outer.key === undefined && outer.prefix === undefined) outer.prefix = '';
    for (const name of ['key', 'prefix', 'start', 'end', 'after']) {
      const text = outer[name];
      if (typeof text === 'string' && (text !== '' || name !== 'key')) outer[name] = this.#namespace + text;
    }
    return outer as T;
  }

  result(command: MapCommand, result: unknown): unknown {
    if (command.type === 'txn') return this.#outcome(command, result as TxnOutcome);
    const { current } = result as Fields;
    return current === undefined ? result : { ...(result as Fields), current: this.entry(current) };
  }

  answer(type: string, answer: unknown): unknown {
    if (type !== 'range') return this.entry(answer);
    const page = answer as KvPage;
    const entries = page.entries.map((one) => this.entry(one));
    return { ...page, entries, next: page.next?.slice(this.#namespace.length) ?? null };
  }

  /** Removes the prefix from the `key` of an entry, event or result, if it has one. */
  entry<T>(entry: T): T {
    const key = (entry as Fields | null)?.key;
    return typeof key === 'string' ? { ...entry, key: key.slice(this.#namespace.length) } : entry;
  }

  #item(item: object): object {
    const { type, lease, namespace = this.#namespace } = item as Fields;
    // A step from `pushStep` keeps its queue's namespace, so it works in a transaction of any client.
    if (isOfQueue(item)) return { ...(item as Fields), namespace };
    if (isCompleteGuard(item)) return item;
    return type === 'timeToLive' && lease !== undefined ? item : this.selector(item);
  }

  #outcome(txn: TxnCommand, outcome: TxnOutcome): TxnOutcome {
    const steps = (outcome.ok ? txn.then : txn.else) ?? [];
    return { ...outcome, results: outcome.results.map((result, i) => this.answer(steps[i]!.type, result)) };
  }
}
