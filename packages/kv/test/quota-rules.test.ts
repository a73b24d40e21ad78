/** Members that differ in these rules by one byte would diverge, so each limit is tested exactly. */
import { describe, expect, it } from 'vitest';
import { Refusal } from '../src/engine/refusal.ts';
import { Account, growthOf, MapQuota } from '../src/quota.ts';

const KiB = 1024;
const MiB = 1024 * 1024;

/** The quota during a command that has found the sizes `before`, and has added `growth` to them. */
function during(quotaBytes, before, growth = {}, version = undefined) {
  const account = Object.assign(new Account(), before);
  const store = { version, leases: { granted: 0 } };
  const quota = new MapQuota({ account, settings: { quotaBytes }, store });
  quota.begin();
  const { leases = 0, ...parts } = growth;
  store.leases.granted = leases;
  for (const [part, bytes] of Object.entries(parts)) account[part] += bytes;
  return quota;
}

function admits(quota) {
  try {
    quota.admit();
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

function expectLimit(limit, fits) {
  expect(fits(limit)).toBe(true);
  expect(fits(limit + 1)).toBe(false);
}

/** 600 bytes that cannot be evicted, and 50 that can. */
const mixed = { data: 100, locks: 200, recipes: 300, results: 50 };

it.each([
  ['a new key', 'k', undefined, { bytes: 10, lease: '' }, 180],
  ['a new key that is not ASCII', 'é', undefined, { bytes: 10, lease: '' }, 222],
  ['a longer value', 'k', { bytes: 10, lease: '' }, { bytes: 15, lease: '' }, 5],
  ['attaching a lease', 'k', { bytes: 10, lease: '' }, { bytes: 10, lease: '1' }, 250],
  ['a deletion', 'k', { bytes: 10, lease: '1' }, undefined, -430],
])('%s changes the size of the map', (_, key, previous, record, bytes) => {
  expect(growthOf(key, previous, record)).toBe(bytes);
});

it('the size of the map includes leases and results', () => {
  expect(during(1_000, mixed, { leases: 2 }).bytes).toBe(1_150);
});

it('stored job results do not reduce the quota that is available for data', () => {
  expectLimit(400, (data) => admits(during(1_000, mixed, { data })));
  expectLimit(400, (bytes) => during(1_000, mixed).hasRoomForData(bytes));
});

it('above the quota, a command may add as much as it frees', () => {
  expectLimit(30, (data) => admits(during(1, mixed, { data, locks: -30 })));
});

describe.each([
  { quota: MiB, locks: MiB, recipes: 512 * KiB, jobs: 256 * KiB, results: 2 * MiB },
  { quota: 64 * MiB, locks: 4 * MiB, recipes: 2 * MiB, jobs: 2 * MiB, results: 8 * MiB },
])('with a quota of $quota bytes', ({ quota, ...limits }) => {
  describe.each([
    ['locks', 'recipes'],
    ['recipes', 'locks'],
  ])('the reserve for %s', (part, other) => {
    it.each([
      ['is full', { data: quota }],
      ['is full of them', { [part]: quota }],
      ['is far above its quota', { data: 9 * quota }],
      ['has used up the other reserve', { data: quota, [other]: 9 * quota }],
    ])('is available in a map that %s', (_, before) => {
      expectLimit(limits[part], (bytes) => admits(during(quota, before, { [part]: bytes })));
    });
  });

  it('an idle worker can register in a full map only if its record fits into the unused space reserved for recipes', () => {
    const full = during(quota, { data: quota, recipes: 100 });
    expectLimit(limits.recipes - 100, (bytes) => full.hasRoomForWaiter(bytes));
  });

  it.each([[[1]], [[0.5]], [[1, 0.5]]])(
    'a command that is allowed the fractions %j of the space reserved for jobs may use the largest fraction, not their sum',
    (shares) => {
      expectLimit(shares[0] * limits.jobs, (data) => {
        const full = during(quota, { data: quota }, { data });
        for (const share of shares) full.openJobReserve(share);
        return admits(full);
      });
    },
  );

  it('results are evicted beyond their budget', () => {
    expectLimit(limits.results, (results) => !during(quota, { results }).needsEviction);
  });

  it('a single job result may take at most half of the space allowed for all results', () => {
    expectLimit(limits.results / 2, (bytes) => during(quota, {}).hasRoomForResult('', bytes));
  });
});

describe('results', () => {
  it('are evicted when the map grows beyond its quota', () => {
    expectLimit(350, (data) => !during(1_000, mixed, { data }).needsEviction);
  });

  it('are not due for eviction in a map that is above its quota but stores no job results', () => {
    expect(during(1, {}, { locks: 100 }).needsEviction).toBe(false);
  });

  it('stay in a full map that does not grow', () => {
    expectLimit(0, (locks) => !during(1, mixed, { locks }).needsEviction);
  });

  it('are stored if they fit into the quota', () => {
    expectLimit(400, (bytes) => during(1_000, mixed).hasRoomForResult('', bytes));
  });

  it('are stored in a full map if they are no larger than the space that finishing their job frees', () => {
    expectLimit(70, (bytes) => during(1, mixed, { data: -70 }).hasRoomForResult('', bytes));
  });
});

describe("a job's error text", () => {
  it('is not truncated as long as storing it keeps the map within three quarters of its quota', () => {
    const quota = during(4_000, mixed);
    expectLimit(200, (length) => quota.keptOf('error', 'x'.repeat(length), 10, 2).length === length);
  });

  it.each([
    ['abcdefghijkl', 'abcdefghij'],
    ['€€€€', '€€€'],
    ['\0\0', '\0'],
    ['💀💀💀', '💀💀'],
    ['a\ud83d', 'a'],
    ['\ud83da', '\ud83da'],
  ])('%j is truncated in a full map to the bytes reserved for it, without splitting a character', (text, kept) => {
    expect(during(1, mixed).keptOf('error', text, 10)).toBe(kept);
  });
});

/** The quota of a map that has these sizes at an application version. */
function atVersion(version, quotaBytes, sizes) {
  const account = Object.assign(new Account(), sizes);
  return new MapQuota({ account, settings: { quotaBytes }, store: { version, leases: { granted: 0 } } });
}

it('from version 5, the number of claims is limited while the map is above its quota', () => {
  expect(atVersion(5, 1_000, { data: 1_001, activeJobs: 8_000 }).claimsLeft).toBe(388);
  expect(atVersion(5, 1_000, { data: 1_000 }).claimsLeft).toBe(Number.POSITIVE_INFINITY);
  expect(atVersion(4, 1_000, { data: 1_001 }).claimsLeft).toBe(Number.POSITIVE_INFINITY);
});

it('from version 6, an error text is cut if long errors would exceed an eighth of the quota', () => {
  const quota = atVersion(6, 64 * MiB, { longErrors: 8 * MiB - 600 });
  expectLimit(100, (length) => quota.keptOf('error', 'x'.repeat(length), 10).length === length);
});

it('in a map far above its quota, the bytes by which recipes exceed their reserved space reduce the space reserved for jobs', () => {
  expectLimit(256 * KiB - 100, (data) => {
    const full = during(MiB, { data: 9 * MiB }, { data, recipes: 512 * KiB + 100 }, 6);
    full.openJobReserve(1);
    return admits(full);
  });
});
