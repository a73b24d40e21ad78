import tls from 'node:tls';
import { key, optionalKey } from '../schema/key.js';
import { choice, list, text } from '../schema/value-type.js';

const spellings = { 12: 'TLSv1.2', tls12: 'TLSv1.2', 13: 'TLSv1.3', tls13: 'TLSv1.3' } as const;

/** Node's flags can raise the default, but not lower it. */
export const defaultTlsVersion = tls.DEFAULT_MIN_VERSION === 'TLSv1.3' ? 'TLSv1.3' : 'TLSv1.2';

/** The keys that each port with TLS has. `port` completes "accepted …". */
export const tlsPolicyKeys = (port: string) => ({
  min_tls_version: key(
    `The oldest version of TLS that is accepted ${port}. Node's \`--tls-min-v1.3\` raises the default.`,
    choice(['TLSv1.2', 'TLSv1.3'], spellings),
    defaultTlsVersion,
  ),
  cipher_suites: optionalKey(
    `The ciphers that are accepted ${port}, by OpenSSL's names and in order of preference.`,
    list(text()),
    {
      otherwise: "Node's",
    },
  ),
});
