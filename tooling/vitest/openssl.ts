import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface CertificateRequest {
  /** Default: empty. */
  readonly subject?: string;
  /** The alternative names: `DNS:a,URI:spiffe://b`. */
  readonly names?: string;
  /** Default `serverAuth,clientAuth`. */
  readonly usage?: string;
  /** Instead of `usage` and `isAuthority`: the extensions, one for each line. */
  readonly extensions?: string;
  /** Default 20. With 0, it has expired. */
  readonly days?: number;
  /** The name of the signing authority. Default `root`. */
  readonly issuer?: string;
  readonly isAuthority?: boolean;
  /** Default: P-256, which is fast to generate. */
  readonly isRsa?: boolean;
}

const ecKey = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';

/** A temporary directory with the authority `root`, in which the `openssl` program makes certificates. */
export class OpensslFiles {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'raft-openssl-'));

  constructor() {
    this.run(`req -x509 ${ecKey} -keyout root.key -out root.crt -subj /CN=root -days 30`);
  }

  /** Returns the standard output. */
  run(line: string): Buffer {
    return execFileSync('openssl', line.split(' '), { cwd: this.directory, stdio: 'pipe' });
  }

  path(file: string): string {
    return join(this.directory, file);
  }

  text(...files: string[]): string {
    return files.map((file) => readFileSync(this.path(file), 'utf8')).join('');
  }

  /** Returns the path. */
  write(file: string, content: string | Uint8Array): string {
    writeFileSync(this.path(file), content);
    return this.path(file);
  }

  /** Writes NAME.crt and NAME.key, and returns their paths with that of the root. */
  issue(name: string, request: CertificateRequest): { certFile: string; keyFile: string; caFile: string } {
    const { subject = '/', names, usage = 'serverAuth,clientAuth', issuer = 'root', isAuthority, isRsa } = request;
    const purpose = isAuthority ? 'basicConstraints=critical,CA:TRUE' : `extendedKeyUsage=${usage}`;
    this.write(
      'extensions',
      `${request.extensions ?? purpose}\n${names === undefined ? '' : `subjectAltName=critical,${names}\n`}`,
    );
    this.run(`req -new ${isRsa ? '-newkey rsa:2048 -nodes' : ecKey} -keyout ${name}.key -subj ${subject} -out request`);
    this.run(
      `x509 -req -in request -CA ${issuer}.crt -CAkey ${issuer}.key -CAcreateserial -days ${request.days ?? 20} -extfile extensions -out ${name}.crt`,
    );
    if (request.days === 0) this.waitForExpiry(`${name}.crt`);
    return { certFile: this.path(`${name}.crt`), keyFile: this.path(`${name}.key`), caFile: this.path('root.crt') };
  }

  /** Blocks for the one second in which a certificate of `-days 0` is valid. A recent OpenSSL refuses negative days. */
  waitForExpiry(file: string): void {
    const end = Date.parse(new X509Certificate(this.text(file)).validTo) + 1_000;
    while (Date.now() <= end) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  }

  remove(): void {
    rmSync(this.directory, { recursive: true });
  }
}
