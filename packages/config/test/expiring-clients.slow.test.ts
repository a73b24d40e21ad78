import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { Agent, get } from 'node:https';
import { expect, it, onTestFinished, vi } from 'vitest';
import { certificateFiles, operatorCertificate } from './support/certificates.js';
import { pemsIn, securedMember } from './support/secured-member.js';

vi.setConfig({ testTimeout: 60_000 });

async function setUp() {
  const { cert_file: certFile, key_file: keyFile, ca_file: caFile } = await certificateFiles('a');
  const { ports } = await securedMember(pemsIn({ certFile, keyFile, caFile }));
  const client = await operatorCertificate();
  const expiry = Date.parse(new X509Certificate(client.cert).validTo);
  onTestFinished(() => void vi.useRealTimers());
  return { ports, client, setSecondsLeft: (seconds) => vi.setSystemTime(expiry - seconds * 1_000) };
}

it.each([
  ['admin', '/consensus/livez'],
  ['etcd', '/version'],
])('the %s port ends keep-alive shortly before a certificate expires, and fails no request', async (name, path) => {
  const { ports, client, setSecondsLeft } = await setUp();
  const agent = new Agent({ keepAlive: true, ...client });
  onTestFinished(() => agent.destroy());
  async function nextHeader() {
    const [response] = await once(get(`https://127.0.0.1:${ports[name]}${path}`, { agent }), 'response');
    await once(response.resume(), 'end');
    expect(response.statusCode).toBe(200);
    return response.headers.connection;
  }
  let header = await nextHeader();
  expect(header).toBe('keep-alive');
  setSecondsLeft(5);
  while (header === 'keep-alive') header = await nextHeader();
  expect(header).toBe('close');
});

it("etcd's port sends GOAWAY first, finishes a call in flight, and ends a stream at the expiry", async () => {
  const { ports, client, setSecondsLeft } = await setUp();
  const session = connect(`https://127.0.0.1:${ports.etcd}`, client).on('error', () => {});
  onTestFinished(() => session.destroy());
  const [call, watch] = ['Maintenance/Status', 'Watch/Watch'].map((method) => {
    const headers = { ':method': 'POST', ':path': `/etcdserverpb.${method}`, 'content-type': 'application/grpc' };
    return session.request(headers).resume();
  });
  await once(session, 'localSettings');
  await new Promise((resolve) => session.ping(resolve));
  setSecondsLeft(5);
  await once(session, 'goaway');
  const emptyMessage = Buffer.alloc(5);
  const [trailers] = await once(call.end(emptyMessage), 'trailers');
  expect([trailers['grpc-status'], watch.closed]).toEqual(['0', false]);
  setSecondsLeft(-2);
  await new Promise((resolve) => watch.on('error', () => {}).on('close', resolve));
});
