import { createHash } from 'node:crypto';
import { Etcd3 } from 'etcd3';
import { expect, vi } from 'vitest';
import { bytes, rawWatch } from './cluster.ts';
import { Requests } from './requests.ts';

const roundsPerSeed = 4;
const callsPerRound = 100;
export const recordedSeeds = 2;

/** Without what names the server or depends on time, and with the lists that etcd does not order sorted. */
function comparable(answer: unknown): unknown {
  return JSON.parse(JSON.stringify(answer), (name, value) => {
    if (['cluster_id', 'member_id', 'raft_term'].includes(name)) return value !== '0';
    if (value?.type === 'Buffer') return Buffer.from(value.data).toString('latin1');
    if (value?.grantedTTL > 0) return { ...value, TTL: value.TTL <= Number(value.grantedTTL) && value.TTL > 0 };
    return ['keys', 'leases'].includes(name) && Array.isArray(value)
      ? value.map((item) => JSON.stringify(item)).sort()
      : value;
  });
}

/** Per watch, its events and notices in order. How events are grouped into responses is up to the server. */
function byWatch(responses) {
  const watches = {};
  for (const { watch_id, events, ...notice } of responses) {
    watches[watch_id] ??= [];
    if (notice.created || notice.canceled || notice.error) watches[watch_id].push(notice);
    else watches[watch_id].push(...events);
  }
  return comparable(watches);
}

/** A watch stream whose requests are awaited until they are answered. */
async function watchesOf(url: string) {
  const { stream, responses, close } = await rawWatch(url);
  const tell = async (request: object, isAnswer: (response) => boolean) => {
    const before = responses.length;
    const isAnswered = () => responses.slice(before).some(isAnswer);
    stream.write(request);
    let polls = 0;
    const poll = () => {
      // etcd drops a progress request while a watcher is behind.
      if ('progress_request' in request && ++polls % 20 === 0) stream.write(request);
      expect(isAnswered(), JSON.stringify(comparable(request))).toBe(true);
    };
    await vi.waitFor(poll, { timeout: 20_000, interval: 2 });
  };
  const cancel = (watch_id) => tell({ cancel_request: { watch_id } }, (one) => one.canceled);
  return {
    cancel,
    seen: () => byWatch(responses),
    async open(create_request, compacted = 0) {
      const isCompacted = create_request.start_revision > 0 && create_request.start_revision < compacted;
      await tell({ create_request }, (one) => (isCompacted ? one.canceled : one.created));
      // Until it is cancelled, etcd counts a compacted watcher as behind.
      const { watch_id, compact_revision } = responses.findLast((one) => one.created || one.canceled);
      if (compact_revision !== '0') await cancel(watch_id);
    },
    reach: (revision: number) =>
      tell(
        { progress_request: {} },
        (one) => !one.created && one.watch_id === '-1' && Number(one.header.revision) === revision,
      ),
    [Symbol.dispose]: close,
  };
}

/**
 * Sends seeded random requests to a new, empty cluster, each seed to another of `urls`. Yields each request with its answer, and
 * after each round what the watches have received. Nothing is in flight while the caller has a step.
 */
export async function* conversation(urls: readonly string[], seeds: number) {
  let position = { revision: 1, compacted: 0 };
  for (let seed = 1; seed <= seeds; seed++) {
    const random = Object.assign(new Requests(seed * 7_919), position);
    const url = urls[seed % urls.length];
    const client = new Etcd3({ hosts: url });
    using _ = { [Symbol.dispose]: () => client.close() };
    const call = async (service: string, method: string, request: object) => {
      const sent = method === 'leaseLeases' ? client[service][method]() : client[service][method](request);
      const answer = await sent.catch(({ message }) => ({ error: message }));
      random.revision = Number(answer.header?.revision ?? random.revision);
      return { seed, method, request: comparable(request), answer: comparable(answer) };
    };
    yield await call('kv', 'range', { key: bytes('a') });
    using watches = await watchesOf(url);
    await watches.open({ key: bytes('\0'), range_end: bytes('\0'), watch_id: 100 });
    await watches.open({ key: bytes('z'), watch_id: 101 });
    for (let round = 0; round < roundsPerSeed; round++) {
      for (let i = 0; i < callsPerRound; i++) {
        if (i % 20 === 0) await watches.open(random.watch(), random.compacted);
        yield await call(...random.call());
      }
      yield await call('kv', 'put', { key: bytes('a'), value: bytes('end of round') });
      await watches.reach(random.revision);
      yield { seed, method: 'watch', answer: watches.seen() };
      for (const revision of [random.nearRevision() || 1, random.nearRevision() || 1]) {
        const step = await call('kv', 'compact', { revision, physical: true });
        if (step.answer.error === undefined) random.compacted = revision;
        yield step;
      }
    }
    await watches.cancel(101);
    yield { seed, method: 'watch', answer: watches.seen() };
    position = { revision: random.revision, compacted: random.compacted };
  }
}

/** A short hash of a step, which does not depend on the order of fields. */
export function hashOf(step: object): string {
  const sorted = (_, value) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort(byName)) : value;
  return createHash('sha256').update(JSON.stringify(step, sorted)).digest('hex').slice(0, 6);
}

const byName = ([a], [b]) => (a < b ? -1 : 1);
