import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectClient } from '@raft/client';
import type { AdminAPIConfig } from '@raft/config';
import { expect } from 'vitest';
import { otherLoopback } from '../../../../tooling/vitest/platform.ts';
import { listener, secureStatusOf, serving, statusOf } from '../support/admin.js';
import { authorityCertificate, certificateFiles, operatorCertificate } from '../support/certificates.js';
import { outcomeOf } from '../support/outcome.js';
import { problemsOf } from '../support/problems.js';
import {
  followsPolicy,
  type Observation,
  type Observations,
  reachesServer,
  readsSecret,
  revokes,
} from './observation.js';

const withoutToken = 401;

function timesOut(key: 'headers_timeout' | 'request_timeout'): Observation {
  return [
    'a slow client is disconnected',
    async () => {
      const { url } = await serving({ [key]: '50ms' });
      expect(await text(connect(Number(new URL(url!).port), '127.0.0.1'))).toContain('within 50 ms');
    },
  ];
}

export const adminApi: Observations<Omit<AdminAPIConfig, 'tls'>> = {
  enabled: [
    'the interface is served',
    async () => {
      expect((await serving({ enabled: false })).url).toBeNull();
      expect(await statusOf(`${(await serving({})).url}/status`)).toBe(200);
    },
  ],
  bind_addr: [
    'it is served there',
    async () => {
      const { url } = await serving({ bind_addr: otherLoopback });
      expect(url).toContain(`//${otherLoopback}:`);
      expect(await statusOf(`${url}/status`)).toBe(200);
    },
  ],
  bind_port: [
    'a node does not start when another program has the port',
    async () => {
      await using taken = await listener();
      expect(await outcomeOf(serving({ bind_port: taken.port }))).toBe('RAFT_TRANSPORT_UNAVAILABLE');
    },
  ],
  path_prefix: [
    'every path begins with it',
    async () => {
      const { url } = await serving({ path_prefix: '/raft' });
      expect(await statusOf(new URL('/raft/status', url!).href)).toBe(200);
      expect(await statusOf(new URL('/consensus/status', url!).href)).toBe(404);
    },
  ],
  advertise_url: [
    'the members know it',
    async () => {
      const { node } = await serving({ advertise_url: 'https://node-1.example' });
      expect(node.clusterInfo().nodes[0]?.adminUrl).toBe('https://node-1.example/consensus');
    },
  ],
  enable_auth: [
    'callers need a token',
    async () => {
      const { url } = await serving({ enable_auth: true, api_key: 'one' });
      expect(await statusOf(`${url}/status`)).toBe(withoutToken);
      expect(await statusOf(`${url}/status`, 'another')).toBe(withoutToken);
    },
  ],
  api_key_file: readsSecret,
  api_key: [
    'with it everything is allowed',
    async () => {
      const { url } = await serving({ enable_auth: true, api_key: 'one' });
      expect(await statusOf(`${url}/status`, 'one')).toBe(200);
      expect(await statusOf(`${url}/config/reload`, 'one', 'POST')).toBe(200);
    },
  ],
  tokens: [
    'each allows what its role does',
    async () => {
      const { url } = await serving({ enable_auth: true, tokens: [{ token: 'one', role: 'read' }] });
      const unnamed = { enable_auth: true, tokens: [{ token: 'one', role: 'user' }] };
      expect(await problemsOf({ node_id: 'a', admin_api: unnamed })).toHaveLength(1);
      expect(await statusOf(`${url}/status`, 'one')).toBe(200);
      expect(await statusOf(`${url}/config/reload`, 'one', 'POST')).toBe(403);
    },
  ],
  allow_unauthenticated: [
    'the interface may be served to other machines without tokens',
    async () => {
      const admin_api = { bind_addr: '0.0.0.0' };
      expect(await problemsOf({ node_id: 'a', admin_api })).toHaveLength(1);
      const { url } = await serving({ ...admin_api, allow_unauthenticated: true });
      expect(await statusOf(`${url}/status`)).toBe(200);
    },
  ],
  dashboard: [
    "the operators' page is served",
    async () => {
      expect(await statusOf(`${(await serving({})).url}/dashboard`)).toBe(200);
      expect(await statusOf(`${(await serving({ dashboard: false })).url}/dashboard`)).toBe(404);
    },
  ],
  max_body_size: [
    'a larger body is rejected',
    async () => {
      const { url } = await serving({ max_body_size: 10 });
      expect((await fetch(`${url}/read`, { method: 'POST', body: ' '.repeat(11) })).status).toBe(413);
    },
  ],
  max_event_streams: [
    'a further stream is rejected',
    async () => {
      const { url } = await serving({ max_event_streams: 1 });
      const first = await fetch(`${url}/events`);
      expect(await (await fetch(`${url}/events`)).text()).toContain('raise admin_api.max_event_streams');
      await first.body?.cancel();
    },
  ],
  max_client_connections: [
    'a further client is rejected',
    async () => {
      const { url: endpoints } = await serving({ max_client_connections: 1 });
      await using _ = await connectClient({ endpoints });
      await expect(connectClient({ endpoints, connectTimeoutMs: 1_000 })).rejects.toThrow(
        'admin_api.max_client_connections',
      );
    },
  ],
  max_client_watches: [
    'a further watch is rejected',
    async () => {
      await using remote = await connectClient({ endpoints: (await serving({ max_client_watches: 1 })).url });
      const [, second] = await Promise.allSettled([remote.watch(null).next(), remote.watch(null).next()]);
      expect(second).toMatchObject({ reason: { message: expect.stringContaining('admin_api.max_client_watches') } });
    },
  ],
  max_connections: [
    'a further connection is rejected',
    async () => {
      const { url } = await serving({ max_connections: 1 });
      const first = await fetch(`${url}/events`);
      expect(await (await fetch(`${url}/status`)).text()).toContain('raise admin_api.max_connections');
      await first.body?.cancel();
    },
  ],
  max_buffered_bytes: reachesServer,
  max_connection_buffered_bytes: reachesServer,
  headers_timeout: timesOut('headers_timeout'),
  request_timeout: timesOut('request_timeout'),
  cors_origins: [
    'pages of these origins may call',
    async () => {
      const { url } = await serving({ cors_origins: ['https://tools.example'] });
      const allowed = async (origin: string) =>
        (await fetch(`${url}/status`, { headers: { origin } })).headers.get('access-control-allow-origin');
      expect(await allowed('https://tools.example')).toBe('https://tools.example');
      expect(await allowed('https://other.example')).toBeNull();
    },
  ],
};

const https: Observation = [
  'the interface is served over HTTPS, and a certificate of the authority says what its holder may do',
  async () => {
    const { url } = await serving({ enable_auth: true, tls: await certificateFiles('a') });
    expect(url).toMatch(/^https:/);
    const ca = await authorityCertificate();
    const { cert, key } = await operatorCertificate();
    expect(await secureStatusOf(`${url}/status`, { ca })).toBe(withoutToken);
    expect(await secureStatusOf(`${url}/status`, { ca, cert, key })).toBe(200);
  },
];

export const adminTls: Observations<NonNullable<AdminAPIConfig['tls']>> = {
  cert_file: https,
  key_file: https,
  ca_file: https,
  crl_file: revokes,
  min_tls_version: followsPolicy,
  cipher_suites: followsPolicy,
};
