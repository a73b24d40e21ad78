import { get as getSecurely } from 'node:https';
import { text } from 'node:stream/consumers';
import { CommandRejected } from '@raft/core';
import {
  accessControl,
  createAuthority,
  issueCertificate,
  issueClientCertificate,
  tokenAuthenticator,
} from '@raft/security';
import { beforeAll, describe, expect, it } from 'vitest';
import { apiOf, jsonOf, startApi, startNode, startServer, statusOf } from './support/single-node.js';

const roles = ['monitor', 'read', 'write', 'admin'];
const tokens = roles.map((role) => ({ token: role, name: role, role }));
const newAccess = (options = {}) => accessControl({ authenticator: tokenAuthenticator({ tokens }), ...options });
const as = (token) => ({ authorization: `Bearer ${token}` });

describe('a token', () => {
  it.each([
    [{ authorization: 'Bearer read' }, 'read'],
    [{ authorization: 'bearer   read' }, 'read'],
    [{ 'x-api-key': 'read' }, 'read'],
    [{ authorization: 'Bearer read', 'x-api-key': 'admin' }, 'read'],
    [{ authorization: 'Basic cHJveHk=', 'x-api-key': 'read' }, 'read'],
    [{ authorization: 'NotBearer read' }, null],
    [{ authorization: 'Bearer read admin' }, null],
    [{ authorization: 'read' }, null],
    [{}, null],
  ])('in the headers %j gives the role %s', async (headers, role) => {
    const { get } = await startApi({ access: newAccess() });
    expect(await jsonOf(get('/access', headers))).toMatchObject({ name: role, role });
  });

  it.each(['/events', '/backup'])('that is removed ends its stream of %s', async (path) => {
    const authenticator = tokenAuthenticator({ tokens });
    const { get, node } = await startApi({ access: accessControl({ authenticator }) });
    const removed = await get(path, as('admin'));
    const kept = await get('/events', as('read'));
    authenticator.replace({ tokens: tokens.filter(({ role }) => role !== 'admin') });
    await node.barrier();
    await expect(removed.arrayBuffer()).rejects.toMatchObject({ code: 'RAFT_UNAUTHENTICATED' });
    const reader = kept.body.getReader();
    expect((await reader.read()).done).toBe(false);
    await reader.cancel();
  });

  it('that is removed while the body of a read arrives reads nothing', async () => {
    const authenticator = tokenAuthenticator({ tokens });
    const { api } = await startApi({ access: accessControl({ authenticator }) });
    const pull = (controller) => {
      authenticator.replace({ apiKey: 'another' });
      controller.enqueue(Buffer.from('{"query":null}'));
      controller.close();
    };
    const body = new ReadableStream({ pull }, { highWaterMark: 0 });
    const init = { method: 'POST', headers: as('read'), body, duplex: 'half' };
    expect(
      await statusOf(api.fetch(new Request('http://localhost/consensus/read', init), { address: '127.0.0.1' })),
    ).toBe(401);
  });

  it('is not needed without access control', async () => {
    const { get } = await startApi();
    expect(await jsonOf(get('/access'))).toEqual({ name: null, role: 'admin', reason: null });
  });

  it('cannot be guessed at /access without a limit', async () => {
    const { get } = await startApi({ access: newAccess({ maxFailures: 1 }) });
    await get('/access', as('first'));
    expect(await statusOf(get('/access', as('second')))).toBe(429);
  });
});

describe('the least role', () => {
  it.each(
    Object.entries({
      none: 'GET /livez /readyz /health /openapi.json',
      monitor: 'GET /cluster /health/detailed /status /why /metrics',
      read: 'GET /cluster/history /cluster/log/n1 /map /leader /nodes /nodes/n1 /log /snapshots /configuration /config /events',
      write: 'GET /access/write',
      admin: 'GET /access/admin /backup',
    }).concat([
      ['read', 'POST /read /watch'],
      ['write', 'POST /apply /barrier'],
      ['admin', 'POST /nodes/add /nodes/remove /nodes/update /nodes/replace /nodes/promote /nodes/demote'],
      ['admin', 'POST /leadership/transfer /leadership/stepdown /snapshot /config/reload /config/check'],
      ['admin', 'POST /add-node /remove-node /transfer-leadership'],
    ]),
  )('is %s for %s', async (least, routes) => {
    const { get, post } = await startApi({ access: newAccess() });
    const [method, ...paths] = routes.split(' ');
    const callers = ['none', ...roles];
    // A caller that is let in gets 400 for the unknown parameter, so nothing is carried out.
    const isLetIn = async (path, caller) => {
      const headers = caller === 'none' ? {} : as(caller);
      const response = method === 'GET' ? get(`${path}?unknown`, headers) : post(`${path}?unknown`, {}, headers);
      return [200, 400].includes(await statusOf(response));
    };
    for (const path of paths) {
      const admitted = await Promise.all(callers.map((caller) => isLetIn(path, caller)));
      expect([path, ...callers.filter((_, i) => admitted[i])]).toEqual([
        path,
        ...callers.slice(callers.indexOf(least)),
      ]);
    }
  });

  it('is dropped by openMetrics for the metrics alone', async () => {
    const { get } = await startApi({ access: newAccess(), openMetrics: true });
    const paths = ['/metrics?format=json', '/status', '/backup'];
    expect(await Promise.all(paths.map((path) => statusOf(get(path))))).toEqual([200, 401, 401]);
  });

  it('is in the OpenAPI document, with both ways to send a token', async () => {
    const { get } = await startApi();
    const { paths, components } = await jsonOf(get('/openapi.json'));
    const accessTo = (path) => ({ role: paths[path].get['x-role'], security: paths[path].get.security });
    expect(accessTo('/consensus/livez')).toEqual({ security: [] });
    expect(accessTo('/consensus/backup')).toEqual({ role: 'admin', security: [{ bearer: [] }, { apiKey: [] }] });
    expect(components.securitySchemes).toEqual({
      bearer: { type: 'http', scheme: 'bearer' },
      apiKey: { type: 'apiKey', in: 'header', name: 'X-API-Key' },
    });
  });
});

it('the audit log names the member of a change, marks a dry run, and has no address unless it is given one', async () => {
  const audit = [];
  const apiKey = 'k'.repeat(16);
  const authenticator = tokenAuthenticator({ apiKey });
  const { api } = await startApi({ access: accessControl({ authenticator, onAudit: (record) => audit.push(record) }) });
  const post = (path, body) =>
    api.fetch(
      new Request(`http://localhost/consensus${path}`, {
        method: 'POST',
        headers: as(apiKey),
        body: JSON.stringify(body),
      }),
    );
  await post('/nodes/remove', { node_id: 'n9', dry_run: true });
  await post('/leadership/transfer', { target_node_id: 'n9' });
  expect(audit).toMatchObject([
    { what: 'POST /nodes/remove n9 (dry run)', from: 'unknown' },
    { what: 'POST /leadership/transfer n9', from: 'unknown' },
  ]);
});

it("a state machine's own rejection reaches the caller, and is audited with its code", async () => {
  const audit = [];
  const apply = () => {
    throw new CommandRejected('not today');
  };
  const node = await startNode({ apply, async *snapshot() {}, async restore() {} });
  const { post } = apiOf(node, { access: newAccess({ onAudit: (record) => audit.push(record) }) });
  expect(await jsonOf(post('/apply', { command: 1 }, as('write')))).toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
  expect(audit.map(({ who, changes = [] }) => [who, changes])).toEqual([
    ['write', ['change the state machine "stateMachine" (RAFT_COMMAND_REJECTED)']],
  ]);
});

it("a rejection's reason lacks what JSON would change", async () => {
  const apply = () => {
    throw new CommandRejected('taken', { row: 1, seats: new Set([1]) });
  };
  const { post } = apiOf(await startNode({ apply, async *snapshot() {}, async restore() {} }));
  const { details } = await jsonOf(post('/apply', { command: 1 }));
  expect([details.reason, details.omitted]).toEqual([{ row: 1 }, expect.stringContaining('reason.seats is a Set')]);
});

describe('over TLS', () => {
  let credentials;
  let operator;
  beforeAll(async () => {
    const authority = await createAuthority({ keyBits: 2_048 });
    [credentials, operator] = await Promise.all([
      issueCertificate({ authority, nodeId: 'n1', hosts: ['127.0.0.1'] }),
      issueClientCertificate({ authority, name: 'ada', role: 'write' }),
    ]);
  });

  async function callerAt(tls, client) {
    const { server } = await startServer({ access: newAccess(), tls: { credentials, ...tls } });
    const response = await new Promise((resolve, reject) => {
      getSecurely(`${server.url}/access`, { ca: credentials.ca, agent: false, ...client }, resolve).on('error', reject);
    });
    return JSON.parse(await text(response));
  }

  it('a certificate gives its role', async () => {
    expect(await callerAt({}, operator)).toMatchObject({ name: 'client:ada', role: 'write' });
  });

  it('a token needs no certificate', async () => {
    expect(await callerAt({}, { headers: as('read') })).toMatchObject({ role: 'read' });
  });

  it('a certificate gives no role without `mutual`', async () => {
    expect(await callerAt({ mutual: false }, operator)).toMatchObject({ role: null });
  });

  it('a certificate gives no role if the server does not trust its issuer', async () => {
    const trustsAnother = { credentials: { ...credentials, ca: credentials.cert } };
    expect(await callerAt(trustsAnother, operator)).toMatchObject({ role: null });
  });

  it('a client below `minVersion` is rejected', async () => {
    await expect(callerAt({ minVersion: 'TLSv1.3' }, { maxVersion: 'TLSv1.2' })).rejects.toThrow(/protocol version/);
  });
});
