/** Members, clients and the processes of a directory work with those of the previous release, and with nothing older. */
import { RaftError } from '../contracts/errors.js';

/** The number that this release states in its hellos: 14 for 0.14. */
export const releaseNumber: number = 14;

const oldestRelease = releaseNumber - 1;

/** 0.13.0 is the last release that states no number. */
const unstated = 13;

/**
 * Whether a peer is too old to work with. A newer peer decides for itself.
 * @param stated the number in its hello
 * @param predates0130 whether a hello without a number lacks something that 0.13.0 sends
 */
export function isTooOld(stated: number | undefined, predates0130 = false): boolean {
  return (stated ?? (predates0130 ? unstated - 1 : unstated)) < oldestRelease;
}

/** The error for a peer that `isTooOld`. `who` is the subject of the message. */
export function tooOldError(who: string): RaftError {
  const steps = 'Back up, stop all members and clients, upgrade them, and start them';
  const message = `${who} runs a release before 0.${oldestRelease}.0, which cannot work with this one. ${steps}: see docs/guides/upgrading.md#from-an-older-release`;
  return new RaftError('RAFT_UNSUPPORTED_VERSION', message, { fatal: false });
}
