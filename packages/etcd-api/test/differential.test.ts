import { Etcd3 } from 'etcd3';
import { describe, expect, it, vi } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { bytes, rawWatch, startCluster } from './cluster.ts';
import { Requests } from './requests.ts';

const noEtcd = await whyNoService('etcd-3.5');
/** `ETCD_SEEDS=50` runs more. */
const seeds = Number(process.env.ETCD_SEEDS ?? 2);
const roundsPerSeed = 4;
const callsPerRound = 100;
const waiting = { timeout: 20_000, interval: 20 };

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

describe.skipIf(noEtcd)('beside a real etcd', () => {
  it('random requests get the same answers and watch events', { timeout: 60_000 * seeds }, async () => {
    await using etcd = await startService('etcd-3.5', { args: () => ['--unsafe-no-fsync'] });
    await using cluster = await startCluster(3);
    const real = new Etcd3({ hosts: etcd.url });
    const seen = new Set();
    let revision = 1;
    let compacted = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const random = Object.assign(new Requests(seed * 7_919), { revision, compacted });
      // Each seed uses another member.
      const clients = [cluster.members[seed % 3].client, real];
      const both = async (service: string, method: string, request: object) => {
        const call = (client) =>
          method === 'leaseLeases' ? client[service][method]() : client[service][method](request);
        const [ours, theirs] = await Promise.all(
          clients.map((client) => call(client).catch(({ message }) => ({ error: message }))),
        );
        expect(comparable(ours), `seed ${seed}: ${method} ${JSON.stringify(comparable(request))}`).toEqual(
          comparable(theirs),
        );
        seen.add(theirs.error ?? method);
        random.revision = Number(theirs.header?.revision ?? random.revision);
        return theirs;
      };
      await both('kv', 'range', { key: bytes('a') });
      const watches = await Promise.all([cluster.members[seed % 3].url, etcd.url].map(rawWatch));
      const tell = async (request: object, isAnswer: (response) => boolean) => {
        const before = watches.map(({ responses }) => responses.length);
        const answered = () => watches.map(({ responses }, i) => responses.slice(before[i]).some(isAnswer));
        for (const { stream } of watches) stream.write(request);
        await vi.waitFor(() => {
          // etcd drops a progress request while a watcher is behind.
          if ('progress_request' in request && !answered()[1]) watches[1].stream.write(request);
          expect(answered(), JSON.stringify(comparable(request))).toEqual([true, true]);
        }, waiting);
      };
      await tell({ create_request: { key: bytes('\0'), range_end: bytes('\0'), watch_id: 100 } }, (one) => one.created);
      await tell({ create_request: { key: bytes('z'), watch_id: 101 } }, (one) => one.created);
      const open = async (create_request) => {
        const isCompacted = create_request.start_revision > 0 && create_request.start_revision < random.compacted;
        await tell({ create_request }, (one) => (isCompacted ? one.canceled : one.created));
        // Until it is cancelled, etcd counts a compacted watcher as behind.
        const { watch_id, compact_revision } = watches[1].responses.findLast((one) => one.created || one.canceled);
        if (compact_revision !== '0') await tell({ cancel_request: { watch_id } }, (one) => one.canceled);
      };
      for (let round = 0; round < roundsPerSeed; round++) {
        for (let i = 0; i < callsPerRound; i++) {
          if (i % 20 === 0) await open(random.watch());
          await both(...random.call());
        }
        await both('kv', 'put', { key: bytes('a'), value: bytes('end of round') });
        await tell(
          { progress_request: {} },
          (one) => !one.created && one.watch_id === '-1' && Number(one.header.revision) === random.revision,
        );
        expect(byWatch(watches[0].responses), `seed ${seed}`).toEqual(byWatch(watches[1].responses));
        for (const at of [random.nearRevision() || 1, random.nearRevision() || 1]) {
          if ((await both('kv', 'compact', { revision: at, physical: true })).error === undefined)
            random.compacted = at;
        }
      }
      await tell({ cancel_request: { watch_id: 101 } }, (one) => one.canceled);
      expect(byWatch(watches[0].responses), `seed ${seed}`).toEqual(byWatch(watches[1].responses));
      for (const watch of watches) watch.close();
      ({ revision, compacted } = random);
    }
    real.close();
    // Nine methods, and at least as many kinds of errors.
    expect(seen.size, [...seen].join('\n')).toBeGreaterThanOrEqual(18);
  });
});
