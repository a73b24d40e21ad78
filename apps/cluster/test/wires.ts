import { join } from 'node:path';
import type { Config } from '@raft/config';
import { createAuthority, issueCertificate, writeCertificateFiles } from '@raft/security';

/**
 * How the members of a test talk: `grpc` or `tcp`, each with `+tls` (a certificate for every member) and `+deflate`
 * (compression) if it is so wanted. The certificates are valid for a year, of which `days` are left.
 */
export async function wire(name: string, folder: string, members: readonly { readonly id: string }[], days = 365) {
  const [type, ...features] = name.split('+');
  if (type !== 'grpc' && type !== 'tcp') throw new Error(`a wire begins with grpc or tcp, not with ${type}`);
  const hasTls = features.includes('tls');
  if (hasTls) await writeCertificates(folder, members, days);
  const transport = { type, enable_compression: features.includes('deflate'), compression_threshold: 64 } as const;
  return (id: string): Partial<Config> => ({
    transport,
    ...(hasTls && { security: { enable_mtls: true, ...filesOf(folder, id) } }),
  });
}

/** Where a member's certificate and key are, and the authorities that it trusts; the authority's own are under `ca`. */
export function filesOf(folder: string, id: string) {
  const file = (name: string): string => join(folder, 'certs', name);
  return { cert_file: file(`${id}.crt`), key_file: file(`${id}.key`), ca_file: file('ca.crt') };
}

async function writeCertificates(
  folder: string,
  members: readonly { readonly id: string }[],
  days: number,
): Promise<void> {
  const authority = await createAuthority({ keyBits: 2048 });
  const { cert_file: certFile, key_file: keyFile } = filesOf(folder, 'ca');
  await writeCertificateFiles({ certFile, keyFile }, authority);
  for (const { id: nodeId } of members) {
    const files = filesOf(folder, nodeId);
    const notBefore = new Date(Date.now() - (365 - days) * 86_400_000);
    const credentials = await issueCertificate({ authority, nodeId, hosts: ['127.0.0.1'], days: 365, notBefore });
    await writeCertificateFiles({ certFile: files.cert_file, keyFile: files.key_file }, credentials);
  }
}
