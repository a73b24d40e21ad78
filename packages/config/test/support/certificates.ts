import { createAuthority, issueCertificate, issueClientCertificate, revokeCertificates } from '@raft/security';
import { fileWith } from './files.js';

/** Made once for a test file: new keys take seconds. */
const authority = once(() => createAuthority({ keyBits: 2_048 }));
const operator = once(async () =>
  issueClientCertificate({ authority: await authority(), name: 'operator', role: 'admin' }),
);
const nodes = new Map<string, () => ReturnType<typeof issueCertificate>>();

function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => {
    made ??= make();
    return made;
  };
}

/** The certificate of the authority that has signed all others here. */
export const authorityCertificate = async (): Promise<string> => (await authority()).cert;

/** A certificate of a client with the role `admin`. */
export const operatorCertificate = operator;

/** The file of a list that revokes these certificates; it is gone after the test. */
export const listFile = async (...certs: string[]): Promise<string> =>
  fileWith(revokeCertificates({ authority: await authority(), certs }).crl);

/** The files of a node's certificate, as a configuration names them; they are gone after the test. */
export async function certificateFiles(nodeId: string) {
  const issue =
    nodes.get(nodeId) ??
    once(async () => issueCertificate({ authority: await authority(), nodeId, hosts: ['127.0.0.1'] }));
  nodes.set(nodeId, issue);
  const { cert, key } = await issue();
  return { cert_file: fileWith(cert), key_file: fileWith(key), ca_file: fileWith(await authorityCertificate()) };
}
