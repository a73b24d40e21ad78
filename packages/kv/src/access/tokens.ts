/** The tokens of users. They are random, so a plain hash keeps them safe in the log and in backups. */
import { createHash, randomBytes } from 'node:crypto';

const mark = 'raft-user.';

export const isUserToken = (token: string): boolean => token.startsWith(mark);

export const hashOfToken = (token: string): string => createHash('sha256').update(token).digest('hex');

/** The short id by which a user's token is listed and revoked. */
export const tokenIdOf = (hash: string): string => hash.slice(0, 8);

export function newUserToken(): { readonly token: string; readonly hash: string; readonly id: string } {
  const token = mark + randomBytes(32).toString('base64url');
  const hash = hashOfToken(token);
  return { token, hash, id: tokenIdOf(hash) };
}
