/** A token is `user.login.expiry.signature`, signed with the key of the user's password. Members keep no list of them. */
import { type KeyObject, sign, verify } from 'node:crypto';
import type { AccessView } from '@raft/kv/access';
import { publicKeyOf } from './passwords.js';

/** Clients log in again when they are told that their token is invalid. */
const lifetimeMs = 24 * 60 * 60_000;
const maxKnown = 1_000;

export interface Login {
  readonly user: string;
  /** See `AccessUser`. */
  readonly login: number;
}

export function tokenOf({ user, login }: Login, key: KeyObject): string {
  const claims = [Buffer.from(user).toString('base64url'), login, Date.now() + lifetimeMs].join('.');
  return `${claims}.${sign(null, Buffer.from(claims), key).toString('base64url')}`;
}

export class Tokens {
  /** The tokens whose signature is valid, oldest first. Verifying one takes longer than most requests. */
  readonly #known = new Map<string, Login & { readonly expiresAt: number }>();

  /** Undefined unless the token is valid in this state of the users. */
  loginOf(token: string, { users }: AccessView): Login | undefined {
    const known = this.#known.get(token) ?? this.#verified(token, users);
    if (known === undefined || known.expiresAt < Date.now() || users.get(known.user)?.login !== known.login) {
      return undefined;
    }
    return { user: known.user, login: known.login };
  }

  #verified(token: string, users: AccessView['users']): (Login & { readonly expiresAt: number }) | undefined {
    const [, claims, name = '', login, expiresAt, signature = ''] =
      /^(([\w-]+)\.(\d+)\.(\d+))\.([\w-]{86})$/.exec(token) ?? [];
    const user = Buffer.from(name, 'base64url').toString();
    const key = publicKeyOf(users.get(user)?.passwordHash ?? null);
    if (!claims || !key || !verify(null, Buffer.from(claims), key, Buffer.from(signature, 'base64url'))) {
      return undefined;
    }
    const known = { user, login: Number(login), expiresAt: Number(expiresAt) };
    if (this.#known.size >= maxKnown) this.#known.delete(this.#known.keys().next().value!);
    this.#known.set(token, known);
    return known;
  }
}
