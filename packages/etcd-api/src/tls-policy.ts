import { createSecureContext } from 'node:tls';
import type { TlsOptions } from '@raft/core';

/** The versions and ciphers that the port accepts. */
export type TlsPolicy = Pick<TlsOptions, 'minVersion' | 'ciphers'>;

/** Without the options that are not set, so that Node's defaults apply. */
export const policyIn = ({ minVersion, ciphers }: TlsPolicy): TlsPolicy => ({
  ...(minVersion !== undefined && { minVersion }),
  ...(ciphers !== undefined && { ciphers }),
});

export function* policyProblems({ minVersion = 'TLSv1.2', ciphers }: TlsPolicy): Generator<string> {
  if (!['TLSv1.2', 'TLSv1.3'].includes(minVersion)) yield 'tls.minVersion must be TLSv1.2 or TLSv1.3';
  try {
    if (ciphers !== undefined) createSecureContext({ ciphers });
  } catch (error) {
    yield `tls.ciphers must have names that \`openssl ciphers\` lists (${(error as Error).message})`;
  }
}
