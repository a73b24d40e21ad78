import { RaftError } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { all, LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { after, clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { renewLease } from '../../src/client/renewal.ts';

describe('a lease that renews itself', () => {
  /** `respond` gets the number of each command, from 0 for the grant, and may delay or fail it. */
  async function renewing(respond) {
    // Renewals start at multiples of a 32nd of the TTL, and retries have no jitter at whole milliseconds.
    await after(1_000 - (clock.now() % 1_000));
    const map = new LoneMap();
    const apply = map.apply.bind(map);
    const start = clock.now();
    const sent = [];
    map.apply = async (command) => {
      await respond(sent.push(clock.now() - start) - 1);
      return apply(command);
    };
    const lease = await map.kv.grant({ ttlMs: 1_000, renew: true });
    const seen = { sent, lostAt: undefined };
    lease.signal.addEventListener('abort', () => Object.assign(seen, { lostAt: clock.now() - start }));
    await after(start + 1_990 - clock.now());
    const result = structuredClone(seen);
    lease.revoke().catch(() => {});
    return result;
  }
  const silent = () => new Promise(() => {});
  const failing = (code, options) => Promise.reject(new RaftError(code, 'no', options));

  it.each([
    ['renews four times per TTL', () => {}, [0, 250, 500, 750, 1_000, 1_250, 1_500, 1_750], undefined],
    ['gives up at 95% of the TTL after the grant was sent', (n) => (n === 0 ? after(100) : silent()), [0, 250], 950],
    ['or after the last renewal was sent', (n) => (n < 2 ? after(100) : silent()), [0, 250, 500], 1_200],
    [
      'renews first if the grant took half of the TTL',
      (n) => [() => after(500), () => {}, silent][n](),
      [0, 500, 750],
      1_450,
    ],
    ['is not revived by a late response', (n) => n > 0 && after(800), [0, 250], 950],
    ['ends at an error that will last', (n) => n > 0 && failing('RAFT_FORBIDDEN'), [0, 250], 250],
    ...[{ retryable: true }, { indeterminate: true }].map((flags) => [
      `tries again after an error with ${Object.keys(flags)}`,
      (n) => (n === 1 ? failing('RAFT_TIMEOUT', flags) : n > 2 && silent()),
      [0, 250, 300, 531.25],
      1_250,
    ]),
  ])('%s', async (_, respond, sent, lostAt) => {
    const near = (ms) => (typeof ms === 'number' ? expect.closeTo(ms) : ms);
    expect(await renewing(respond)).toEqual({ sent: sent.map(near), lostAt: near(lostAt) });
  });

  it('renews no more often if its timers fire a millisecond early, as those of Node can', async () => {
    const start = clock.now();
    const sent = [];
    const early = { now: () => clock.now() - start, setTimer: (callback, ms) => clock.setTimer(callback, ms - 1) };
    const keepAlive = async () => void sent.push(early.now());
    const renewal = renewLease({ id: '1', ttlMs: 10_000, ageMs: 0, lost() {} }, { clock: early, keepAlive });
    await after(5_000);
    renewal.stop();
    expect(sent[1] - sent[0]).toBeCloseTo(2_500, -1);
  });

  it('is revoked when it is disposed, like a lease without renewal, and sends no renewals afterwards', async () => {
    const map = new LoneMap();
    {
      await using _plain = await map.kv.grant({ ttlMs: 100 });
      await using _renewed = await map.kv.grant({ ttlMs: 100, renew: true });
    }
    const { index } = map;
    await after(200);
    expect(map.index).toEqual(index);
    expect(await all(map.kv.leases())).toEqual([]);
  });
});
