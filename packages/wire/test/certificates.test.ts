import { X509Certificate } from 'node:crypto';
import type { TlsOptions, TransportContext } from '@raft/core';
import { afterAll, describe, expect, it } from 'vitest';
import { type CertificateRequest, OpensslFiles } from '../../../tooling/vitest/openssl.ts';
import { type Line, recordingLogger } from '../../../tooling/vitest/recording-logger.ts';
import { reportCertificateProblems } from '../src/transport/certificate-check.js';
import { resolveOptions } from '../src/transport/options.js';
import { isNamed } from '../src/transport/peer-names.js';

const pki = new OpensslFiles();
afterAll(() => pki.remove());

function certificate(request: CertificateRequest): string {
  pki.issue('own', request);
  return pki.text('own.crt');
}

describe('peerNames', () => {
  it.each<[string, CertificateRequest, string[]]>([
    ['{id}', { subject: '/CN=a', names: 'DNS:b,DNS:*.svc' }, ['a', 'b']],
    [
      '{id}.raft.svc',
      { subject: '/CN=b.raft.svc', names: 'DNS:a.Raft.SVC,DNS:b.raftxsvc,DNS:b.raft.svc.other' },
      ['a'],
    ],
    ['{id}.raft.svc', { subject: '/CN=a.raft.svc' }, ['a']],
    ['{id}.raft.svc', { subject: '/CN=a', names: 'DNS:*.raft.svc' }, []],
    ['pod-{id}.raft.svc', { names: 'DNS:pod-b.raft.svc' }, ['b']],
    ['*.raft.svc', { names: 'DNS:*.raft.svc' }, ['a', 'A', 'b']],
    ['*.raft.svc', { names: 'DNS:a.raft.svc' }, []],
    [
      'spiffe://x.org/raft/{id}',
      { names: 'URI:spiffe://x.org/raft/a,URI:spiffe://y.org/raft/b,URI:spiffe://x.org/raft/a/b' },
      ['a'],
    ],
    ['spiffe://x.org/sa/raft', { names: 'URI:spiffe://x.org/sa/raft' }, ['a', 'A', 'b']],
  ])('%s makes %j valid for %j', (rule, request, ids) => {
    const own = new X509Certificate(certificate(request));
    expect(['a', 'A', 'b', '*', 'a/b', ''].filter((id) => isNamed(own, id, [rule]))).toEqual(ids);
  });

  it.each([[[]], [['{node}.svc']], [['a.*.svc']], [['*']], [['spiffe://x.org/*']], ['{id}']])(
    'rejects %j',
    (peerNames) => {
      const tls = { credentials: { cert: '', key: '' }, peerNames: peerNames as string[] };
      expect(() => resolveOptions('tcp', { tls })).toThrow('peerNames: must be a list of names such as');
    },
  );
});

describe('the check of the own certificate', () => {
  pki.issue('middle', { subject: '/CN=middle', isAuthority: true });
  const root = pki.text('root.crt');
  const middle = pki.text('middle.crt');
  const good = certificate({ names: 'DNS:a' });
  const below = certificate({ names: 'DNS:a', issuer: 'middle' });

  function logged(cert: string, ca: string | undefined, options: Partial<TlsOptions> = {}, days = 0): string {
    const lines: Line[] = [];
    const clock = { wallNow: () => Date.now() + days * 86_400_000 };
    const context = { logger: recordingLogger(lines), identity: { nodeId: 'a' }, clock } as TransportContext;
    reportCertificateProblems({ credentials: { cert, key: '', ...(ca !== undefined && { ca }) }, ...options }, context);
    return lines.map(({ message }) => message).join('\n');
  }

  it('is silent for set-ups that work', () => {
    expect(logged(good, root)).toBe('');
    expect(logged(below + middle, root)).toBe('');
    expect(logged(below, middle + root)).toBe('');
    expect(logged(certificate({ names: 'DNS:a', usage: 'serverAuth' }), root, { mutual: false })).toBe('');
    expect(logged(root, root, { peerNames: ['root'] })).toBe('');
    expect(logged(below, undefined, { skipVerify: true })).toBe('');
  });

  it('names a missing key usage', () => {
    expect(logged(certificate({ names: 'DNS:a', usage: 'serverAuth' }), root)).toContain("lacks 'clientAuth'.");
    expect(logged(certificate({ names: 'DNS:a', usage: 'clientAuth' }), root)).toContain("lacks 'serverAuth'.");
  });

  it('names the missing link of a chain', () => {
    expect(logged(below, middle)).toContain("has 'CN=middle', but not its root. Add the certificate of 'CN=root'");
    expect(logged(below, root)).toContain("lacks the issuer 'CN=middle'");
    expect(logged(good + root, middle)).toContain("its root 'CN=root' is not in the CA file");
  });

  it('names what has expired or is not yet valid', () => {
    expect(logged(good, root, {}, 25)).toMatch(/^[^\n]*: it expired on [^\n]*$/);
    expect(logged(good, root, {}, 35)).toContain("its authority 'CN=root' expired");
    expect(logged(good, root, {}, -1)).toContain('it is not valid before');
  });

  it('suggests a rule for a name that is not the id', () => {
    expect(logged(certificate({ names: 'DNS:raft.svc,DNS:a.raft.svc' }), root)).toMatch(
      /needs a\. .* to \['\{id\}.raft.svc'\]$/,
    );
    expect(logged(certificate({ names: 'DNS:*.raft.svc' }), root)).toContain(
      "['*.raft.svc'], with which its holder can act as any node",
    );
  });
});
