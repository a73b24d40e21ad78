import type { Logger } from '@raft/core';
import type { TlsFiles } from '@raft/security';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';

const passphraseOf = ({ security }: Pick<ResolvedConfig, 'security'>): string | undefined =>
  security.key_passphrase?.reveal();

/**
 * Ties a port's certificate files to the node's reloads. `open` reads them once more, with a passphrase. An older
 * `@raft/security` lacks the methods that are called with `?.`.
 */
export function tlsCompanion(
  credentials: TlsFiles,
  open: (keyPassphrase: string | undefined) => TlsFiles,
  security: ResolvedConfig['security'],
  logger: Logger,
): Companion {
  let passphrase = passphraseOf({ security });
  return {
    followsFiles: true,
    async check(next) {
      const candidate = open(passphraseOf(next));
      candidate.close();
      await credentials.checkReplacement?.(candidate.current);
    },
    async refresh(next) {
      credentials.changePassphrase?.(passphraseOf(next));
      // Until `adopt`, the reload can still be rejected.
      await credentials.reload().finally(() => credentials.changePassphrase?.(passphrase));
    },
    adopt(next) {
      if (passphraseOf(next) === passphrase) return;
      passphrase = passphraseOf(next);
      if (credentials.changePassphrase !== undefined) credentials.changePassphrase(passphrase);
      else logger.warn({}, 'the new security.key_passphrase needs a restart, or a newer @raft/security');
    },
    stop: async () => credentials.close(),
  };
}
