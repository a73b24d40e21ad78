import { readFileSync } from 'node:fs';
import type { TlsCredentials } from '@raft/core';
import { createAuthority, issueCertificate, tlsFiles } from '@raft/security';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sharedAuthority, sharedNode } from './support/authority.js';
import { temporaryDirectory } from './support/directory.js';
import { handshake } from './support/handshake.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000 });

const reference = readFileSync(new URL('../../../docs/reference/security.md', import.meta.url), 'utf8');
const program = (name: string) => readFileSync(new URL(`./guide-${name}.ts`, import.meta.url), 'utf8');

const credentialsOf = (node: string): TlsCredentials => ({
  cert: readFileSync(`${node}/tls.crt`, 'utf8'),
  key: readFileSync(`${node}/tls.key`, 'utf8'),
  ca: readFileSync(`${node}/ca.crt`, 'utf8'),
});

it('the programs of the reference make certificates that nodes accept, and renew one', async () => {
  for (const name of ['make-certificates', 'renew-certificate']) {
    expect(reference).toContain(`\`\`\`ts\n${program(name)}\`\`\``);
  }
  const before = process.cwd();
  process.chdir(temporaryDirectory());
  onTestFinished(() => process.chdir(before));
  await import('./guide-make-certificates.js');
  const old = credentialsOf('node-1');
  await import('./guide-renew-certificate.js');
  const renewed = credentialsOf('node-1');
  expect(renewed.cert).not.toBe(old.cert);
  const seen = await handshake(renewed, credentialsOf('node-2'), 'node-1');
  expect(seen.client.subject.CN).toBe('node-2');
  const files = tlsFiles({ certFile: 'node-1/tls.crt', keyFile: 'node-1/tls.key', caFile: 'node-1/ca.crt' });
  onTestFinished(() => files.close());
  expect(files.expiry().map(({ daysLeft }) => daysLeft)).toEqual([364, 3649]);
});

it('nodes can connect at each step of changing the authority', async () => {
  const old = await sharedNode();
  const authority = await createAuthority({ keyBits: 2048 });
  const both = `${(await sharedAuthority()).cert}${authority.cert}`;
  const trustsBoth = { ...old, ca: both };
  const next = await issueCertificate({ authority, nodeId: 'node-1' });
  const steps: [TlsCredentials, TlsCredentials][] = [
    [old, trustsBoth],
    [trustsBoth, { ...next, ca: both }],
    [{ ...next, ca: both }, next],
  ];
  for (const [one, other] of steps) {
    await handshake(one, other, 'node-1');
    await handshake(other, one, 'node-1');
  }
  await expect(handshake(old, next, 'node-1')).rejects.toThrow();
});
