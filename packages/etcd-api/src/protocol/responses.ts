import { bytesOfText, type EtcdEvent, type EtcdOutcome, type EtcdPair } from '@raft/kv/etcd';

export const keyBytes = (key: string): Buffer => Buffer.from(key, 'latin1');

function keyValueOf({ key, text, created, modified, writes, lease }: EtcdPair): object {
  return {
    key: keyBytes(key),
    create_revision: created,
    mod_revision: modified,
    version: writes,
    value: bytesOfText(text),
    lease: lease === '' ? undefined : lease,
  };
}

const responseFields = {
  range: 'response_range',
  put: 'response_put',
  delete: 'response_delete_range',
  txn: 'response_txn',
} as const;

export function responseOf(outcome: EtcdOutcome, header: object): object {
  if (outcome.op === 'txn') {
    // etcd gives an inner response only its revision, and a nested transaction not even that.
    const responses = outcome.outcomes.map((inner) => ({
      [responseFields[inner.op]]: responseOf(inner, inner.op === 'txn' ? {} : { revision: inner.revision }),
    }));
    return { header, succeeded: outcome.succeeded, responses };
  }
  const pairs = outcome.pairs.map(keyValueOf);
  if (outcome.op === 'range') return { header, kvs: pairs, more: outcome.more, count: outcome.count };
  return outcome.op === 'put' ? { header, prev_kv: pairs[0] } : { header, deleted: outcome.count, prev_kvs: pairs };
}

export function eventOf({ key, revision, pair, previous }: EtcdEvent, withPrevious: boolean): object {
  return {
    type: pair === null ? 1 : 0,
    kv: pair === null ? { key: keyBytes(key), mod_revision: revision } : keyValueOf(pair),
    prev_kv: withPrevious && previous !== null ? keyValueOf(previous) : undefined,
  };
}
