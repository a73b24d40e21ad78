import { bytes } from './cluster.ts';

/** At most 12, up to which etcd's sort is stable. UTF-16 orders the ones after `a/` differently. */
const keys = [
  '\0',
  'a',
  'a/1',
  'a/\x80',
  'a/\xc3\xa9',
  'a/\xef\xbf\xbd',
  'a/\xf0\x9f\x98\x80',
  'a/\xff',
  'a0',
  'b',
  '\xed\xa0\x80',
].map(bytes);
const bounds = [...keys, ...['a/', 'a/\xc3', 'a/\xf0', 'c', '\xff'].map(bytes)];
const values = ['', '1', ' 1', '"x"', '{"a": 1}', '#', '#AA==', 'text', '\xff\0', '1e999'].map(bytes);
const leases = ['7', '9223372036854775807', '-5'];

/** Seeded random requests. `revision` and `compacted` follow the server's answers. */
export class Requests {
  revision = 1;
  compacted = 0;

  constructor(private state: number) {}

  /** Not `seededRandom`, because the answers of etcd were recorded with these draws. */
  below(count: number): number {
    this.state = (Math.imul(this.state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.state / 2 ** 32) * count);
  }

  oneIn = (count: number): boolean => this.below(count) === 0;
  pick = <T>(items: readonly T[]): T => items[this.below(items.length)];
  nearRevision = (): number => Math.max(0, this.revision + 1 - this.below(14));
  list = <T>(max: number, make: () => T): T[] => Array.from({ length: this.below(max + 1) }, make);
  key = (): Buffer => (this.oneIn(80) ? bytes('') : this.pick(keys));

  keys(mayBeOpen = true) {
    if (this.oneIn(2)) return { key: this.key() };
    const [key, range_end] = [this.pick(bounds), this.pick(bounds)].sort(this.oneIn(8) ? () => 0 : Buffer.compare);
    const isOpen = this.oneIn(4) || range_end.equals(bytes('\0'));
    return { key, range_end: isOpen ? bytes(mayBeOpen ? '\0' : '\xff') : range_end };
  }

  range() {
    const bound = () => (this.oneIn(10) ? this.nearRevision() : 0);
    return {
      ...this.keys(),
      limit: this.oneIn(2) ? this.below(5) - 1 : 0,
      revision: this.oneIn(3) ? this.nearRevision() : 0,
      sort_order: this.oneIn(2) ? this.below(3) : 0,
      sort_target: this.oneIn(2) ? this.below(5) : 0,
      keys_only: this.oneIn(6),
      count_only: this.oneIn(10),
      min_mod_revision: bound(),
      max_mod_revision: bound(),
      min_create_revision: bound(),
      max_create_revision: bound(),
    };
  }

  put() {
    const ignore_value = this.oneIn(12);
    return {
      key: this.key(),
      value: ignore_value && !this.oneIn(5) ? bytes('') : this.pick(values),
      lease: this.oneIn(5) ? this.pick(leases) : 0,
      prev_kv: this.oneIn(2),
      ignore_value,
      ignore_lease: this.oneIn(12),
    };
  }

  compare() {
    const target = this.below(5);
    const operands = [
      { version: this.below(4) },
      { create_revision: this.oneIn(2) ? 0 : this.nearRevision() },
      { mod_revision: this.nearRevision() },
      { value: this.pick(values) },
      { lease: this.pick(['0', ...leases]) },
    ];
    return {
      ...this.keys(),
      target,
      result: this.below(4),
      ...(this.oneIn(15) ? this.pick(operands) : operands[target]),
    };
  }

  /** Without the two ways to change a key twice that etcd overlooks: see docs/reference/etcd.md. */
  txn(depth = 0) {
    const operation = () =>
      this.pick([
        () => ({ request_put: this.put() }),
        () => ({ request_put: this.put() }),
        () => ({ request_range: this.range() }),
        () => ({ request_range: this.range() }),
        () => ({ request_delete_range: { ...this.keys(false), prev_kv: this.oneIn(2) } }),
      ])();
    const branch = () => [
      ...this.list(2, operation),
      ...(depth < 2 && this.oneIn(4) ? [{ request_txn: this.txn(depth + 1) }] : []),
      ...this.list(depth === 0 ? 1 : 0, operation),
    ];
    return { compare: this.list(2, () => this.compare()), success: branch(), failure: branch() };
  }

  call(): [service: string, method: string, request: object] {
    const roll = this.below(100);
    const ID = this.pick(leases);
    if (roll < 28) return ['kv', 'put', this.put()];
    if (roll < 54) return ['kv', 'range', this.range()];
    if (roll < 58) return ['kv', 'deleteRange', { ...this.keys(), prev_kv: this.oneIn(2) }];
    if (roll < 86) return ['kv', 'txn', this.txn()];
    if (roll < 93) return ['leaseClient', 'leaseGrant', { ID, TTL: this.pick([600, 9e9, 9e9 + 1]) }];
    if (roll < 95) return ['leaseClient', 'leaseRevoke', { ID }];
    if (roll < 98) return ['leaseClient', 'leaseTimeToLive', { ID, keys: this.oneIn(2) }];
    return ['leaseClient', 'leaseLeases', {}];
  }

  /** Not from the compacted revision itself, for whose events etcd has no previous values. */
  watch() {
    const from = this.oneIn(2) ? 0 : this.nearRevision();
    return {
      ...this.keys(),
      start_revision: from === this.compacted ? 0 : from,
      prev_kv: this.oneIn(2),
      filters: this.oneIn(3) ? [this.below(2)] : [],
      watch_id: this.oneIn(4) ? this.below(6) : 0,
    };
  }
}
