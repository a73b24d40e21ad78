import type { NodeContext } from '../context/context.js';
import type { ProbeWait } from '../identity/probes.js';
import type { Place } from '../loop/peer-payloads.js';
import type { AddressBook } from './address-book.js';

/** A distant member needs some round trips to connect in turn. */
const silentAfterMs = 3_000;
/** Two processes with one id close each other's connections, and addresses are tried in turn. So a gap is no outage. */
const longestGapMs = 10_000;
/** A connection that another process has closed is back sooner. */
const reconnectMs = 2_000;

interface Wait {
  /** When the first connection was made. */
  readonly since: number;
  /** The address of the latest connection. */
  readonly place: Place;
  /** When that connection was lost; Infinity while it is open. */
  closedAt: number;
  /** The total time since then in which the member was down, and so could not answer. */
  readonly downMs: number;
}

export interface SilentMember {
  readonly id: string;
  readonly place: Place;
}

export interface SilentMembersParts extends Pick<NodeContext, 'clock' | 'replica'> {
  readonly members: Pick<AddressBook, 'awaitsAnswer' | 'hasAnswered' | 'dialled'>;
  /** A member has become silent. */
  onSilent(): void;
}

/** The members that accept this node's connections but have not answered it, which is all that a copy sees of them. */
export class SilentMembers {
  readonly #waits = new Map<string, Wait>();
  readonly #reported = new Set<string>();
  readonly #parts: SilentMembersParts;

  constructor(parts: SilentMembersParts) {
    this.#parts = parts;
  }

  get all(): readonly SilentMember[] {
    const ids = this.#parts.replica.others().filter((id) => this.has(id));
    return ids.map((id) => ({ id, place: this.#waits.get(id)!.place }));
  }

  has(id: string): boolean {
    const wait = this.#waits.get(id);
    if (wait === undefined) return false;
    const now = this.#parts.clock.now();
    return Math.min(now, wait.closedAt) - wait.since >= silentAfterMs && now - wait.closedAt < longestGapMs;
  }

  /** For a probe of the peer; empty if it has answered, or if no member keeps this node waiting. */
  waitFor(id: string): ProbeWait {
    if (this.#waits.size === 0 || this.#parts.members.hasAnswered(id)) return {};
    const own = this.#waits.get(id);
    const now = this.#parts.clock.now();
    const ignoredMs = [...this.#waits.values()].map(
      ({ since, closedAt, downMs }) => Math.min(now, closedAt) - since - downMs,
    );
    return { ...(own && { waitedMs: Math.floor(now - own.since) }), ignoredMs: Math.round(Math.max(...ignoredMs)) };
  }

  reachable(id: string): void {
    const { members, clock } = this.#parts;
    const place = members.dialled(id);
    if (place === null || !members.awaitsAnswer(id)) return;
    const now = clock.now();
    const { since = now, closedAt = now, downMs = 0 } = this.#waits.get(id) ?? {};
    const gapMs = now - closedAt > reconnectMs ? now - closedAt : 0;
    this.#waits.set(id, { since, place, closedAt: Number.POSITIVE_INFINITY, downMs: downMs + gapMs });
  }

  unreachable(id: string): void {
    const wait = this.#waits.get(id);
    if (wait !== undefined) wait.closedAt = Math.min(wait.closedAt, this.#parts.clock.now());
  }

  answered(id: string): void {
    this.#waits.delete(id);
    this.#reported.delete(id);
  }

  poll(): void {
    const { members, onSilent } = this.#parts;
    if (this.#waits.size === 0) return;
    for (const id of this.#waits.keys()) if (!members.awaitsAnswer(id)) this.answered(id);
    const added = this.all.filter(({ id }) => !this.#reported.has(id));
    for (const { id } of added) this.#reported.add(id);
    if (added.length > 0) onSilent();
  }
}
