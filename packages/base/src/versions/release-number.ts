/** Members, clients and the processes of a directory work with those of the previous release, and with nothing older. */
import { RaftError } from '../contracts/errors.js';

interface Release {
  /** What it states in its hellos: 14 for 0.14. */
  readonly number: number;
  /** A newer peer decides for itself. `predates0130`: a hello without a number lacks something that 0.13.0 sends. */
  isTooOld(stated: number | undefined, predates0130?: boolean): boolean;
  /** `who` is the subject of the message. */
  tooOldError(who: string): RaftError;
}

/** 0.13.0 is the last release that states no number. */
const unstated = 13;
const steps = 'Back up, stop all members and clients, upgrade them, and start them';

function releaseOf(number: number): Release {
  return {
    number,
    isTooOld: (stated, predates0130) => (stated ?? (predates0130 ? unstated - 1 : unstated)) < number - 1,
    tooOldError(who) {
      const message = `${who} runs a release before 0.${number - 1}.0, which cannot work with this one. ${steps}: see docs/guides/upgrading.md#from-an-older-release`;
      return new RaftError('RAFT_UNSUPPORTED_VERSION', message, { fatal: false });
    },
  };
}

/** Each release has its own export, because a package that gets a later base must not claim to be a later release. */
export const release14: Release = /* @__PURE__ */ releaseOf(14);
export const release15: Release = /* @__PURE__ */ releaseOf(15);
