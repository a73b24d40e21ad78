import { type Configuration, type Member, RaftError } from '@raft/base';
import { shown } from '@raft/base/internal';
import type { MessageLimit } from './message-limit.js';

/*
 * The header of every snapshot chunk carries the configuration, so an oversized one would keep lagging members from
 * catching up. These are the limits of the wire protocol; a test in `@raft/wire` keeps them equal.
 */
const maxMembers = 1_024;
const maxAddressLength = 255;
const maxMetadataEntries = 256;
const maxKeyLength = 256;
const maxValueLength = 4_096;
/** Room that a configuration must leave in a message for snapshot data. */
const minChunkBytes = 32 * 1024;

function isText(value: unknown, maxLength: number): value is string {
  return typeof value === 'string' && value.length <= maxLength && value.isWellFormed();
}

export function isNodeId(id: unknown): id is string {
  return typeof id === 'string' && /^[A-Za-z0-9._-]{1,128}$/.test(id);
}

export function isAddress(address: unknown): boolean {
  return isText(address, maxAddressLength) && /^[^\s/]+$/.test(address);
}

/** Throws `RAFT_INVALID_PEER`, listing all problems. */
export function checkMember({
  id,
  address,
  port,
  metadata,
}: Pick<Member, 'id' | 'address' | 'port' | 'metadata'>): void {
  const problems: string[] = [];
  if (!isNodeId(id)) problems.push(`its id must be 1 to 128 letters, digits, dots, underscores or hyphens`);
  if (!isAddress(address)) problems.push(`its address '${shortened(address)}' is not a host name or IP address`);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    problems.push(`its port ${shortened(port)} is not between 1 and 65535`);
  }
  if (metadata !== undefined) problems.push(...metadataProblems(metadata));
  if (problems.length > 0) {
    throw new RaftError('RAFT_INVALID_PEER', `node '${shortened(id)}' cannot be a member: ${problems.join('; ')}`);
  }
}

/** Throws `RAFT_INVALID_PEER` for an address that only a listener can use. */
export function checkDialable(id: string, address: string): void {
  if (!isDialable(address)) throw new RaftError('RAFT_INVALID_PEER', notDialable(id, address));
}

export const notDialable = (id: string, address: string): string =>
  `other nodes cannot dial node '${id}' at ${address}: give the host name or IP address at which they can reach it`;

function metadataProblems(metadata: unknown): string[] {
  if (typeof metadata !== 'object' || metadata === null || Array.isArray(metadata)) {
    return ['its metadata must be an object of strings'];
  }
  const entries = Object.entries(metadata).filter(([, value]) => value !== undefined);
  if (entries.length > maxMetadataEntries) {
    return [`its metadata has ${entries.length} keys, more than ${maxMetadataEntries}`];
  }
  return entries.flatMap(([key, value]) => {
    if (!isText(key, maxKeyLength)) {
      return `metadata key '${shortened(key)}' must be text of at most ${maxKeyLength} characters`;
    }
    return isText(value, maxValueLength)
      ? []
      : `metadata '${key}' must be text of at most ${maxValueLength} characters`;
  });
}

/** An upper bound of the members' size in a message. */
export function configurationBytes({ members }: Pick<Configuration, 'members'>): number {
  // Each id also appears in up to two sets of voters.
  return members.reduce((sum, member) => sum + Buffer.byteLength(JSON.stringify(member)) + 2 * member.id.length, 0);
}

/** Throws `RAFT_INVALID_PEER` when `next` has grown past what every member can receive. Shrinking is always allowed. */
export function checkConfigurationSize(
  current: Pick<Configuration, 'members'>,
  next: Pick<Configuration, 'members'>,
  { messageBytes, member }: MessageLimit,
): void {
  if (next.members.length > Math.max(maxMembers, current.members.length)) {
    throw new RaftError('RAFT_INVALID_PEER', `a cluster has at most ${maxMembers} members; remove one first`);
  }
  const bytes = configurationBytes(next);
  if (bytes <= messageBytes - minChunkBytes || next.members.length <= current.members.length) return;
  const what = `the members and their metadata would take ${bytes} bytes, and ${member} accepts messages of at most ${messageBytes}`;
  throw new RaftError('RAFT_INVALID_PEER', `${what}; nothing was changed. Use less metadata`, { details: { bytes } });
}

function shortened(value: unknown): string {
  const text = shown(value);
  return text.length > 140 ? `${text.slice(0, 140)}…` : text;
}

/**
 * False for a wildcard address such as `0.0.0.0`. It is only good for listening: another machine that dials it reaches
 * itself.
 */
export function isDialable(address: string): boolean {
  return !/^(0\.0\.0\.0|\[?[0:]+\]?|\*)$/.test(address);
}
