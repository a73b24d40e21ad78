import type { AddressProblem, PeerAddress, RaftError } from '@raft/core';
import { familyProblem, handshakeProblem } from './address-problem.js';
import type { Environment } from './environment.js';

export type LinkLog = (level: 'debug' | 'info' | 'warn', message: string) => void;

/** A connection or a dial that has failed. */
export interface LinkFailure {
  readonly peer: PeerAddress;
  readonly reason: RaftError;
  readonly problem: AddressProblem | undefined;
  /** Whether the connection was up, and had lasted. */
  readonly after: 'dial' | 'brief connection' | 'stable connection';
  /** The failures since the last connection, including this one. */
  readonly failures: number;
  readonly hasEverConnected: boolean;
}

/** After this many short-lived connections in a row, further connections are logged at debug level. */
const loggedFlaps = 3;
const startGraceMs = 10_000;

/** Nodes never start at the same moment, so a peer that is not listening yet causes no warning at first. */
function isStillStarting(reason: RaftError, waitedMs: number): boolean {
  const code = (reason.cause as NodeJS.ErrnoException | undefined)?.code;
  return waitedMs < startGraceMs && (code === 'ECONNREFUSED' || code === 'ENOTFOUND');
}

/** Words the failures of one link, and logs a peer that is down once, not at every attempt. It never decides when to dial. */
export class LinkDiagnosis {
  /** Connections in a row that were lost before they were stable. */
  #flaps = 0;
  #lastFailure: string | undefined;
  /** Whether the last failure broke off a handshake. Keeping its error would keep the connection and its unsent data in memory. */
  #wasBrokenOff = false;
  #firstFailedAt: number | undefined;

  constructor(
    private readonly environment: Environment,
    private readonly log: LinkLog,
  ) {}

  connected(): void {
    this.#lastFailure = undefined;
    this.#wasBrokenOff = false;
    this.#firstFailedAt = undefined;
    this.log(this.#flaps > loggedFlaps ? 'debug' : 'info', 'connected');
  }

  /** Call it once for each failure. Returns a problem if the settings of the two nodes may differ. */
  problemOf(peer: PeerAddress, reason: RaftError): AddressProblem | undefined {
    const problem = handshakeProblem(peer.id, reason, this.#wasBrokenOff);
    this.#wasBrokenOff = reason.details.isBrokenOff === true;
    return problem;
  }

  failed(failure: LinkFailure): void {
    const { after, reason } = failure;
    if (after !== 'dial') this.#flaps = after === 'stable connection' ? 0 : this.#flaps + 1;
    if (after !== 'dial' && this.#flaps > loggedFlaps) this.log('debug', reason.message);
    else this.#logFailure(failure);
  }

  #logFailure({ peer, reason, problem: mismatch, failures, hasEverConnected }: LinkFailure): void {
    const { clock } = this.environment.context;
    this.#firstFailedAt ??= clock.now();
    // A peer that restarts closes its connections once, and is then not listening for a while.
    const waitedMs = clock.now() - this.#firstFailedAt;
    const hasLeft =
      hasEverConnected && waitedMs < startGraceMs && this.#flaps <= 1 && reason.details.mayBeRestart === true;
    if (hasLeft || isStillStarting(reason, waitedMs)) {
      this.log(failures === 1 ? 'info' : 'debug', reason.message);
      return;
    }
    const problem = mismatch ?? (hasEverConnected ? undefined : familyProblem(peer.address, this.environment));
    // The rejection of a release has the upgrade steps already.
    const isExplained = problem === undefined || reason.code === 'RAFT_UNSUPPORTED_VERSION';
    const message = reason.message + (isExplained ? '' : `; ${problem.message}: ${problem.nextStep}`);
    // A handshake that is broken off ends in a close or a reset at random, so the difference is not worth a new warning.
    const failure = mismatch !== undefined && reason.details.isBrokenOff === true ? mismatch.message : reason.message;
    const isNews = failure !== this.#lastFailure && reason.details.retryAfterMs === undefined;
    if (isNews) this.#lastFailure = failure;
    this.log(isNews ? 'warn' : 'debug', message);
  }
}
