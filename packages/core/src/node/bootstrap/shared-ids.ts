import type { Sender } from '@raft/base';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import { isAddress } from '../../log/member-checks.js';
import { copyPage } from '../../util/advice.js';
import type { NodeContext } from '../context/context.js';
import type { ProbeWait } from '../identity/probes.js';
import type { Place } from '../loop/peer-payloads.js';
import type { AddressBook } from './address-book.js';
import { isSamePlace } from './discovered-peers.js';

/** The last messages of a process that has ended may arrive this much later than the first of its successor. */
const lateMs = 2_000;
/** A process that has been quiet for longer than a member's regular probes has ended. */
const recentMs = 15_000;
/** A process that has been ignored for no longer may be a member that has just moved. */
const movingMs = 1_500;
/** Longer than a restart. */
const replaceAfterMs = 60_000;
const logEveryMs = 60_000;
const maxProcesses = 4;

/** A process that runs under a member's id, and is not taken for that member. */
export interface Copy {
  readonly id: string;
  readonly evidence: 'ranBeside' | 'otherCluster';
  /** Null if it has stated no address. */
  readonly place: Place | null;
}

interface Process {
  /** The boot id. */
  readonly life: string;
  readonly since: number;
  heardAt: number;
  /** When it last sent anything but a probe, which only a process does that gets this node's messages. */
  activeAt: number;
  /** For how long the members have ignored it, by its last probe. */
  ignoredMs: number;
  /** When that began. */
  ignoredSince: number;
  /** Why it counts as a copy; null if it does not. */
  evidence: Copy['evidence'] | null;
  /** The address that it has stated, if that was not the dialled one. */
  elsewhere: Place | null;
}

export interface SharedIdsParts extends Pick<NodeContext, 'clock' | 'logger' | 'options'> {
  readonly members: Pick<AddressBook, 'dialled'>;
}

/**
 * Tracks the processes that use each peer's id, and which of them count as copies. Logs when one is still heard well after a
 * later one was heard first.
 */
export class SharedIds {
  /** The processes of each peer, in the order in which they were first heard. */
  readonly #processes = new Map<string, Process[]>();
  readonly #loggedAt = new Map<string, number>();
  readonly #startedAt: number;
  readonly #parts: SharedIdsParts;

  constructor(parts: SharedIdsParts) {
    this.#startedAt = parts.clock.now();
    this.#parts = parts;
  }

  /** Called for every message. */
  heard({ id, incarnation: life }: Sender, isProbe: boolean): void {
    const { clock, members } = this.#parts;
    const now = clock.now();
    const processes = this.#processes.get(id) ?? [];
    const process = processes.findLast((one) => one.life === life);
    if (process !== undefined) {
      process.heardAt = now;
      if (!isProbe) process.activeAt = now;
      if (process !== processes.at(-1)) this.#logOverlap(id, process, processes);
    } else if (members.dialled(id) !== null) {
      const added = {
        life,
        since: now,
        heardAt: now,
        activeAt: isProbe ? Number.NEGATIVE_INFINITY : now,
        ignoredMs: 0,
        ignoredSince: now,
        evidence: null,
        elsewhere: null,
      };
      this.#processes.set(id, [...processes, added].slice(-maxProcesses));
    }
  }

  /**
   * Whether the sender of a probe counts as a copy: another process with its id took part while it was waiting for an answer.
   * What happened before this node started is unknown, so it is enough that the members had ignored it by then.
   */
  isCopy({ id, life }: PeerIdentity, { waitedMs, ignoredMs = 0 }: ProbeWait): boolean {
    const now = this.#parts.clock.now();
    const processes = this.#processes.get(id) ?? [];
    const own = processes.find((one) => one.life === life);
    if (own === undefined) return false;
    if (own.evidence === 'otherCluster') return true;
    // A process that was never admitted keeps its boot id when it restarts. Only a shorter wait shows the restart.
    own.ignoredSince = Math.min(now - ignoredMs, ignoredMs < own.ignoredMs ? now : own.ignoredSince);
    own.ignoredMs = ignoredMs;
    const wasIgnored = this.#wasIgnored(own, now);
    // A copy that is older than this node's membership reports no wait for it.
    const waitingSince = waitedMs === undefined ? own.since + lateMs : now - waitedMs;
    const ranBeside = ignoredMs > 0 && processes.some((other) => other !== own && other.activeAt > waitingSince);
    own.evidence = wasIgnored || ranBeside ? 'ranBeside' : null;
    return own.evidence !== null;
  }

  /** The response that has just come from `place` is that of another cluster's node. */
  answeredForOtherCluster(id: string, place: Place): void {
    const process = this.#lastActive(id);
    if (process === undefined) return;
    process.evidence = 'otherCluster';
    process.elsewhere = place;
  }

  /** A copy of the peer that is still heard; null if there is none. */
  copyOf(id: string): Copy | null {
    const now = this.#parts.clock.now();
    for (const { evidence, heardAt, elsewhere } of this.#processes.get(id) ?? []) {
      if (evidence !== null && now - heardAt < recentMs) return { id, evidence, place: elsewhere };
    }
    return null;
  }

  /** The boot id of the peer's process that has last taken part; null if none has. */
  lifeOf(id: string): string | null {
    return this.#lastActive(id)?.life ?? null;
  }

  stated({ id, life }: PeerIdentity, place: Place): void {
    const process = this.#processes.get(id)?.find((one) => one.life === life);
    const dialled = this.#parts.members.dialled(id);
    if (process === undefined || dialled === null || !isAddress(place.address)) return;
    if (!isSamePlace(place, dialled)) process.elsewhere = place;
  }

  /** Forgets the former peers. */
  poll(): void {
    for (const id of this.#processes.keys()) {
      if (this.#parts.members.dialled(id) !== null) continue;
      this.#processes.delete(id);
      this.#loggedAt.delete(id);
    }
  }

  /**
   * Whether the members ignored the process before this node started. If that was only for seconds, they may have been
   * about to follow a move, so the member gets only the time of a restart to return.
   */
  #wasIgnored({ ignoredSince }: Process, now: number): boolean {
    // The members notice the loss, wait for the stated address, and dial it, each within an election timeout.
    const slowMoveMs = 3 * this.#parts.options.electionTimeoutMaxMs;
    const longestMoveMs = now - this.#startedAt < replaceAfterMs ? movingMs : Math.max(movingMs, slowMoveMs);
    return this.#startedAt - ignoredSince > longestMoveMs;
  }

  #lastActive(id: string): Process | undefined {
    const active = (this.#processes.get(id) ?? []).filter(({ activeAt }) => activeAt > Number.NEGATIVE_INFINITY);
    return active.sort((one, other) => other.activeAt - one.activeAt)[0];
  }

  #logOverlap(id: string, earlier: Process, processes: readonly Process[]): void {
    const { logger, members } = this.#parts;
    const now = earlier.heardAt;
    if (now - (this.#loggedAt.get(id) ?? Number.NEGATIVE_INFINITY) < logEveryMs) return;
    const later = processes
      .slice(processes.indexOf(earlier) + 1)
      .find(({ since, heardAt }) => now - since >= lateMs && now - heardAt < recentMs);
    const dialled = members.dialled(id);
    if (later === undefined || dialled === null) return;
    this.#loggedAt.set(id, now);
    const other = [later.elsewhere, earlier.elsewhere].find((place) => place && !isSamePlace(place, dialled));
    logger.warn(
      { peer: id, address: textOf(dialled), ...(other && { otherAddress: textOf(other) }) },
      `two processes use the id of one member: stop the one that runs on a copy of its data, and keep all data (see ${copyPage})`,
    );
  }
}

function textOf({ address, port }: Place): string {
  return `${address}:${port}`;
}
