import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';

type Read = (path: string) => string;

const cgroupRoot = '/sys/fs/cgroup/memory';

/** The memory that Node believes it has. V8's default sizes follow it. */
export const assumedMemoryBytes = (): number =>
  Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);

/**
 * The memory that the process may use. On cgroup v1, Node reports a soft limit if that is lower than the hard one. But
 * a soft limit is only a reservation, such as Docker's `--memory-reservation`, and a process may exceed it.
 */
export function memoryLimitBytes(read: Read = textOf): number {
  const assumed = assumedMemoryBytes();
  if (assumed === totalmem()) return assumed;
  const own = groupInV1(read);
  if (own === undefined) return assumed;
  // In a container, the root is usually the process's own group.
  for (const group of [cgroupRoot + own, cgroupRoot]) {
    const hard = Number(read(`${group}/memory.limit_in_bytes`));
    if (!(hard > 0)) continue;
    if (Number(read(`${group}/memory.soft_limit_in_bytes`)) !== assumed) break;
    // The limit can also be that of a parent group, such as an ECS task.
    return Math.min(totalmem(), hard, Number(inheritedInV1(group, read) ?? hard));
  }
  return assumed;
}

/**
 * The limit of a parent cgroup, such as a systemd slice, if that is below `memoryLimitBytes`. On cgroup v2, a container
 * cannot see its parents.
 */
export function parentMemoryLimitBytes(read: Read = textOf): number | undefined {
  const own = groupInV1(read);
  const limits =
    own === undefined ? limitsInV2(read) : [cgroupRoot + own, cgroupRoot].map((group) => inheritedInV1(group, read));
  const lowest = Math.min(...limits.map(Number).filter((bytes) => bytes > 0));
  return lowest < memoryLimitBytes(read) ? lowest : undefined;
}

function groupInV1(read: Read): string | undefined {
  return /^\d+:(?:[^:]*,)?memory(?:,[^:]*)?:(.*)$/m.exec(read('/proc/self/cgroup'))?.[1];
}

function inheritedInV1(group: string, read: Read): string | undefined {
  return /^hierarchical_memory_limit (\d+)$/m.exec(read(`${group}/memory.stat`))?.[1];
}

/** From the root down to the process's own group. */
function limitsInV2(read: Read): string[] {
  const names = /^0::(.*)$/m.exec(read('/proc/self/cgroup'))?.[1]?.split('/') ?? [];
  return names.map((_, i) => read(`/sys/fs/cgroup${names.slice(0, i + 1).join('/')}/memory.max`));
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
