import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { type AddressInfo, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { createAuthority, issueCertificate } from '@raft/security';
import { describe, expect, onTestFinished, test } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';

const fixture = fileURLToPath(new URL('every-client.mjs', import.meta.url));
const authority = await createAuthority();
const hasIpv6 = Object.values(networkInterfaces())
  .flat()
  .some((one) => one?.address === '::1');

/** What a server at `address`, with a certificate for `hosts`, receives from all clients. */
async function callAll(
  address: string,
  hosts: string[],
): Promise<{ paths: string[]; names: string[]; errors: string }> {
  const paths = new Set<string>();
  const names: string[] = [];
  const credentials = await issueCertificate({ authority, nodeId: 'server', hosts });
  const server = createSecureServer({ ...credentials, allowHTTP1: true }, (request, response) => {
    paths.add(request.url.startsWith('/named') ? 'named' : request.url.split('?')[0].split('/').at(-1));
    response.writeHead(403).end();
  }).on('secureConnection', ({ servername }) => names.push(servername || ''));
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => void server.close());
  const folder = newFolder();
  const env = { NODE_EXTRA_CA_CERTS: join(folder, 'ca.pem') };
  writeFileSync(env.NODE_EXTRA_CA_CERTS, authority.cert);
  const url = `https://${isIP(address) === 6 ? `[${address}]` : address}:${(server.address() as AddressInfo).port}`;
  const { stdout } = await promisify(execFile)(process.execPath, [fixture, url, folder], { env });
  return { paths: [...paths].sort(), names, errors: stdout };
}

describe.each(hasIpv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1'])('over TLS to %s', { timeout: 60_000 }, (address) => {
  test('every client connects, and none sends the address as the server name, which Node 26 rejects', async () => {
    const { paths, names, errors } = await callAll(address, [address, '127.0.0.3']);
    expect(paths, errors).toEqual(['Authenticate', 'Range', 'client', 'endpointslices', 'named', 'raft', 'status']);
    expect(names.filter(isIP)).toEqual([]);
  });

  test('no client accepts a certificate that lacks the address', async () => {
    expect((await callAll(address, ['127.0.0.2', 'localhost', 'etcd.invalid'])).paths).toEqual([]);
  });
});
