import dns from 'node:dns';
import { systemClock } from '@raft/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Name } from '../src/names/name.js';
import { isLookupOfNode, resolveName } from '../src/names/resolve.js';
import { queriesFor } from '../src/names/system-files.js';

const files = {
  nsswitch: 'passwd: files\nhosts:   files dns\n',
  hosts: '127.0.0.1 localhost\n10.0.0.7\tListed.lan.test listed # b\n',
  resolvConf: 'nameserver 127.0.0.1\nsearch lan.test\n',
  hostname: 'a',
};

describe('the queries that the system would send', () => {
  it.each([
    ['b', {}, ['b.lan.test', 'b']],
    ['b.other.test', {}, ['b.other.test', 'b.other.test.lan.test']],
    ['B.', {}, ['b']],
    ['list', {}, ['list.lan.test', 'list']],
    [
      'b.x',
      { resolvConf: 'search old\r\nsearch ns.svc svc.\r\noptions ndots:5\r\n' },
      ['b.x.ns.svc', 'b.x.svc', 'b.x'],
    ],
    ['b', { resolvConf: '', hostname: 'a.lan.test' }, ['b.lan.test', 'b']],
    ['b', { resolvConf: 'search .', nsswitch: '' }, ['b']],
    ['b', { nsswitch: 'hosts: files dns myhostname' }, ['b.lan.test', 'b']],
  ])('for %s with %j', (host, changes, expected) => {
    expect(queriesFor(host, { ...files, ...changes })).toEqual(expected);
  });

  it.each([
    ['localhost', {}],
    ['listed.LAN.test.', {}],
    ['b.local', { nsswitch: 'hosts: files mdns4_minimal [NOTFOUND=return] dns' }],
    ['b', { nsswitch: 'hosts: files dns wins' }],
    ['b', { resolvConf: 'options use-vc' }],
  ])('are unknown for %s with %j', (host, changes) => {
    expect(queriesFor(host, { ...files, ...changes })).toBeNull();
  });
});

/** A name server that gives each name of `zone` an address, an error code, or no response. Others do not exist. */
function resolving(host, zone, { tookMs = 0, isGuarded = true, known, ...changes } = {}) {
  let time = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => time);
  onTestFinished(() => now.mockRestore());
  const pending = [];
  // An address in fd00:a:: is behind an alias.
  const resolve4 = (name) =>
    new Promise((resolve, reject) => {
      const response = zone[name] ?? 'ENOTFOUND';
      time = tookMs;
      if (response === 'silent') pending.push(reject);
      else if (response.startsWith('E')) reject({ code: response });
      else if (response.startsWith('fd00:a')) resolve([]);
      else if (response.includes(':')) reject({ code: 'ENODATA' });
      else resolve(response.split(' '));
    });
  const resolve6 = async (name) => (zone[name].includes(':') ? [zone[name]] : Promise.reject({ code: 'ENODATA' }));
  const cancel = () => pending.splice(0).map((reject) => reject({ code: 'ECANCELLED' }));
  const lookUp = vi.fn(async () => 'from the system');
  const readFiles = async () => ({ ...files, ...changes });
  const system = { readFiles, newResolver: vi.fn(() => ({ resolve4, resolve6, cancel })), lookUp };
  const stop = new AbortController();
  const result = resolveName({ host, options: {}, isGuarded, known, signal: stop.signal }, system).catch(
    ({ message }) => message,
  );
  return { result, lookUp, pending, stop, system };
}

describe('a guarded look-up', () => {
  it.each([
    [{ 'b.lan.test': '10.0.0.2', b: 'silent' }, 5_000],
    [{ 'b.lan.test': 'ENODATA', b: 'silent' }, 0],
    [{ 'b.lan.test': 'ESERVFAIL', b: '10.0.0.2' }, 5_000],
    [{ 'b.lan.test': 'ESERVFAIL' }, 0],
    [{ 'b.lan.test': 'ECONNREFUSED' }, 0],
    [{ 'b.lan.test': 'ETIMEOUT', b: '10.0.0.2' }, 5_000],
    [{ 'b.lan.test': 'ETIMEOUT', b: 'ENODATA' }, 5_000],
    [{}, 5_000],
  ])('is left to the system if the name server responds with %j after %d ms', async (zone, tookMs) => {
    expect(await resolving('b', zone, { tookMs }).result).toBe('from the system');
  });

  it('has a resolver for each name, so that quick responses do not shorten the timeout of the next', async () => {
    const { result, system } = resolving('b', { b: '10.0.0.2' });
    await result;
    expect(system.newResolver).toHaveBeenCalledTimes(2);
  });

  it('of a name in the hosts file does not wait for the name server', async () => {
    expect(await resolving('listed', { 'listed.lan.test': 'silent' }).result).toBe('from the system');
  });

  it.each([
    [{ 'b.lan.test': 'ETIMEOUT', b: 'ETIMEOUT' }, 'no name server responds'],
    [{ 'b.lan.test': 'ETIMEOUT', b: 'ENOTFOUND' }, 'no name server responds'],
    [{ 'b.lan.test': 'ETIMEOUT', b: 'EREFUSED' }, 'no name server responds'],
    [{ b: 'ETIMEOUT' }, 'no name server responds'],
    [{ b: 'ESERVFAIL' }, 'the name server fails (SERVFAIL)'],
  ])('takes no thread of the system after a late %j', async (zone, expected) => {
    const { result, lookUp } = resolving('b', zone, { tookMs: 5_000 });
    expect(await result).toBe(expected);
    expect(lookUp).not.toHaveBeenCalled();
  });

  it('asks for all other names at once after a timeout, and cancels those that it does not need', async () => {
    const resolvConf = 'search one two three four';
    const silent = resolving('b', { 'b.one': 'ETIMEOUT', 'b.two': 'silent', 'b.four': 'silent' }, { resolvConf });
    await expect.poll(() => silent.pending.length).toBe(2);
    const found = resolving('b', { 'b.one': 'ETIMEOUT', 'b.two': '10.0.0.2', 'b.four': 'silent' }, { resolvConf });
    expect(await found.result).toBe('from the system');
    expect(found.pending).toEqual([]);
  });

  it('that gets no response leaves nothing pending after a stop', async () => {
    const { result, lookUp, pending, stop } = resolving('b', { 'b.lan.test': 'silent', b: 'silent' });
    await expect.poll(() => pending.length).toBe(1);
    stop.abort(new Error('stopped'));
    expect(await result).toBe('stopped');
    expect(pending).toEqual([]);
    expect(lookUp).not.toHaveBeenCalled();
  });
});

it.each([
  ['the same address takes no thread of the system', '10.0.0.2', 0],
  ['a new address is looked up', '10.0.0.3', 1],
  ['the same IPv6 address takes no thread', 'fd00::2', 0],
  ['a new IPv6 address is looked up', 'fd00::3', 1],
  ['an alias for a new IPv6 address is looked up', 'fd00:a::3', 1],
])('behind a silent search domain, a name with %s', async (_, address, lookUps) => {
  const { result, system, lookUp } = resolving('b', { 'b.lan.test': 'ETIMEOUT', b: address });
  await result;
  const resolve = (request) => resolveName(request, system);
  const name = new Name('b', {}, { clock: systemClock, retryMs: 250, resolve });
  onTestFinished(() => name.close());
  const ask = () => new Promise((onResult) => name.ask({ onResult, onFailed() {}, onMoved() {} }));
  lookUp.mockResolvedValue([{ address: '10.0.0.2' }, { address: 'fd00::2' }]);
  await ask();
  lookUp.mockClear().mockResolvedValue([{ address }]);
  expect(await ask()).toContainEqual({ address });
  expect(lookUp).toHaveBeenCalledTimes(lookUps);
});

it.each([
  ['10.0.0.3 10.0.0.2', 'a search domain does not respond'],
  ['10.0.0.2 10.0.0.4', 'from the system'],
])('behind a silent search domain, several addresses are looked up only if one is new: %s', async (b, expected) => {
  const known = ['10.0.0.2', '10.0.0.3'];
  expect(await resolving('b', { 'b.lan.test': 'ETIMEOUT', b }, { known }).result).toBe(expected);
});

it('a look-up that is not guarded does not wait for the name server', async () => {
  expect(await resolving('b', { 'b.lan.test': 'silent' }, { isGuarded: false }).result).toBe('from the system');
});

it('notices that an application has replaced dns.lookup', () => {
  expect(isLookupOfNode()).toBe(true);
  const { lookup } = dns;
  onTestFinished(() => void Object.assign(dns, { lookup }));
  dns.lookup = (...args) => lookup(...args);
  expect(isLookupOfNode()).toBe(false);
});

it('look-ups that wait for a silent search domain run one at a time', async () => {
  const { result, system, lookUp, stop } = resolving('b', { 'b.lan.test': 'ETIMEOUT', b: '10.0.0.2' });
  await result;
  const ends = [];
  lookUp.mockImplementation(() => new Promise((resolve) => ends.push(resolve)));
  for (const _ of [1, 2]) void resolveName({ host: 'b', options: {}, isGuarded: true, signal: stop.signal }, system);
  await expect.poll(() => system.newResolver.mock.calls.length).toBe(6);
  await new Promise(setImmediate);
  expect(ends).toHaveLength(1);
  ends[0]([]);
  await expect.poll(() => ends).toHaveLength(2);
});
