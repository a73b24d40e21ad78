import type { Message } from '@raft/core';
import { inspect } from '../engine/inspect.js';
import type { CloneChecks, Endpoint, Host, World } from '../model.js';
import type { SimulatedProcess } from '../run.js';

/** How long the original must be heard after its clone, so that its messages are no late ones of a process that has ended. */
const overlapMs = 2_500;
/** A member forgets a copy after 15 s without a message. */
const longestGapMs = 12_000;
/** A probe that took longer misleads the member about the time at which its sender began to wait. */
const longestDelayMs = 250;

/** What one run of a member has seen of a clone. */
interface Sighting {
  readonly since: number;
  heardAt: number;
  /** The original has taken part well after `since`. */
  hasOriginalRun: boolean;
  /** The member has had the evidence that makes the clone a copy. */
  isEvident: boolean;
}

interface Watched {
  readonly clone: Host;
  /** It tells the members an address of its own, as a member does that has moved. */
  readonly looksMoved: boolean;
  readonly sightings: Map<SimulatedProcess, Sighting>;
  /** Null until it has reached a member. */
  bootId: string | null;
}

/**
 * Checks that no member records the boot of a clone, or commits its command. That no member stops is checked for every fault.
 *
 * Some copies can take a member's place (docs/internals/identity.md). So when a member is about to send to a clone against
 * which it is promised no protection, the clone is stopped first, and counted in `clonesExcused`.
 */
export class CloneChecker implements CloneChecks {
  /** Clones that have ended stay, because their last messages may be on the way. */
  private readonly watched = new Map<Host, Watched>();
  private readonly commands = new Set<number>();

  constructor(private readonly world: World) {}

  add(clone: Host, { looksMoved }: { readonly looksMoved: boolean }): void {
    this.watched.set(clone, { clone, looksMoved, sightings: new Map(), bootId: null });
  }

  delete(clone: Host): void {
    this.watched.delete(clone);
  }

  newCommandId(): number {
    // The clients' ids are positive.
    const id = -1 - this.commands.size;
    this.commands.add(id);
    return id;
  }

  dialling(member: Endpoint, clone: Host): void {
    if (this.isProtected(member, this.watched.get(clone)!)) return;
    this.world.coverage.clonesExcused++;
    clone.crash(`before ${member.host.id} takes it for ${clone.id}, as it may`);
  }

  receiving(member: Endpoint, from: Host, bootId: string, message: Message, sentAt: number): void {
    const isProbe = message.type === 'callRequest' && message.method === 'identify';
    const watched = this.watched.get(from);
    if (watched !== undefined) {
      watched.bootId = bootId;
      if (isProbe) this.probed(member.run, watched, message.body, sentAt);
    } else if (!isProbe) {
      for (const { clone, sightings } of this.watched.values()) {
        const sighting = clone.id === from.id ? sightings.get(member.run) : undefined;
        if (sighting !== undefined && this.world.now - sighting.since >= overlapMs) sighting.hasOriginalRun = true;
      }
    }
  }

  check(member: Host): void {
    for (const { clone, bootId } of this.watched.values()) {
      if (bootId === null || member.disk.live.get(`p${clone.id}`)?.includes(bootId) !== true) continue;
      this.world.violate('copies are kept out', `${member.id} records the boot of ${clone.name}`);
    }
  }

  applied(member: Host, command: number): void {
    if (!this.commands.has(command)) return;
    this.world.violate('copies are kept out', `${member.id} applies the command ${command} of a clone`);
  }

  private probed(run: SimulatedProcess, { sightings }: Watched, body: string, sentAt: number): void {
    const { now, plan } = this.world;
    if (now - sentAt > longestDelayMs) {
      sightings.delete(run);
      return;
    }
    const known = sightings.get(run);
    const isNew = known === undefined || now - known.heardAt > longestGapMs;
    const sighting = isNew ? { since: now, heardAt: now, hasOriginalRun: false, isEvident: false } : known;
    sightings.set(run, sighting);
    sighting.heardAt = now;
    const { ignoredMs = 0 } = JSON.parse(body) as { readonly ignoredMs?: number };
    // A process that was ignored for less than three election timeouts may have just moved.
    const slowMoveMs = 3 * plan.tuning.electionTimeoutMaxMs * Math.max(1, run.timingFactor);
    const wasIgnoredAtStart = ignoredMs - (now - run.startedAt) > slowMoveMs + overlapMs;
    sighting.isEvident = ignoredMs > 0 && (sighting.hasOriginalRun || wasIgnoredAtStart);
  }

  private isProtected({ run }: Endpoint, { clone, looksMoved, sightings }: Watched): boolean {
    // A node that does not know the id answers any process.
    const members = inspect(run.node)?.replica.log.configuration.members ?? [];
    if (!members.some(({ id }) => id === clone.id)) return false;
    if (!looksMoved) return true;
    // The evidence consists of durations.
    if (this.world.plan.faults.includes('clocks')) return false;
    const sighting = sightings.get(run);
    return sighting?.isEvident === true && this.world.now - sighting.heardAt <= longestGapMs;
  }
}
