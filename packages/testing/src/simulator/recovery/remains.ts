import type { DiskCopy } from '../disk/disk.js';
import { inspect } from '../engine/inspect.js';
import type { Backup, Host, World } from '../model.js';
import { DurableMachine } from '../workload/durable-machine.js';

/** What a power cut leaves of one machine. */
export interface StoredHost {
  readonly id: string;
  readonly disk: DiskCopy;
  readonly machine: DurableMachine | null;
}

/** The surviving data of a lost cluster, from which a new one is recovered. */
export interface Remains {
  /** The surviving node. */
  readonly id: string;
  readonly source: { readonly backup: Backup } | { readonly survivor: StoredHost };
  /** The last entry that the old cluster had committed and that the new one must have. */
  readonly committed: number;
  /** Another voter, which comes back with its old storage. */
  readonly formerMember: StoredHost | null;
  readonly hasLostAnswers: boolean;
}

/** Takes copies: the cluster itself goes on to its liveness phase. Null when the seed has no recovery, or nothing to recover. */
export function remainsOf(world: World): Remains | null {
  const { plan, backup, hosts } = world;
  const rng = world.rng.stream('remains');
  const intact = hosts.filter(isIntact);
  const mayRestore = plan.faults.includes('restores') && backup !== null;
  const mayRecover = plan.faults.includes('recoveries') && intact.length > 0;
  if (!mayRestore && !mayRecover) return null;
  const restores = mayRestore && (!mayRecover || rng.chance(0.5));
  const host = rng.pick(restores ? hosts : intact);
  const voters = intact.filter((other) => other !== host && needsOthers(other));
  return {
    id: host.id,
    source: restores ? { backup } : { survivor: stored(host) },
    committed: restores ? backup.index : lastCommittedOn(host),
    formerMember: voters.length > 0 && rng.chance(0.6) ? stored(rng.pick(voters)) : null,
    hasLostAnswers: hosts.some(({ disk }) => disk.hasLostAnswers),
  };
}

/** With a persistent state machine, a start reads only a part of the snapshot. So a host can heal and still have a corrupt one. */
function isIntact({ harm, disk: { durableLog } }: Host): boolean {
  const hasLostSnapshot = durableLog.hasLostSnapshot || (durableLog.snapshot === null && durableLog.start.index > 0);
  return harm === null && durableLog.lastIndex > 0 && !hasLostSnapshot;
}

function stored({ id, disk }: Host): StoredHost {
  const { application } = disk;
  return { id, disk: disk.copy(), machine: application instanceof DurableMachine ? application.copy() : null };
}

function lastCommittedOn({ disk: { durableLog }, world: { ledger } }: Host): number {
  let index = Math.min(durableLog.lastIndex, ledger.lastCommitted);
  while (index > durableLog.covered && durableLog.termAt(index) !== ledger.termCommittedAt(index)) index--;
  return index;
}

/** Former members that form a quorum by themselves would be a separate cluster, which cannot be prevented. */
function needsOthers({ id, run, isUp, disk }: Host): boolean {
  if (!isUp) return false;
  const { log } = inspect(run!.node)!.replica;
  const { voters } = log.configuration;
  const isDurable = disk.durableLog.lastIndex === log.lastIndex && disk.durableLog.lastTerm === log.lastTerm;
  return isDurable && voters.includes(id) && voters.length > 1;
}
