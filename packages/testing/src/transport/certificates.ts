import type { TlsCredentials } from '@raft/core';

interface Authority {
  readonly cert: string;
  readonly key: string;
}

/** What the TLS tests need of `@raft/security`. Pass the module itself. */
export interface CertificateTools {
  createAuthority(options: { readonly name: string; readonly keyBits: 2048 }): Promise<Authority>;
  issueCertificate(options: {
    readonly authority: Authority;
    readonly nodeId: string;
    readonly notBefore?: Date;
    readonly days?: number;
  }): Promise<TlsCredentials>;
}

const dayMs = 24 * 60 * 60 * 1000;

/** The certificates of the nodes `a`, `b` and `c`, and some invalid ones. */
export interface TestCertificates {
  readonly trusted: Readonly<Record<string, TlsCredentials>>;
  /** For `a`, by another authority; its holder trusts the right one. */
  readonly foreign: TlsCredentials;
  /** For `a`, valid until yesterday. */
  readonly expired: TlsCredentials;
}

/** Generates the certificates. This takes a second or two, so share them between tests. */
export async function makeCertificates(tools: CertificateTools): Promise<TestCertificates> {
  const make = (name: string) => tools.createAuthority({ name, keyBits: 2048 });
  const [authority, other] = await Promise.all([make('test authority'), make('another authority')]);
  const issue = (nodeId: string) => tools.issueCertificate({ authority, nodeId });
  const lastWeek = { notBefore: new Date(Date.now() - 7 * dayMs), days: 6 };
  const [a, b, c, foreign, expired] = await Promise.all([
    issue('a'),
    issue('b'),
    issue('c'),
    tools.issueCertificate({ authority: other, nodeId: 'a' }),
    tools.issueCertificate({ authority, nodeId: 'a', ...lastWeek }),
  ]);
  return { trusted: { a, b, c }, foreign: { ...foreign, ca: authority.cert }, expired };
}
