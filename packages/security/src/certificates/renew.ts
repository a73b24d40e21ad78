import type { TlsCredentials } from '@raft/core';
import { invalid } from '../errors.js';
import { keyProblems } from './authority.js';
import { inspectCertificates } from './inspect.js';
import { type IssueOptions, issueTo } from './issue.js';
import { validityProblems } from './validity.js';

export interface RenewOptions extends IssueOptions {
  /** The certificate to replace, as PEM. It may have expired. */
  readonly cert: string;
}

/**
 * Issues a new key and certificate with the names and role of `cert`, which stays valid until it expires. A node's id
 * is added to the DNS names if it was only the common name.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for invalid options, or when the authority cannot sign.
 */
export async function renewCertificate(options: RenewOptions): Promise<TlsCredentials> {
  const problems = [...validityProblems(options), ...keyProblems(options.keyBits)];
  const [old] = inspectCertificates(options.cert);
  if (old?.isAuthority) {
    problems.push(
      'cert: is an authority. Make a new one, and have the nodes trust both until all certificates are new',
    );
  }
  if (old === undefined || problems.length > 0) throw invalid('renewCertificate', problems);
  const isNode = old.nodeId !== undefined && old.role === undefined;
  return issueTo(isNode ? { ...old, hosts: [...new Set([old.nodeId, ...old.hosts])] } : old, options);
}
