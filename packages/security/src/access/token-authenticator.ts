import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { Principal } from '@raft/base';
import { configError } from '../errors.js';
import { credentialRoles, type GrantedRole, isCredentialRole, isRole } from './roles.js';
import { minSecretLength } from './strength.js';

export interface AccessToken {
  /** The name in the audit log. With the role `user`, also the name of that user. */
  readonly name: string;
  readonly role: GrantedRole;
  /** The secret. Make it long and random: `openssl rand -base64 32`. Beyond loopback, it needs 16 characters or more. */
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
  /** The token's owner; `undefined` for an unknown token, a user's and a monitor's. Compares in constant time. */
  authenticate(token: string): Principal | undefined;
  /** @internal The name in a token with the role `user`. */
  userOf?(token: string): string | undefined;
  /** @internal The name in a token with the role `monitor`. */
  monitorOf?(token: string): string | undefined;
  /** @internal The names of the tokens that are too short for use beyond loopback. */
  shortTokens?(): readonly string[];
  /**
   * Replaces all tokens atomically.
   *
   * @throws {RaftError} `RAFT_INVALID_CONFIG`; the old tokens then stay valid.
   */
  replace(options: TokenOptions): void;
}

interface KnownToken extends Omit<AccessToken, 'token'> {
  readonly digest: Buffer;
}

function* problemsOf(tokens: readonly AccessToken[]): Generator<string> {
  const seen = new Set<string>();
  for (const [at, { token, role, name }] of tokens.entries()) {
    const which = `token ${typeof name === 'string' && name !== '' ? name : `number ${at + 1}`}`;
    if (typeof name !== 'string' || name === '') yield `${which}: must have a name`;
    if (!isCredentialRole(role)) {
      yield `${which}: role must be one of ${credentialRoles.join(', ')}, not ${String(role)}`;
    }
    if (typeof token !== 'string' || token === '') yield `${which}: must not be empty`;
    else if (seen.has(token)) yield `${which}: is the same as another one`;
    seen.add(token);
  }
}

class Tokens implements TokenAuthenticator {
  /** Random for each instance, so that the digests are useless elsewhere. */
  readonly #secret = randomBytes(32);
  #known: readonly KnownToken[] = [];
  #hasUsers = false;
  #short: readonly string[] = [];

  constructor(options: TokenOptions) {
    this.replace(options);
  }

  authenticate(token: string): Principal | undefined {
    const found = this.#find(token);
    return found === undefined || !isRole(found.role) ? undefined : { name: found.name, role: found.role };
  }

  userOf(token: string): string | undefined {
    const found = this.#hasUsers ? this.#find(token) : undefined;
    return found?.role === 'user' ? found.name : undefined;
  }

  monitorOf(token: string): string | undefined {
    const found = this.#find(token);
    return found?.role === 'monitor' ? found.name : undefined;
  }

  shortTokens(): readonly string[] {
    return this.#short;
  }

  replace({ apiKey, tokens = [] }: TokenOptions): void {
    const all = apiKey === undefined ? tokens : [{ token: apiKey, name: 'api-key', role: 'admin' as const }, ...tokens];
    const problems = [...problemsOf(all)];
    if (problems.length > 0) throw configError('access tokens', problems);
    this.#known = all.map(({ token, name, role }) => ({ name, role, digest: this.#digestOf(token) }));
    this.#short = all.filter(({ token }) => token.length < minSecretLength).map(({ name }) => name);
    this.#hasUsers = all.some(({ role }) => role === 'user');
  }

  #find(token: string): KnownToken | undefined {
    const digest = this.#digestOf(token);
    let found: KnownToken | undefined;
    // No early exit: the time must not depend on the match.
    for (const known of this.#known) if (timingSafeEqual(known.digest, digest)) found = known;
    return found;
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
