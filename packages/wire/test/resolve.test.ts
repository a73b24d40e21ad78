import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { resolveName } from '../src/names/resolve.js';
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

/** A name server that gives each query of `zone` addresses, an error code, or no response. Others do not exist. */
function resolving(host, zone, tookMs = 0) {
  let time = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => time);
  onTestFinished(() => now.mockRestore());
  const pending = [];
  const query = (type) => (name) =>
    new Promise((resolve, reject) => {
      const response = zone[`${type} ${name}`] ?? 'ENOTFOUND';
      time = tookMs;
      if (response === 'silent') pending.push(reject);
      else if (Array.isArray(response)) resolve(response);
      else reject({ code: response });
    });
  const cancel = () => pending.splice(0).map((reject) => reject({ code: 'ECANCELLED' }));
  const lookUp = vi.fn(async () => [{ address: 'from the system', family: 4 }]);
  const newResolver = () => ({ resolve4: query('A'), resolve6: query('AAAA'), cancel });
  const stop = new AbortController();
  const result = resolveName(host, {}, stop.signal, { readFiles: async () => files, newResolver, lookUp }).then(
    (found) => found.map(({ address }) => address).join(),
    (error) => error.message,
  );
  return { result, lookUp, pending, stop };
}

describe('a name', () => {
  it.each([
    ['has addresses', { 'A b.lan.test': ['10.0.0.2'] }],
    ['does not exist', {}],
    ['fails', { 'A b.lan.test': 'ESERVFAIL' }],
    ['gets no response for IPv6', { 'A b.lan.test': ['10.0.0.2'], 'AAAA b.lan.test': 'silent' }],
  ])('that %s is left to the system, if the name server is prompt', async (_, zone) => {
    expect(await resolving('b', zone).result).toBe('from the system');
  });

  it('in the hosts file is resolved although the name server is silent', async () => {
    expect(await resolving('listed', { 'A listed.lan.test': 'silent' }).result).toBe('from the system');
  });

  it.each([
    [{ 'A b.lan.test': ['10.0.0.2'], 'AAAA b.lan.test': ['fd00::2'] }, '10.0.0.2,fd00::2'],
    [{ 'A b.lan.test': 'ENODATA', 'AAAA b.lan.test': ['fd00::2'] }, 'fd00::2'],
    [{ 'A b.lan.test': 'ETIMEOUT', 'A b': ['10.0.0.2'] }, '10.0.0.2'],
    [{ 'A b.lan.test': 'ETIMEOUT' }, 'no name server responds'],
    [{ 'A b': 'ESERVFAIL' }, 'the name server fails (SERVFAIL)'],
  ])('takes no thread of the system if the name server is slow: %j', async (zone, expected) => {
    const { result, lookUp } = resolving('b', zone, 5_000);
    expect(await result).toBe(expected);
    expect(lookUp).not.toHaveBeenCalled();
  });

  it('that a slow name server does not know is left to the system', async () => {
    expect(await resolving('b', {}, 5_000).result).toBe('from the system');
  });

  it('that gets no response leaves nothing pending after a stop', async () => {
    const { result, lookUp, pending, stop } = resolving('b', { 'A b.lan.test': 'silent', 'A b': 'silent' });
    await expect.poll(() => pending.length).toBe(1);
    stop.abort(new Error('stopped'));
    expect(await result).toBe('stopped');
    expect(pending).toEqual([]);
    expect(lookUp).not.toHaveBeenCalled();
  });
});
