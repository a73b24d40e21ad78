import type { Store } from '../store/store.js';
import type { KvCommand, KvExpectation, KvResult } from '../types.js';
import { entryOf, hasValue } from '../values.js';

/** The commands of application version 1. Their effects and results must never change: old logs replay through them. */
export function applySingleKey(store: Store, command: KvCommand, index: number): KvResult {
  const { key } = command;
  if (command.type !== 'set' && !holds(store, key, command.expect)) {
    return { ok: false, current: entryOf(key, store.tree.get(key)) };
  }
  const isDelete = command.type === 'delete';
  const previous = isDelete ? store.delete(key, index) : store.put(key, JSON.stringify(command.value), index);
  store.commit();
  return { ok: true, version: isDelete ? 0 : index, existed: previous !== undefined };
}

function holds({ tree }: Store, key: string, expect: KvExpectation | undefined): boolean {
  if (expect === undefined) return true;
  const record = tree.get(key);
  return 'version' in expect ? expect.version === (record?.version ?? 0) : hasValue(record, { value: expect.value });
}
