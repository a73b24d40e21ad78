import { type Configuration, type Member, RaftError } from '@raft/base';
import { newerFormat } from '@raft/base/internal';

/** The configuration of a node that belongs to no cluster. */
export const emptyConfiguration: Configuration = Object.freeze({
  members: [],
  voters: [],
  oldVoters: null,
  learners: [],
});

/** A configuration in which all `members` vote. `origin` is the cluster UUID. */
export function votersOnly(members: readonly Member[], origin?: string): Configuration {
  const sorted = [...members].sort(byId);
  const voters = sorted.map((member) => member.id);
  return { members: sorted, voters, oldVoters: null, learners: [], ...(origin !== undefined && { origin }) };
}

export function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

export function isVoter(configuration: Configuration, id: string): boolean {
  return configuration.voters.includes(id) || (configuration.oldVoters?.includes(id) ?? false);
}

/**
 * Whether the member receives the log without voting. A voter that is being demoted still votes, so it is not a learner
 * yet.
 */
export function isLearner(configuration: Configuration, id: string): boolean {
  return configuration.learners.includes(id) && !isVoter(configuration, id);
}

export function memberOf(configuration: Configuration, id: string): Member | undefined {
  return configuration.members.find((member) => member.id === id);
}

/**
 * Encodes a configuration entry, deterministically. `timeJumpMs` is set in the first entry after a restore or recovery:
 * cluster time jumps by this much there, without ageing client sessions.
 */
export function encodeConfiguration(configuration: Configuration, timeJumpMs?: number): Uint8Array {
  const { members, voters, oldVoters, learners, removed, origin } = configuration;
  return Buffer.from(JSON.stringify({ members, voters, oldVoters, learners, removed, origin, timeJumpMs }));
}

export function timeJumpOf(data: Uint8Array): number {
  return (JSON.parse(Buffer.from(data).toString('utf8')) as { readonly timeJumpMs?: number }).timeJumpMs ?? 0;
}

/** The inverse of `encodeConfiguration`. The checksum was verified, so invalid data mean a bug or a newer version. */
export function decodeConfiguration(data: Uint8Array): Configuration {
  const value = parsed(Buffer.from(data).toString('utf8'));
  if (!isConfiguration(value)) throw newerFormat('a configuration entry has a format');
  const { timeJumpMs: _, ...configuration }: Configuration & { readonly timeJumpMs?: number } = value;
  return configuration;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isConfiguration(value: unknown): value is Configuration {
  if (typeof value !== 'object' || value === null) return false;
  const fields = value as Partial<Record<keyof Configuration, unknown>>;
  const { members, voters, oldVoters, learners, removed, origin } = fields;
  if (origin !== undefined && typeof origin !== 'string') return false;
  if (!Array.isArray(members) || !isIds(voters) || !isIds(learners)) return false;
  return (oldVoters === null || isIds(oldVoters)) && (removed === undefined || isIds(removed));
}

function isIds(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((id) => typeof id === 'string');
}

interface Placed {
  /** The index of the configuration's entry; 0 for the empty configuration. */
  readonly index: number;
  readonly configuration: Configuration;
}

/**
 * The configurations of a log, oldest first. The last is in effect as soon as it is appended; a truncation falls back
 * to an earlier one (thesis 4.1).
 */
export class ConfigurationHistory {
  /** The configuration in effect. It is read several times for each message. */
  last: Placed;
  private readonly placed: Placed[];

  /** `base` is the configuration at the start of the log: the snapshot's, or the empty one. */
  constructor(base: Placed = { index: 0, configuration: emptyConfiguration }) {
    this.placed = [base];
    this.last = base;
  }

  append(index: number, configuration: Configuration): void {
    if (index <= this.last.index) throw RaftError.internal(`configuration ${index} after ${this.last.index}`);
    this.last = { index, configuration };
    this.placed.push(this.last);
  }

  /** Drops the configurations whose entries were truncated. True when the one in effect changed. */
  truncateFrom(index: number): boolean {
    const before = this.placed.length;
    while (this.placed.length > 1 && this.placed.at(-1)!.index >= index) this.placed.pop();
    this.last = this.placed.at(-1)!;
    return this.placed.length !== before;
  }

  /** Drops the configurations that a log starting after `index` cannot fall back to. */
  compactTo(index: number): void {
    while (this.placed.length > 1 && this.placed[1]!.index <= index) this.placed.shift();
  }

  /** The last configuration whose entry is at or before `index`. */
  at(index: number): Placed {
    for (let i = this.placed.length - 1; i > 0; i--) {
      if (this.placed[i]!.index <= index) return this.placed[i]!;
    }
    return this.placed[0]!;
  }
}
