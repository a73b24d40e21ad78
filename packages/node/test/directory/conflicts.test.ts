import { loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { conflictWithRecord, conflictWithRunning, servesMore } from '../../src/directory/conflicts.ts';
import { fingerprintOf, profileOf } from '../../src/directory/profile.ts';
import { sourcesOf } from '../../src/member/sources.ts';

const secret = 'a secret that is long enough for this test';
const member = { dir: 'never-created', id: 'a', peers: 'a=127.0.0.1:1,b=127.0.0.1:2', secret };
const lone = { id: undefined, peers: undefined, secret: undefined };

/** The profile of a process whose options differ from `member` in these. */
async function profile({ hasTls = false, ...changes } = {}) {
  const settings = { ...member, ...changes };
  const { config } = await loadConfig(await sourcesOf(settings));
  return profileOf(settings, { ...config, security: { ...config.security, enable_tls: hasTls } });
}

const saying = (text) => (text === null ? null : expect.stringContaining(text));
const running = (file) => ({ stateMachine: `file:///${file}` });

describe('the directory of a stopped member', () => {
  it.each([
    [{}, lone, 'neither peers nor discovery'],
    [lone, {}, null],
    [{}, { secret: undefined }, 'has a secret'],
    [{}, { secret: `${secret}!` }, null],
    [{ secret: undefined }, { secret: undefined }, null],
    [{}, { secret: undefined, hasTls: true }, null],
    [{ hasTls: true }, {}, 'uses TLS'],
    [{}, running('bank.js'), "runs the map, but this process has the state machine 'bank'"],
    [{}, { stateMachine: '' }, 'runs the map'],
    [{ stateMachine: '' }, {}, 'has the map'],
    [running('bank.js'), running('bank-account.js'), "has the state machine 'bank-account'"],
    [running('src/bank.ts'), running('releases/7/bank-v2.3fa9.js'), null],
    [running('bank.js'), running('bank_xKqzPw.js'), null],
    [running('bank12.js'), running('bankv3.js'), null],
    [running('bank.js'), running('3fa9c0de7b.js'), null],
    [running('bank.js'), { stateMachine: '' }, null],
  ])(
    'last used with the settings %j and now opened with %j, reports this conflict, if any: %s',
    async (recorded, given, conflict) => {
      expect(conflictWithRecord(await profile(recorded), await profile(given))).toEqual(saying(conflict));
    },
  );
});

describe.each([
  [{ id: 'b' }, "is 'a', not 'b'", false],
  [{ config: { cluster_id: 'other' } }, "not 'other'", false],
  [{ secret: undefined }, 'has a secret', false],
  [{ secret: `${secret}!` }, 'another secret', true],
  [{ hasTls: true, config: {} }, 'TLS setting', true],
  [{ config: { transport: { type: 'tcp' } } }, 'another transport', true],
  [{ peers: 'a=127.0.0.1:1,b=127.0.0.1:3' }, 'has b=127.0.0.1:2 in peers, not 127.0.0.1:3', true],
  [{ peers: 'a=127.0.0.1:1,c=127.0.0.1:3' }, null, true],
])('a process with %j', (given, conflict, mayReload) => {
  it(`is compared with the running member: ${conflict}`, async () => {
    expect(conflictWithRunning(await profile(), await profile(given))).toEqual(saying(conflict));
  });

  it(`may replace it in a rolling reload: ${mayReload}`, async () => {
    expect(conflictWithRunning(await profile(), await profile(given), true) === null).toBe(mayReload);
  });
});

it.each([
  [{}, { adminPort: 3 }, true],
  [{ adminPort: 3 }, { adminPort: 4 }, false],
  [{ machines: ['bank'] }, { machines: ['bank', 'alarm'] }, false],
  [{ machines: ['bank'] }, { machines: ['bank', 'alarm'], adminPort: 3 }, true],
  [{ machines: ['bank'] }, { machines: ['alarm'], adminPort: 3 }, false],
])('the member moves from a process with %j to one with %j: %s', async (first, second, moves) => {
  expect(servesMore(await profile(first), await profile(second))).toBe(moves);
});

it('only the variables that begin with RAFT_ count as options of a process', () => {
  onTestFinished(() => vi.unstubAllEnvs());
  const before = fingerprintOf(member);
  vi.stubEnv('OTHER', '1');
  expect(fingerprintOf(member)).toBe(before);
  vi.stubEnv('RAFT_CLUSTER_ID', 'other');
  expect(fingerprintOf(member)).not.toBe(before);
});
