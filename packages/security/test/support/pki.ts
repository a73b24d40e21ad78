import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { type ConnectionOptions, connect, createServer, type TLSSocket } from 'node:tls';
import { type TlsFilesOptions, tlsFiles } from '@raft/security';
import { onTestFinished, type TestContext } from 'vitest';
import { OpensslFiles } from '../../../../tooling/vitest/openssl.ts';
import { recordingLogger } from './logger.js';

/** Certificates and revocation lists that openssl makes. */
export class Pki extends OpensslFiles {
  /** A root of its own, whose name is that of all others. */
  root(name: string, key = 'ec -pkeyopt ec_paramgen_curve:P-256'): void {
    this.run(`req -x509 -newkey ${key} -nodes -keyout ${name}.key -out ${name}.crt -subj /CN=root -days 30`);
  }

  /** Certifies the name and key of the certificate `of` again, as `name`. */
  reissue(name: string, of: string, issuer: string, more = '-days 20'): void {
    this.#request(of);
    const signer = `-CA ${issuer}.crt -CAkey ${issuer}.key -CAcreateserial`;
    this.run(`x509 -req -in request ${signer} -extfile extensions ${more} -out ${name}.crt`);
  }

  /** Only `openssl ca` takes dates in every version. */
  reissueExpired(name: string, of: string, issuer: string): void {
    this.#request(of);
    const dates = '-startdate 20200101000000Z -enddate 20200102000000Z';
    this.run(`${this.#ca(issuer)} -batch -notext -outdir . -in request -extfile extensions ${dates} -out ${name}.crt`);
  }

  /** The authority's list of these certificates, as PEM. */
  list(authority: string, revoked: readonly string[], { flags = '-crldays 1', extensions = '' } = {}): string {
    const ca = this.#ca(authority, extensions);
    for (const name of revoked) this.run(`${ca} -revoke ${name}.crt -crl_reason keyCompromise`);
    return this.run(`${ca} -gencrl ${flags}`).toString();
  }

  #request(of: string): void {
    this.write('extensions', `basicConstraints=CA:${new X509Certificate(this.text(`${of}.crt`)).ca}`);
    this.run(`x509 -x509toreq -in ${of}.crt -signkey ${of}.key -out request`);
  }

  /** The start of a command of `openssl ca`, with an empty database. */
  #ca(authority: string, more = ''): string {
    const own = [
      'database=index.txt',
      'unique_subject=no',
      'default_md=default',
      'policy=any',
      'rand_serial=yes',
      more,
    ];
    this.write('index.txt', '');
    this.write('ca.cnf', ['[ca]', 'default_ca=own', '[any]', 'commonName=supplied', '[own]', ...own].join('\n'));
    return `ca -config ca.cnf -cert ${authority}.crt -keyfile ${authority}.key`;
  }
}

export const derOf = (pem: string): Buffer => Buffer.from(pem.replace(/-----.*-----/g, ''), 'base64');

/** A server on loopback with the certificate `server`, whose connections `tlsFiles` guards. */
export async function guardedServer(
  pki: Pki,
  options: Partial<TlsFilesOptions>,
  { onExpiring = undefined, outlivesExpiry = false } = {},
) {
  const logger = recordingLogger();
  const own = { certFile: pki.path('server.crt'), keyFile: pki.path('server.key'), caFile: pki.path('root.crt') };
  const files = tlsFiles({ ...own, checkIntervalMs: 0, logger, ...options });
  const server = createServer({ ...files.current, requestCert: true, rejectUnauthorized: false });
  const clients: TLSSocket[] = [];
  onTestFinished(() => {
    files.close();
    server.close();
    for (const client of clients) client.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;

  /** The server's end of a new connection, and `valid` or why its certificate is not. The server keeps its first authorities. */
  async function openWith(more: ConnectionOptions, name: string, ...sent: string[]) {
    const cert = pki.text(...[name, ...sent].map((one) => `${one}.crt`));
    const client = connect({
      host: '127.0.0.1',
      port,
      cert,
      key: pki.text(`${name}.key`),
      rejectUnauthorized: false,
      ...more,
    });
    clients.push(client.on('error', () => {}));
    const [socket] = await once(server, 'secureConnection');
    socket.on('error', () => {});
    files.guardConnection!(socket, { outlivesExpiry, onExpiring });
    return { socket, client, result: socket.authorized ? 'valid' : String(socket.authorizationError) };
  }
  const open = (name: string, ...sent: string[]) => openWith({}, name, ...sent);
  const resultOf = async (name: string, ...sent: string[]) => (await open(name, ...sent)).result;
  return { files, lines: logger.lines, server, port, open, openWith, resultOf };
}

/** Skips the test on a Node whose servers hide the intermediates that a client sends. */
export async function needsChains({ skip }: Pick<TestContext, 'skip'>): Promise<void> {
  const pki = new Pki();
  onTestFinished(() => pki.remove());
  pki.issue('server', { subject: '/CN=server' });
  const { socket } = await (await guardedServer(pki, {})).open('server', 'root');
  skip(socket.getPeerX509Certificate().issuerCertificate === undefined, 'this Node hides the chain');
}
