import { describe, expect, it } from 'vitest';
import { DigestCluster } from '../support/digest-cluster.js';

/** `'150 all:150 0'` makes the members a, b and c with these times of a digest, of which b skips no hash. */
function clusterOf(members: string): DigestCluster {
  const specOf = (text) => ({ hashesAll: text.startsWith('all:'), digestMs: Number(text.replace('all:', '')) });
  return new DigestCluster(Object.fromEntries(members.split(' ').map((text, i) => ['abcde'[i], specOf(text)])));
}

/** The share of its time that each member spends on digests during `work`. */
function sharesOf(cluster: DigestCluster, work: () => void): number[] {
  const members = Object.values(cluster.members);
  for (const member of members) member.spentMs = 0;
  const start = cluster.time;
  work();
  return members.map(({ spentMs }) => spentMs / (cluster.time - start));
}

describe('the digests for comparisons take at most a twentieth of the time', () => {
  it.each([1, 12, 150, 1_500])('under load, at %d ms each', (ms) => {
    const cluster = clusterOf(`${ms} ${ms} ${ms}`);
    cluster.run(10_000, 8_000);
    expect(Math.max(...sharesOf(cluster, () => cluster.run(131_072, 8_000)))).toBeLessThanOrEqual(0.05);
  });

  it('on a leader whose followers make every hash', () => {
    const cluster = clusterOf('150 0 0');
    cluster.run(10_000, 200);
    expect(sharesOf(cluster, () => cluster.run(60_000, 200))[0]).toBeLessThanOrEqual(0.05);
  });

  it('with a pause after each write', () => {
    const cluster = clusterOf('150 150 150');
    const trickle = () => {
      for (let i = 0; i < 50; i++) {
        cluster.write(1);
        cluster.run(1_300);
      }
    };
    trickle();
    expect(Math.max(...sharesOf(cluster, trickle))).toBeLessThanOrEqual(0.05);
  });

  it('after a member that differs has stopped', () => {
    const cluster = clusterOf('150 150 150');
    cluster.members.c.error = 1;
    cluster.run(10_000, 2_000);
    expect(cluster.stopped).toEqual(['c']);
    expect(Math.max(...sharesOf(cluster, () => cluster.run(60_000, 2_000)))).toBeLessThanOrEqual(0.05);
  });
});

it('a member that replays the log of an hour takes only a few digests', () => {
  const cluster = clusterOf('150');
  for (let i = 0; i < 12_800; i++) cluster.log.push(i * 300);
  cluster.run(1_000);
  expect(cluster.members.a.applied.current).toBe(12_800);
  expect(cluster.members.a.spentMs).toBeLessThanOrEqual(3 * 150);
});

it('one digest that is held up for a minute does not suspend the comparisons', () => {
  const cluster = clusterOf('1 1 1');
  cluster.run(1_000, 1_000);
  cluster.members.b.digestMs = 60_000;
  cluster.run(130, 1_000);
  Object.assign(cluster.members.b, { digestMs: 1, error: 1 });
  cluster.run(63_000, 1_000);
  expect(cluster.stopped).toEqual(['b']);
});

describe.each(['150 150 150', '150 0 0', '0 0 150', '0 150 150', '150 12 1', '1 12 150', '12 150 40', '0 3 12 40 150'])(
  'members whose digests take %s ms',
  (members) => {
    const ids = [...'abcde'.slice(0, members.split(' ').length)];
    const rates = [60, 800, 4_700];

    it('raise no alarm while their states are equal', () => {
      const cluster = clusterOf(members);
      for (const rate of rates) {
        cluster.run(10_000, rate);
        cluster.run(6_000);
        // An idle state at a regular index is compared together with the log.
        cluster.write(256 - (cluster.log.length % 128));
        cluster.run(6_000);
      }
      for (const { isStopped, logged, differing } of Object.values(cluster.members)) {
        expect([isStopped, logged, differing.members]).toEqual([false, [], []]);
      }
    });

    it.each(ids)('stop %s under load if it differs', (id) => {
      for (const rate of rates) {
        for (const warmMs of [10_000, 11_300, 12_700]) {
          const cluster = clusterOf(members);
          cluster.run(warmMs, rate);
          cluster.members[id].error = 1;
          cluster.run(10_000, rate);
          expect(cluster.stopped, `${rate} entries a second, after ${warmMs} ms`).toEqual([id]);
        }
      }
    });

    it.each(ids)('stop %s when idle if it differs', (id) => {
      for (const offset of [0, 1]) {
        const cluster = clusterOf(members);
        cluster.run(10_000, 800);
        cluster.run(1_500);
        cluster.members[id].error = 1;
        cluster.write(128 + offset - (cluster.log.length % 128));
        cluster.run(6_000);
        expect(cluster.stopped).toEqual([id]);
      }
    });
  },
);

it('a leader that is always behind its followers still finds a difference', () => {
  const cluster = clusterOf('all:150 150 150');
  cluster.run(10_000, 800);
  cluster.write(1_500);
  cluster.members.b.error = 1;
  cluster.run(10_000, 850);
  expect(cluster.members.a.applied.current).toBeLessThan(cluster.log.length - 500);
  expect(cluster.stopped).toEqual(['b']);
});

it('two members that differ are reported without a break', () => {
  const cluster = clusterOf('150 12');
  cluster.members.b.error = 1;
  cluster.run(6_000, 800);
  for (let i = 0; i < 200; i++) {
    cluster.run(100, 800);
    expect([cluster.stopped, cluster.members.a.differing.members]).toEqual([[], ['b']]);
  }
});
