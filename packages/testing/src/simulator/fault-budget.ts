import type { Configuration } from '@raft/core';
import type { LogImage } from './disk/log-image.js';
import { incarnationOf } from './disk/records.js';
import { inspect } from './engine/inspect.js';
import type { Host, Promised, World } from './model.js';

export function promisedBy(disk: Host['disk']): Promised {
  const { lastIndex, lastTerm } = disk.durableLog;
  return { lastIndex, lastTerm, incarnation: incarnationOf(disk.durably('i')) };
}

/**
 * The log end that the node had acknowledged, while part of that log is missing. It no longer counts under a new
 * incarnation.
 */
export function missingOf({ promised, disk }: Host, log: Pick<LogImage, 'lastIndex' | 'lastTerm'>): Promised | null {
  if (promised === null || log.lastTerm > promised.lastTerm) return null;
  if (log.lastTerm === promised.lastTerm && log.lastIndex >= promised.lastIndex) return null;
  return incarnationOf(disk.durably('i')) === promised.incarnation ? promised : null;
}

/** With a limit of voters, a repaired machine may stay a learner. Otherwise only the fault `membership` takes a vote for good. */
export function mayHaveFewerVoters({ plan }: World): boolean {
  return plan.faults.includes('membership') || (plan.tuningOf(0).maxVoters ?? 0) > 0;
}

/** Whether the plan has a limit of voters, and the configuration has reached it. */
export function hasAllVoters({ plan }: World, { voters }: Configuration): boolean {
  const { maxVoters = 0 } = plan.tuningOf(0);
  return maxVoters > 0 && voters.length >= maxVoters;
}

/**
 * Whether the node participates again and has every committed entry on disk. It then counts as intact, and may be
 * harmed again.
 */
export function isHealed(host: Host): boolean {
  const { ledger, leader } = host.world;
  if (!host.isUp || leader === null) return false;
  const { replica } = inspect(host.run!.node)!;
  const { term, log } = inspect(leader.run!.node)!.replica;
  // A deposed leader may not know of a removal yet.
  if (term < ledger.newestTerm) return false;
  const { members, voters, oldVoters } = log.configuration;
  const member = members.find(({ id }) => id === host.id);
  // A learner stays one unless its promotion was requested, and there is room for it.
  const staysLearner = member !== undefined && (member.promote !== true || hasAllVoters(host.world, log.configuration));
  const isSettled = voters.includes(host.id) || staysLearner;
  const takesPart = replica.admitted && replica.log.isWhole && oldVoters === null && isSettled;
  const { rotten } = host;
  if (rotten?.run === host.run && host.disk.durably(rotten!.record.key) === rotten!.record.value) return false;
  const { durableLog } = host.disk;
  // The node ignores the entries after a corrupt record, and deletes them when the leader sends their replacement.
  if (durableLog.lastIndex > replica.log.lastIndex) return false;
  const last = ledger.lastCommitted;
  return takesPart && durableLog.holds(last, ledger.termCommittedAt(last)!);
}

/** Whether every set of voters has a majority without the harmed machines, and without `next` if that is harmed too. */
export function hasIntactQuorum(world: World, { voters, oldVoters }: Configuration, next?: Host): boolean {
  const isIntact = (id: string): boolean => id !== next?.id && world.host(id)?.harm === null;
  return [voters, oldVoters ?? voters].every((ids) => 2 * ids.filter(isIntact).length > ids.length);
}

/**
 * Whether the cluster may be permanently unavailable. Even within the budget, a later membership change can cause that
 * by removing intact voters.
 */
export function isBeyondBudget(world: World): boolean {
  const { plan, ledger, hosts } = world;
  if (plan.beyondBudget || !mayHaveFewerVoters(world)) return plan.beyondBudget;
  const inLogs = hosts.flatMap(({ run, harm }) => {
    const log = run === null || harm !== null ? undefined : inspect(run.node)?.replica.log;
    return log !== undefined && log.configurationIndex > ledger.lastCommitted ? [log.configuration] : [];
  });
  const committed = [...ledger.configurations.values()].slice(-2);
  const inEffect = committed[0]?.oldVoters == null ? committed.slice(-1) : committed;
  return [...inEffect, ...inLogs].some((configuration) => !hasIntactQuorum(world, configuration));
}
