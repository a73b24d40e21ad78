import { setTimeout as delay } from 'node:timers/promises';
import type { NodeStatus } from '@raft/admin-http';
import { Backoff, invalidArgument } from '@raft/base/helpers';
import { zoneRiskOfChange } from '@raft/base/internal';
import { isIndeterminate, RaftError } from '@raft/core';
import type { Command } from 'commander';
import { checkRole } from '../dry-run.js';
import { ExitCode } from '../exit-codes.js';
import { Invocation } from '../invocation.js';
import type { Shell } from '../shell.js';

/** `host:port`, also with an IPv6 address in brackets. */
function addressOf(text: string): { readonly address: string; readonly port: number } {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+)):(\d+)$/.exec(text) ?? [];
  const address = bracketed ?? plain;
  if (address !== undefined && Number(port) > 0 && Number(port) < 65_536) return { address, port: Number(port) };
  throw invalidArgument(`'${text}' must be HOST:PORT, the advertised address of the node`);
}

const waitHelp = 'wait for an unreachable node until --timeout, instead of 5 seconds';

interface Waiting {
  readonly wait?: boolean;
}

function notAMember(id: string, { cluster }: NodeStatus): RaftError | null {
  const members = cluster.nodes.map((one) => one.id);
  if (members.includes(id)) return null;
  const message = `'${id}' is not a member, and nothing was changed; the members are ${members.join(', ')}`;
  return new RaftError('RAFT_NODE_NOT_FOUND', message);
}

const votersOf = ({ cluster }: NodeStatus): string[] =>
  cluster.nodes.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);

const isVoter = (id: string, status: NodeStatus): boolean => votersOf(status).includes(id);

/** Warns if one zone could end the quorum once `gains` votes and `loses` no longer does. `zone` is that of a new node. */
function warnOfZones(
  { io }: Invocation,
  status: NodeStatus,
  { gains, loses, zone }: { gains?: string | undefined; loses?: string; zone?: string | undefined },
): void {
  const before = votersOf(status);
  const after = [...new Set([...before, gains ?? []].flat())].filter((id) => id !== loses);
  if (after.join() === before.join()) return;
  const risk = zoneRiskOfChange(status.cluster.nodes, before, after, zone);
  if (risk !== null) io.noteLine(`warning: afterwards, ${risk.message}`);
}

/** Makes a change once it is confirmed; with `--dry-run`, has the leader check it. Null when nothing was changed. */
async function change<T>(
  invocation: Invocation,
  what: string,
  call: (guard: { dryRun: boolean }) => Promise<T>,
): Promise<T | null> {
  if (invocation.options.dryRun) await call({ dryRun: true });
  return (await invocation.confirms(what)) ? call({ dryRun: false }) : null;
}

/** Commands that change the cluster membership. */
export function addMemberCommands(program: Command, { io, act }: Shell): void {
  const member = program.command('member').description('change the cluster membership');
  member
    .command('add')
    .argument('<id>')
    .argument('<address>', 'the advertised address, as HOST:PORT')
    .option('--learner', 'keep it a learner (non-voting) until it is promoted')
    .option('--wait', waitHelp)
    .description('add a running node: it catches up as a learner, then becomes a voter if autopilot.max_voters allows')
    .action(
      act(
        async (
          id: string,
          where: string,
          { learner, wait = false }: Waiting & { learner?: boolean },
          command: Command,
        ) => {
          const invocation = Invocation.of(command, io);
          const target = { id, ...addressOf(where), ...(learner === true && { learner }) };
          const { client, status } = await invocation.anyNode();
          const isMember = notAMember(id, status) === null;
          // Only the leader can ask the node for its zone, and the warning must precede the confirmation.
          const { zone, waitsForVacancy } = await client.addNode(target, { dryRun: true, wait });
          if (learner !== true && !waitsForVacancy) warnOfZones(invocation, status, { gains: id, zone });
          const done = (await invocation.confirms(`add ${id} at ${where}`))
            ? await client.addNode(target, { wait })
            : null;
          const isSame = isMember && done?.index === status.cluster.configurationIndex;
          const rest = isSame ? ' already, and nothing was changed' : '';
          if (done !== null) invocation.print.one('change', done, `${id} is a member${rest}`);
          return ExitCode.healthy;
        },
      ),
    );
  member
    .command('update')
    .argument('<id>')
    .argument('<address>', 'the new advertised address, as HOST:PORT')
    .description('change the address of a member')
    .action(
      act(async (id: string, where: string, _, command: Command) => {
        const invocation = Invocation.of(command, io);
        const target = { id, ...addressOf(where) };
        const { client } = await invocation.anyNode();
        const done = await change(invocation, `move ${id} to ${where}`, (guard) => client.updateNode(target, guard));
        if (done !== null) invocation.print.one('change', done, `${id} is at ${where}`);
        return ExitCode.healthy;
      }),
    );
  const changes = {
    remove: ['remove a member', (id: string) => `remove ${id} from the cluster`, 'removeNode', 'was removed'],
    promote: ['promote a learner to voter', (id: string) => `promote ${id} to voter`, 'promoteNode', 'is a voter'],
    demote: ['demote a voter to learner', (id: string) => `demote ${id} to learner`, 'demoteNode', 'is a learner'],
  } as const;
  for (const [name, [description, what, method, text]] of Object.entries(changes)) {
    member
      .command(name)
      .argument('<id>')
      .description(description)
      .action(
        act(async (id: string, _, command: Command) => {
          const invocation = Invocation.of(command, io);
          const { client, status } = await invocation.anyNode();
          const unknown = notAMember(id, status);
          if (unknown !== null) {
            if (name !== 'remove') throw unknown;
            // A repeated removal succeeds. The index guards against a node whose view is out of date.
            const { index: expectedIndex } = await client.configuration();
            const same = await client.removeNode(id, { expectedIndex, dryRun: invocation.options.dryRun });
            invocation.print.one('change', same, unknown.message);
            return ExitCode.healthy;
          }
          warnOfZones(invocation, status, name === 'promote' ? { gains: id } : { loses: id });
          const done = await change(invocation, what(id), (guard) => client[method](id, guard));
          if (done !== null) invocation.print.one('change', done, `${id} ${text}`);
          return ExitCode.healthy;
        }),
      );
  }
  member
    .command('replace')
    .argument('<old>')
    .argument('<new>', 'the same id for a member that has lost its disk')
    .argument('<address>', 'the address of the new member, as HOST:PORT')
    .option('--wait', waitHelp)
    .description('reset a member that has lost its disk, or add a member and then remove another')
    .action(
      act(async (old: string, id: string, where: string, { wait = false }: Waiting, command: Command) => {
        const invocation = Invocation.of(command, io);
        const target = { id, ...addressOf(where) };
        const { client, status } = await invocation.anyNode();
        const unknown = notAMember(old, status);
        if (unknown !== null) throw unknown;
        if (old === id) {
          if (isVoter(id, status) && status.cluster.nodes.some((one) => one.waitsForVacancy)) {
            const back = `run \`raft member promote ${id}\` once it runs, and demote that member`;
            io.noteLine(`a reset passes the vote of ${id} to a waiting learner: to get it back, ${back}`);
          }
          const reset = await change(invocation, `reset ${id} for empty storage at ${where}`, (guard) =>
            client.replaceNode(target, { ...guard, wait }),
          );
          const next = reset?.pending ? `: start it at ${where} with empty storage, and it catches up` : '';
          if (reset !== null) invocation.print.one('change', reset, `${id} was reset${next}`);
          return ExitCode.healthy;
        }
        if (isVoter(id, status)) {
          const next = `to shrink the cluster, run \`raft member remove ${old}\``;
          throw new RaftError('RAFT_INVALID_PEER', `${id} is a voter already, and nothing was changed: ${next}`);
        }
        const passesVote = isVoter(old, status);
        const explain = (error: unknown): never => unfinished(error, { old, id, passesVote });
        // At the limit of voters, the new member is still a learner, and the vacancy could go to another one.
        const passVote = async (): Promise<void> => {
          const { voters } = (await client.configuration()).configuration;
          if (voters.includes(old)) {
            await client.promoteNode(id, { wait });
          } else if (!voters.includes(id)) {
            // A promotion would leave the cluster above its limit.
            const back = `run \`raft member promote ${id}\`, and demote that member`;
            io.noteLine(`the vote of ${old} went to another member while ${id} caught up: to get it back, ${back}`);
          }
        };
        const { zone, waitsForVacancy } = await client.addNode(target, { dryRun: true, wait });
        warnOfZones(invocation, status, { gains: passesVote || !waitsForVacancy ? id : undefined, loses: old, zone });
        if (!(await invocation.confirms(`replace ${old} by ${id} at ${where}`))) return ExitCode.healthy;
        await client.addNode(target, { wait }).catch(explain);
        if (passesVote) await afterOtherChanges(invocation, passVote).catch(explain);
        io.noteLine(`${id} has joined; removing ${old}`);
        const done = await afterOtherChanges(invocation, () => client.removeNode(old));
        invocation.print.one('change', done, `${id} has replaced ${old}`);
        return ExitCode.healthy;
      }),
    );
  addLeaderCommands(program, { io, act });
}

/** Each step of a replacement can set off an automatic change, which must not leave the replacement half done. */
async function afterOtherChanges<T>({ io, options }: Invocation, step: () => Promise<T>): Promise<T> {
  const deadline = performance.now() + options.timeout;
  const backoff = new Backoff(performance, { firstMs: 50, maxMs: 1_000 });
  for (;;) {
    try {
      return await step();
    } catch (error) {
      const isBusy = RaftError.from(error).code === 'RAFT_CONFIG_CHANGE_IN_PROGRESS';
      if (!isBusy || io.signal.aborted || performance.now() >= deadline) throw error;
    }
    await delay(backoff.nextMs());
  }
}

interface Replacement {
  readonly old: string;
  readonly id: string;
  readonly passesVote: boolean;
}

/** A slow new member goes on catching up, but nothing would remove the old one, or pass its vote on at the limit of voters. */
function unfinished(error: unknown, { old, id, passesVote }: Replacement): never {
  const failure = RaftError.from(error);
  if (failure.code !== 'RAFT_CATCH_UP_TIMEOUT' && !isIndeterminate(failure)) throw error;
  const when = passesVote
    ? `\`raft member promote ${id}\` has succeeded`
    : `\`raft status\` shows that ${id} has caught up`;
  const next = `${old} is still a member: run \`raft member remove ${old}\` once ${when}`;
  throw RaftError.fromJSON({ ...failure.toJSON(), message: `${failure.message}. ${next}` });
}

function checkTransfer(status: NodeStatus, to: string | undefined): void {
  const { hasQuorum, nodes, leader } = status.cluster;
  if (!hasQuorum) throw new RaftError('RAFT_NO_QUORUM', 'the cluster has no quorum');
  const unknown = to === undefined ? null : notAMember(to, status);
  if (unknown !== null) throw unknown;
  if (nodes.some(({ id, suffrage }) => suffrage === 'voter' && (to === undefined ? id !== leader : id === to))) return;
  throw new RaftError('RAFT_INVALID_PEER', to === undefined ? 'there is no other voter' : `'${to}' is not a voter`);
}

function addLeaderCommands(program: Command, { io, act }: Shell): void {
  const leader = program.command('leader').description('show the leader, or transfer leadership');
  leader
    .command('show', { isDefault: true })
    .description('show the leader')
    .action(
      act(async (_, command: Command) => {
        const invocation = Invocation.of(command, io);
        const found = await (await invocation.anyNode()).client.leader();
        invocation.print.one('leader', found, found.leaderId);
        return ExitCode.healthy;
      }),
    );
  const transfer = async (invocation: Invocation, to: string | undefined): Promise<ExitCode> => {
    const { client, status } = await invocation.anyNode();
    if (invocation.options.dryRun) {
      await checkRole(client, 'admin');
      checkTransfer(status, to);
    }
    if (!(await invocation.confirms(`transfer leadership to ${to ?? 'the most up-to-date member'}`))) {
      return ExitCode.healthy;
    }
    const result = await client.transferLeadership(to);
    invocation.print.one('leader', result, `${result.leader} is the leader`);
    return ExitCode.healthy;
  };
  leader
    .command('transfer')
    .option('--to <id>', 'the new leader (default: the most up-to-date member)')
    .description('transfer leadership')
    .action(act((options: { to?: string }, command: Command) => transfer(Invocation.of(command, io), options.to)));
  leader
    .command('stepdown')
    .description('transfer leadership to the most up-to-date member')
    .action(act((_, command: Command) => transfer(Invocation.of(command, io), undefined)));
}
