import { isLoopbackHost } from '@raft/base/helpers';

/** The fewest characters of a token or password that is accepted from beyond loopback. */
export const minSecretLength = 16;

/** Whether a token or password is too short to be used from `address`. An unknown address counts as remote. */
export function isTooShortFrom(address: string, secret: string): boolean {
  return secret.length < minSecretLength && !isLoopbackHost(address);
}
