import { expect, it } from 'vitest';
import { loadConfig } from '../src/index.js';
import { transportOptions } from '../src/node/transport.js';
import { problemsOf } from './support/problems.js';

const peers = [
  { id: 'a', address: '10.0.0.1', port: 7101 },
  { id: 'b', address: '10.0.0.2', port: 7102 },
];

it.each([
  ['where the list of members has it', { node_id: 'b', peers }, { port: 7102, advertisePort: 7102 }],
  ['elsewhere when told to', { node_id: 'b', peers, bind_port: 9 }, { port: 9, advertisePort: 7102 }],
  ['at 7000 when nothing says where', { node_id: 'c' }, { port: 7000 }],
])('a node listens %s', async (_, source, expected) => {
  const { config } = await loadConfig(source, { env: {} });
  expect(transportOptions(config)).toMatchObject(expected);
});

const ipv6 = 'a=[fd00::1]:7000,b=[fd00::2]:7000';

it.each([
  [{ peers: ipv6 }, '::'],
  [{ peers: 'a=[::1]:7000,b=[::1]:7001' }, '::1'],
  [{ advertise_addr: 'fd00::1', discovery: { type: 'consul', service_name: 's' }, bootstrap_expect: 3 }, '::'],
  [{ peers: ipv6, bind_addr: '0.0.0.0' }, '0.0.0.0'],
  [{ peers: ipv6, advertise_addr: '10.0.0.1' }, '0.0.0.0'],
  [{ peers: 'a=[fd00::1]:7000,b=10.0.0.2:7000' }, '0.0.0.0'],
  [{ peers: 'a=a:7000,b=b:7000' }, '0.0.0.0'],
  [{ peers: 'a=[::ffff:10.0.0.1]:7000,b=[::ffff:10.0.0.2]:7000' }, '0.0.0.0'],
  [{ peers: 'a=[fd00::1]:7000' }, '::'],
  [{ advertise_addr: 'fd00::1', join: '[fd00::2]:7000' }, '::'],
  [{ join: '[::1]:7001' }, '::1'],
  [{ join: 'localhost:7001, 127.0.0.1:7002' }, '127.0.0.1'],
  [{ advertise_addr: '10.0.0.1', join: ['10.0.0.2:7000'] }, '0.0.0.0'],
])('a member listens on IPv6 only if it cannot work over IPv4: %j', async (source, host) => {
  const { config } = await loadConfig({ node_id: 'a', ...source }, { env: {} });
  expect(transportOptions(config).host).toBe(host);
});

it.each([
  [{ join: '10.0.0.2:7000' }, 'advertise_addr'],
  [{ join: 'node-b:7000', bind_addr: '::' }, 'advertise_addr'],
  [{ join: '127.0.0.1' }, 'HOST:PORT'],
  [{ join: 'http://127.0.0.1:7000' }, 'HOST:PORT'],
  [{ join: '127.0.0.1:0' }, 'ports from 1 to 65535'],
  [{ join: '0.0.0.0:7000', advertise_addr: '10.0.0.1' }, 'no wildcard'],
  [{ join: '127.0.0.1:7000', discovery: { type: 'dns', service_name: 's' } }, 'join by themselves'],
])('%j is refused', async (source, message) => {
  await expect(loadConfig({ node_id: 'a', ...source }, { env: {} })).rejects.toThrow(message);
});

it("a node with a discovery of one's own stays on IPv4, where a proxy may lead its IPv6 address", async () => {
  const { config } = await loadConfig({ node_id: 'a', advertise_addr: 'fd00::1' }, { env: {}, hasOwnDiscovery: true });
  expect(config.bind_addr).toBe('0.0.0.0');
});

it.each(['static', 'kubernetes'])(
  'endpoints are rejected for the discovery %s, which would ignore them',
  async (type) => {
    expect(await problemsOf({ node_id: 'a', discovery: { type, endpoints: ['https://api.test:6443'] } })).toEqual([
      expect.objectContaining({ path: 'discovery.endpoints', rule: expect.stringContaining('be left out') }),
    ]);
  },
);
