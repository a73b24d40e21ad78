import { RaftError } from '@raft/core';
import {
  type AccessControlOptions,
  type AccessRequest,
  type AuditRecord,
  accessControl,
  type Role,
  roles,
  tokenAuthenticator,
} from '@raft/security';
import { describe, expect, it, vi } from 'vitest';
import { recordingLogger } from '../support/logger.js';

const tokens = roles.map((role) => ({ token: `${role} token, guessable`, role, name: `${role}er` }));

function setUp(options: AccessControlOptions = {}) {
  const records: AuditRecord[] = [];
  const clock = { ms: 0, now: () => clock.ms, wallNow: () => 1_000_000 + clock.ms };
  const authenticator = tokenAuthenticator({ tokens });
  const access = accessControl({ authenticator, clock, onAudit: (record) => records.push(record), ...options });
  /** The error code of a rejected request, or the caller's name. */
  const outcome = (request: Partial<AccessRequest>): string => {
    try {
      return access.authorize({ action: 'GET /status', role: 'read', address: '10.0.0.1', ...request }).name;
    } catch (error) {
      return RaftError.from(error).code;
    }
  };
  return { access, records, clock, authenticator, outcome };
}

const named = (CN: string, OU: string) => ({ subject: { CN, OU } }) as unknown as AccessRequest['certificate'];

describe('access', () => {
  it('is granted to the required role and to higher roles', () => {
    const { outcome } = setUp();
    const allowed = (role: Role) =>
      roles.filter((needed) => outcome({ token: `${role} token, guessable`, role: needed }).endsWith('er'));
    expect(roles.map(allowed)).toEqual([['read'], ['read', 'write'], ['read', 'write', 'admin']]);
    expect(outcome({ token: 'read token, guessable', role: 'admin' })).toBe('RAFT_FORBIDDEN');
  });

  it('to data is denied to the role monitor', () => {
    const { outcome } = setUp();
    const certificate = named('prometheus', 'raft-monitor');
    const scrape = { certificate, allowsMonitor: true };
    expect(outcome(scrape)).toBe('prometheus');
    for (const role of roles) expect(outcome({ certificate, role })).toBe('RAFT_FORBIDDEN');
  });

  it('is denied for missing and for invalid credentials', () => {
    const { outcome } = setUp();
    expect(outcome({})).toBe('RAFT_UNAUTHENTICATED');
    expect(outcome({ token: 'wrong' })).toBe('RAFT_UNAUTHENTICATED');
  });

  it('can be granted to anonymous callers, but never for an invalid token', () => {
    const { outcome } = setUp({ anonymousRole: 'read' });
    expect(outcome({})).toBe('anonymous');
    expect(outcome({ role: 'write' })).toBe('RAFT_FORBIDDEN');
    expect(outcome({ token: 'wrong' })).toBe('RAFT_UNAUTHENTICATED');
  });

  it('is granted by the role in a certificate, and not to a node certificate', () => {
    const { outcome } = setUp();
    expect(outcome({ certificate: named('client:alice', 'raft-admin'), role: 'admin' })).toBe('client:alice');
    expect(outcome({ certificate: named('node-1', 'databases') })).toBe('RAFT_UNAUTHENTICATED');
  });
});

describe('an address that sends wrong tokens', () => {
  const guess = (what: number | string) => ({ token: `guess ${what}` });

  it('is blocked after ten, even for a valid token, until the window ends', () => {
    const { outcome, clock, access } = setUp();
    for (let n = 0; n < 10; n++) expect(outcome(guess(n))).toBe('RAFT_UNAUTHENTICATED');
    clock.ms = 59_000;
    const request = {
      action: 'GET /status',
      role: 'read',
      address: '10.0.0.1',
      token: 'read token, guessable',
    } as const;
    expect(() => access.authorize(request)).toThrow(
      expect.objectContaining({ code: 'RAFT_RATE_LIMITED', retryable: true, details: { retryAfterMs: 1000 } }),
    );
    expect(outcome({ token: 'read token, guessable', address: '10.0.0.2' })).toBe('reader');
    clock.ms = 60_000;
    expect(outcome({ token: 'read token, guessable' })).toBe('reader');
  });

  it('does not lock others out with revoked tokens of users', () => {
    const { outcome } = setUp();
    for (let n = 0; n < 20; n++) outcome({ token: `raft-user.${String(n).padStart(43, 'a')}` });
    expect(outcome({ token: 'admin token, guessable' })).toBe('adminer');
  });

  it('never blocks a token that is too long to guess', () => {
    const long = 'x'.repeat(32);
    const short = 'x'.repeat(31);
    const authenticator = tokenAuthenticator({ apiKey: long, tokens: [{ token: short, role: 'read', name: 'short' }] });
    const { outcome } = setUp({ authenticator });
    for (let n = 0; n < 200; n++) outcome(guess(n));
    expect(outcome({ token: long })).toBe('api-key');
    expect(outcome({ token: short })).toBe('RAFT_RATE_LIMITED');
    expect(outcome({ token: 'y'.repeat(32) })).toBe('RAFT_RATE_LIMITED');
  });

  it('blocks a short token that it has used before only after a hundred', () => {
    const { outcome } = setUp();
    outcome({ token: 'read token, guessable' });
    outcome({ token: 'admin token, guessable', address: '10.0.0.2' });
    for (let n = 0; n < 98; n++) outcome(guess(n));
    expect(outcome({ token: 'admin token, guessable' })).toBe('RAFT_RATE_LIMITED');
    expect(outcome({ token: 'read token, guessable' })).toBe('reader');
    outcome(guess('last'));
    expect(outcome({ token: 'read token, guessable' })).toBe('RAFT_RATE_LIMITED');
  });

  it('keeps the connections that were accepted before', () => {
    const { outcome } = setUp();
    for (let n = 0; n < 10; n++) outcome(guess(n));
    const open = { token: 'read token, guessable', wasAccepted: true };
    expect(outcome(open)).toBe('reader');
  });

  it('does not lock others out by repeating one token', () => {
    const { outcome, authenticator } = setUp();
    const results = Array.from({ length: 12 }, () => outcome({ token: 'an old, guessable token' }));
    expect(results.indexOf('RAFT_RATE_LIMITED')).toBe(10);
    expect(outcome({ token: 'read token, guessable' })).toBe('reader');
    authenticator.replace({ tokens: [{ token: 'an old, guessable token', role: 'read', name: 'back again' }] });
    expect(outcome({ token: 'an old, guessable token' })).toBe('back again');
  });

  it('is recognized in any notation, and by its /64 network with IPv6', () => {
    const { outcome } = setUp({ maxFailures: 3 });
    for (const address of ['::ffff:10.0.0.1', '10.0.0.1', '::FFFF:10.0.0.1']) outcome({ ...guess(address), address });
    expect(outcome({ token: 'read token, guessable' })).toBe('RAFT_RATE_LIMITED');
    for (const address of ['2001:db8::1', '2001:0db8:0:0:ffff::2', '2001:db8::a:b:c:d']) {
      outcome({ ...guess(address), address });
    }
    expect(outcome({ token: 'read token, guessable', address: '2001:db8::7' })).toBe('RAFT_RATE_LIMITED');
    expect(outcome({ token: 'read token, guessable', address: '2001:db8:0:1::7' })).toBe('reader');
  });

  it('is evicted, oldest first, when too many are tracked', () => {
    const { outcome } = setUp({ maxFailures: 1, maxFailingAddresses: 2 });
    for (const address of ['a', 'b', 'c']) outcome({ token: 'wrong', address });
    const results = ['a', 'b', 'c'].map((address) => outcome({ token: 'read token, guessable', address }));
    expect(results).toEqual(['reader', 'RAFT_RATE_LIMITED', 'RAFT_RATE_LIMITED']);
  });
});

describe('the audit log', () => {
  const request = { action: 'POST /snapshot', role: 'admin', address: '10.0.0.1' } as const;

  it('records caller, action, address and result', async () => {
    const { access, records, clock } = setUp();
    clock.ms = 5;
    const token = 'admin token, guessable';
    expect(await access.perform({ ...request, token }, ({ name }) => `done for ${name}`)).toBe('done for adminer');
    const failure = new RaftError('RAFT_NOT_LEADER', 'no');
    await expect(access.perform({ ...request, token }, () => Promise.reject(failure))).rejects.toBe(failure);
    await expect(access.perform({ ...request, token: 'read token, guessable' }, () => 'never')).rejects.toThrow(
      'requires admin',
    );
    await expect(access.perform(request, () => 'never')).rejects.toThrow('send a token');
    const common = { time: 1_000_005, what: 'POST /snapshot', from: '10.0.0.1' };
    expect(records).toEqual([
      { ...common, who: 'adminer', result: 'ok' },
      { ...common, who: 'adminer', result: 'RAFT_NOT_LEADER' },
      { ...common, who: 'reader', result: 'RAFT_FORBIDDEN' },
      { ...common, who: null, result: 'RAFT_UNAUTHENTICATED' },
    ]);
  });

  it('also goes to the logger, and a failing listener does not fail the operation', async () => {
    const logger = recordingLogger();
    const { access } = setUp({
      logger,
      onAudit: () => {
        throw new Error('the disk is full');
      },
    });
    expect(await access.perform({ ...request, token: 'admin token, guessable' }, () => 'done')).toBe('done');
    expect(logger.lines).toEqual([
      'info: audit: adminer at 10.0.0.1: POST /snapshot: ok',
      'error: the audit listener failed',
    ]);
  });

  it('does not end the process if the listener or the logger rejects', async () => {
    const rejecting = () => Promise.reject(new Error('the disk is full'));
    const error = vi.fn(rejecting);
    const { access } = setUp({ logger: { info: rejecting, error }, onAudit: rejecting });
    expect(await access.perform({ ...request, token: 'admin token, guessable' }, () => 'done')).toBe('done');
    await expect.poll(() => error).toHaveBeenCalledWith(expect.anything(), 'the audit listener failed');
  });
});
