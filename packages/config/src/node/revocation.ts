import { RaftError } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

interface Files {
  readonly ca_file?: string | undefined;
  readonly crl_file?: string | undefined;
}

/** The revocation list of a port. A port without authorities checks no certificate, and so has none. */
export function crlFileOf({ ca_file, crl_file }: Files, security: ResolvedConfig['security']): string | undefined {
  return ca_file === undefined ? undefined : (crl_file ?? security.crl_file);
}

/**
 * Throws if there is a list that `part` would ignore, as older packages do without a word. Their versions are not known in a bundle, so
 * each part that enforces a list has a member to show it.
 */
export function checkEnforces(crlFile: string | undefined, part: object, packageName: string): void {
  if (crlFile === undefined || 'guardConnection' in part || 'guardsConnections' in part) return;
  const problem = `the installed ${packageName} is too old to enforce "crl_file", and would accept revoked certificates`;
  throw new RaftError('RAFT_INVALID_CONFIG', `${problem}: upgrade it`, { details: { packages: [packageName] } });
}
