import { createSocket, type Socket } from 'node:dgram';
import { decode, encode } from 'dns-packet';
import { expect, it, vi } from 'vitest';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { holdTimeouts } from '../../../tooling/vitest/timeouts.ts';
import { dnsDiscovery } from '../src/index.js';
import { candidatesFor, parseResolvConf } from '../src/search-list.js';

const name = '_raft._tcp.raft.test';

it("a pod's resolv.conf gives the names to try", () => {
  const list = parseResolvConf('# pod\ndomain old\nsearch prod.svc.local svc.local ; x\noptions edns0 ndots:5\n');
  expect(candidatesFor('raft.prod', list)).toEqual(['raft.prod.prod.svc.local', 'raft.prod.svc.local', 'raft.prod']);
});

/** A fake DNS server. */
async function answering(answer: (question: Buffer) => readonly Uint8Array[]): Promise<Socket> {
  const socket = createSocket('udp4');
  socket.on('message', (question, { port, address }) => {
    for (const packet of answer(question)) socket.send(packet, port, address);
  });
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  return socket;
}

it('additional address records of other names are ignored', async () => {
  const server = await answering((bytes) => {
    const { id, questions } = decode(bytes);
    const answers = [{ type: 'A', name: 'all.raft.test', data: '10.0.0.1' }] as const;
    const additionals = [{ type: 'A', name: 'ns.raft.test', data: '10.0.0.9' }] as const;
    return [
      encode({
        type: 'response',
        id: id!,
        questions: questions!,
        answers: [...answers],
        additionals: [...additionals],
      }),
    ];
  });
  const servers = [`127.0.0.1:${server.address().port}`];
  const discovery = dnsDiscovery({ name: 'all.raft.test', recordType: 'A', servers });
  await discovery.start();
  expect((await discovery.getNodes()).map(({ id }) => id)).toEqual(['10.0.0.1']);
  await discovery.stop();
  server.close();
});

it('a target that cannot be looked up hides none of the others', async () => {
  const server = await answering((bytes) => {
    const { id, questions = [] } = decode(bytes);
    const [{ type, name: asked } = { type: 'SRV', name }] = questions;
    const targets = ['node-1', 'node-2'].map((host, i) => {
      return { type: 'SRV', name, data: { target: `${host}.raft.test`, port: 7_001 + i } } as const;
    });
    const address = [{ type: 'A', name: asked, data: '10.0.0.1' }] as const;
    const answers = type === 'SRV' ? targets : type === 'A' ? address : [];
    const servfail = asked.startsWith('node-2') ? 2 : 0;
    return [encode({ type: 'response', id: id!, flags: servfail, questions, answers: [...answers] })];
  });
  const lines: Line[] = [];
  const servers = [`127.0.0.1:${server.address().port}`];
  const discovery = dnsDiscovery({ name, servers, logger: recordingLogger(lines) });
  await discovery.start();
  expect((await discovery.getNodes()).map(({ id }) => id)).toEqual(['node-1']);
  expect(lines[0]).toMatchObject({ level: 'warn', fields: { err: { message: expect.stringContaining('node-2') } } });
  expect(discovery.describe?.().incomplete).toContain('node-2.raft.test');
  await discovery.stop();
  server.close();
});

it('a server that rejects EDNS and TXT queries is still usable', async () => {
  const server = await answering((bytes) => {
    const { id, questions = [], additionals = [] } = decode(bytes);
    const formatError = 1;
    const refused = 5;
    if (additionals.length > 0) return [encode({ type: 'response', id: id!, flags: formatError })];
    const [{ type } = { type: 'SRV' }] = questions;
    const srv = { type: 'SRV', name, data: { target: 'node-1.raft.test', port: 7_001 } } as const;
    const address = { type: 'A', name: 'node-1.raft.test', data: '10.0.0.1' } as const;
    const answers = [srv, address].filter((answer) => answer.type === type);
    return [encode({ type: 'response', id: id!, flags: type === 'TXT' ? refused : 0, questions, answers })];
  });
  const discovery = dnsDiscovery({ name, servers: [`127.0.0.1:${server.address().port}`] });
  await discovery.start();
  expect(await discovery.getNodes()).toMatchObject([{ id: 'node-1', address: '10.0.0.1' }]);
  await discovery.stop();
  server.close();
});

it('a lost query is repeated, and a target without a response keeps its last result', async () => {
  let silent = '';
  const asked = new Map<string, number>();
  const server = await answering((bytes) => {
    const { id, questions = [] } = decode(bytes);
    const [{ type, name: host } = { type: 'SRV', name }] = questions;
    const times = (asked.get(host + type) ?? 0) + 1;
    asked.set(host + type, times);
    if (host === silent || (type === 'TXT' && times === 1)) return [];
    const srv = { type: 'SRV', name, ttl: 1, data: { target: 'node-1.raft.test', port: 7_001 } } as const;
    const other = { ...srv, data: { target: 'node-2.raft.test', port: 7_002 } };
    const address = { type: 'A', name: host, ttl: 1, data: '10.0.0.1' } as const;
    const answers = type === 'SRV' ? [srv, other] : type === 'A' ? [address] : [];
    return [encode({ type: 'response', id: id!, questions, answers })];
  });
  const discovery = dnsDiscovery({ name, servers: [`127.0.0.1:${server.address().port}`] });
  await discovery.start();
  expect((await discovery.getNodes()).map(({ id }) => id)).toEqual(['node-1', 'node-2']);
  silent = 'node-2.raft.test';
  expect((await discovery.getNodes()).map(({ id }) => id)).toEqual(['node-1', 'node-2']);
  await discovery.stop();
  server.close();
});

it('hostile packets are ignored, and a timeout gives a clear error', async () => {
  const hostile = await answering((question) => {
    const other = Buffer.from(question);
    other.writeUInt16BE(question.readUInt16BE(0) ^ 1, 0);
    return [Buffer.alloc(0), Buffer.alloc(600, 0xff), question.subarray(0, 5), other];
  });
  const discovery = dnsDiscovery({ name, servers: [`127.0.0.1:${hostile.address().port}`], timeoutMs: 300 });
  await expect(discovery.start()).rejects.toThrow(/DNS for _raft._tcp.raft.test request failed.*300 ms/);
  await discovery.stop();
  hostile.close();
});

it('an unreachable server is an error, and the next one is tried', async () => {
  const closed = await Promise.all([answering(() => []), answering(() => [])]);
  const servers = closed.map((socket) => `127.0.0.1:${socket.address().port}`);
  await Promise.all(closed.map((socket) => socket[Symbol.asyncDispose]()));
  const discovery = dnsDiscovery({ name, servers, timeoutMs: 3_000 });
  await expect(discovery.start()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
});

it.each([
  ['NXDOMAIN', 3],
  ['SERVFAIL', 2],
])('a silent first server is waited for once, while the search domains give %s', async (_, flags) => {
  const asked = new Set<string | undefined>();
  const silent = await answering((bytes) => {
    asked.add(decode(bytes).questions?.[0]?.name);
    return [];
  });
  const server = await answering((bytes) => {
    const { id, questions = [] } = decode(bytes);
    const answers = [{ type: 'A', name: 'raft', data: '10.0.0.1' }] as const;
    const result = questions[0]?.name === 'raft' ? { answers: [...answers] } : { flags };
    return [encode({ type: 'response', id: id!, questions, ...result })];
  });
  const servers = [silent, server].map((one) => `127.0.0.1:${one.address().port}`);
  const search = ['a', 'b', 'c', 'd', 'e', 'f'].map((label) => `${label}.test`);
  const discovery = dnsDiscovery({ name: 'raft', recordType: 'A', servers, search, timeoutMs: 1_500 });
  holdTimeouts();
  silent.once('message', () => vi.advanceTimersByTime(750));
  await discovery.start();
  expect(await discovery.getNodes()).toMatchObject([{ address: '10.0.0.1' }]);
  expect([...asked]).toEqual(['raft.a.test']);
  await discovery.stop();
  silent.close();
  server.close();
});

it.each([
  'tls://127.0.0.1',
  '127.0.0.1:53:5353',
  '127.0.0.1#5353',
  '127.0.0.1:53/x',
  '127.0.0.1:',
  '[::1]:70000',
  'a,b',
  '',
])('rejects the server "%s"', (server) => {
  expect(() => dnsDiscovery({ name, servers: [server] })).toThrow('each server must be host or host:port');
});

it.each(['127.0.0.1', 'dns.test:5353', '::1', '[::1]:5353', 'fe80::1%eth0'])('accepts the server %s', (server) => {
  expect(() => dnsDiscovery({ name, servers: [server] })).not.toThrow();
});

it.each(['raft.test:7000', 'dns://raft.test', 'a.test,b.test'])('rejects the name %s', (given) => {
  expect(() => dnsDiscovery({ name: given })).toThrow('must be one DNS name');
});
