import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { invalid } from '../errors.js';
import { isRole, type Role, roles } from './roles.js';

/** An authenticated caller. */
export interface Principal {
  /** The name in the audit log. */
  readonly name: string;
  readonly role: Role;
}

export interface AccessToken extends Principal {
  /** The secret. Make it long and random: `openssl rand -base64 32`. */
  readonly token: string;
}

export interface TokenOptions {
  /** A token of role admin, named `api-key`. */
  readonly apiKey?: string;
  /** Default: none. */
  readonly tokens?: readonly AccessToken[];
}

/** Authenticates callers by token. */
export interface TokenAuthenticator {
  /** The token's owner; `undefined` for an unknown token. Compares in constant time. */
  authenticate(token: string): Principal | undefined;
  /**
   * Replaces all tokens atomically.
   *
   * @throws {RaftError} `RAFT_INVALID_CONFIG`; the old tokens then stay valid.
   */
  replace(options: TokenOptions): void;
}

interface KnownToken extends Principal {
  readonly digest: Buffer;
}

function* problemsOf(tokens: readonly AccessToken[]): Generator<string> {
  const seen = new Set<string>();
  for (const [at, { token, role, name }] of tokens.entries()) {
    const which = `token ${typeof name === 'string' && name !== '' ? name : `number ${at + 1}`}`;
    if (typeof name !== 'string' || name === '') yield `${which}: must have a name`;
    if (!isRole(role)) yield `${which}: role must be one of ${roles.join(', ')}, not ${String(role)}`;
    if (typeof token !== 'string' || token === '') yield `${which}: must not be empty`;
    else if (seen.has(token)) yield `${which}: is the same as another one`;
    seen.add(token);
  }
}

class Tokens implements TokenAuthenticator {
  /** Random for each instance, so that the digests are useless elsewhere. */
  readonly #secret = randomBytes(32);
  #known: readonly KnownToken[] = [];

  constructor(options: TokenOptions) {
    this.replace(options);
  }

  authenticate(token: string): Principal | undefined {
    const digest = this.#digestOf(token);
    let found: Principal | undefined;
    // No early exit: the time must not depend on the match.
    for (const known of this.#known) if (timingSafeEqual(known.digest, digest)) found = known;
    return found && { name: found.name, role: found.role };
  }

  replace({ apiKey, tokens = [] }: TokenOptions): void {
    const all = apiKey === undefined ? tokens : [{ token: apiKey, name: 'api-key', role: 'admin' as const }, ...tokens];
    const problems = [...problemsOf(all)];
    if (problems.length > 0) throw invalid('access tokens', problems);
    this.#known = all.map(({ token, name, role }) => ({ name, role, digest: this.#digestOf(token) }));
  }

  /** Digests have a fixed length, which `timingSafeEqual` needs and which hides the length of the tokens. */
  #digestOf(token: string): Buffer {
    return createHmac('sha256', this.#secret).update(token).digest();
  }
}

/**
 * Authenticates callers by secret tokens, which are compared in constant time and can be replaced at run time.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, listing every problem without revealing a token.
 */
export const tokenAuthenticator = (options: TokenOptions): TokenAuthenticator => new Tokens(options);
