import type { ClusterView, MemberView } from '@raft/admin-http';
import { getBackup, post, Rejection, timeouts } from '../api.js';
import { type Console, whyNot } from '../context.js';
import { bytes, number } from '../format.js';
import { Refusal } from '../refusal.js';
import { type Action, type Field, MembersChanged, type Plan } from './action.js';

export const votersOf = ({ members }: ClusterView): readonly string[] =>
  members.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);

/** The view does not have the limit itself: only a learner that waits shows that it is reached. */
const isAtLimit = ({ members }: ClusterView): boolean => members.some(({ waitsForVacancy }) => waitsForVacancy);

/** One colon, or one after brackets, is not part of an IPv6 address. */
const addressProblem = (address: string): string | undefined =>
  /^[^:]*:[^:]*$|\]:|\//.test(address)
    ? 'Give only a host name or an IP address as the address. The port has its own field.'
    : undefined;

const place = (address = '', port = ''): readonly Field[] => [
  { name: 'address', label: 'Address', initial: address, problem: addressProblem },
  { name: 'port', label: 'Raft port', initial: port, isPort: true },
];

/** `body` names the configuration or the leader that was shown, and `changed` is thrown if the cluster has another. */
function ifExpected<T>(
  path: string,
  body: object,
  changed: () => Refusal,
  timeoutMs: number = timeouts.long,
): Promise<T> {
  return post<T>(path, body, { timeoutMs }).catch((error: unknown) => {
    throw error instanceof Rejection && error.code === 'RAFT_CONFIG_MISMATCH' ? changed() : error;
  });
}

function change(view: ClusterView, verb: string, fields: object, done: string): Pick<Plan, 'check' | 'run'> {
  const path = `nodes/${verb}`;
  const body = { ...fields, expected_index: view.configurationIndex };
  const changed = (): Refusal => new MembersChanged();
  return {
    check: () => ifExpected(path, { ...body, dry_run: true }, changed, timeouts.action),
    run: async () => {
      const { pending, index } = await ifExpected<{ pending?: boolean; index?: number }>(path, body, changed);
      if (index === view.configurationIndex) return 'Nothing was changed, because the members were like that already.';
      return pending ? 'The member was reset. Start it with an empty data directory.' : done;
    },
  };
}

function transfer({ leader }: ClusterView, target: string | undefined): Plan {
  const successor = target ?? 'the most up-to-date voter';
  const changed = (): Refusal =>
    new Refusal(`${leader} is no longer the leader. Nothing was changed. Close this dialog to see the current one.`);
  return {
    effect: `${leader} transfers leadership to ${successor}. Writes wait for a moment, and none is lost.`,
    run: async () => {
      const body = { target_node_id: target, expected_leader: leader };
      await ifExpected(`leadership/${target ? 'transfer' : 'stepdown'}`, body, changed);
      return target ? `${target} is the leader.` : `${leader} has stepped down.`;
    },
  };
}

async function downloadBackup({ clusterId }: ClusterView): Promise<string> {
  const backup = await getBackup();
  const link = document.createElement('a');
  link.href = URL.createObjectURL(backup);
  link.download = `${clusterId}-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}.backup`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return `Downloaded ${link.download} (${bytes(backup.size)}).`;
}

function whyNoChange(context: Console): string | null {
  return whyNot(context, 'admin') ?? (context.view.inJointConfiguration ? 'another change is under way' : null);
}

export function clusterActions(context: Console): readonly Action[] {
  const { view } = context;
  const { nodeId, leader, members } = view;
  const targets = members.filter((one) => one.suffrage === 'voter' && one.isAvailable && one.id !== leader);
  const noTransfer = whyNot(context, 'admin') ?? (targets.length === 0 ? 'no other voter is available' : null);
  const choices = targets.map(({ id }) => id);
  return [
    {
      label: 'Transfer leadership',
      title: 'Transfer leadership',
      blocked: noTransfer,
      fields: [{ name: 'target', label: 'New leader', initial: choices[0] ?? '', choices }],
      plan: ({ target }) => transfer(view, target),
    },
    {
      label: 'Step down',
      title: `Have ${leader} step down`,
      blocked: noTransfer,
      plan: () => transfer(view, undefined),
    },
    {
      label: 'Add member',
      title: 'Add a member',
      basis: String(view.configurationIndex),
      blocked: whyNoChange(context),
      fields: [
        { name: 'id', label: 'Id', initial: '' },
        ...place(),
        { name: 'suffrage', label: 'Suffrage', initial: 'voter', choices: ['voter', 'learner'] },
      ],
      plan: ({ id = '', address, port, suffrage }) => {
        const learner = suffrage === 'learner';
        const body = { node_id: id, address, port: Number(port), learner };
        const existing = members.find((member) => member.id === id);
        if (existing !== undefined) {
          const becomesVoter = existing.suffrage === 'learner' && !learner;
          const rest = becomesVoter ? 'It votes once it has caught up.' : `It stays a ${existing.suffrage}.`;
          return {
            effect: `${id} is a member already. ${rest}`,
            voters: [...votersOf(view), ...(becomesVoter && !isAtLimit(view) ? [id] : [])],
            ...change(view, 'add', body, `${id} was a member already. ${rest}`),
          };
        }
        const isFull = isAtLimit(view);
        const vote = isFull
          ? ', and waits for a vote, because the cluster is at its limit of voters'
          : ', and votes once it has caught up, unless the cluster is at its limit of voters';
        return {
          effect: `${id} receives the log as a learner${learner ? '' : vote}. Start it first.`,
          voters: [...votersOf(view), ...(learner || isFull ? [] : [id])],
          ...change(view, 'add', body, `${id} was added.`),
        };
      },
    },
    {
      label: 'Take snapshot',
      title: `Take a snapshot on ${nodeId}`,
      blocked: whyNot(context, 'admin', false),
      plan: () => ({
        effect: `${nodeId} writes its state to disk and compacts its log. Other members are not affected.`,
        run: async () =>
          `${nodeId} has a snapshot at ${number((await post<{ index: number }>('snapshot', {}, { timeoutMs: timeouts.long })).index)}.`,
      }),
    },
    {
      label: 'Download backup',
      title: 'Download a backup',
      blocked: whyNot(context, 'admin'),
      plan: () => ({
        effect: 'The file holds the whole state with every acknowledged write, and is not encrypted.',
        run: () => downloadBackup(view),
      }),
    },
  ];
}

export function memberActions(context: Console, member: MemberView): readonly Action[] {
  const { view } = context;
  const { id, suffrage, isAvailable, address, port } = member;
  const voters = votersOf(view);
  const others = voters.filter((one) => one !== id);
  const when = (holds: boolean, reason: string): string | null => (holds ? reason : null);
  const noChange = whyNoChange(context);
  const absent = when(!isAvailable, `${id} is not available`);
  const learner = when(suffrage === 'learner', `${id} is a learner`);
  const left = view.members.filter((one) => one.isAvailable && others.includes(one.id)).length;
  const needed = when(left <= others.length / 2, 'the remaining voters would have no quorum');
  const election = id === view.leader ? ' Another voter becomes the leader.' : '';
  const basis = `${view.configurationIndex}${election}`;
  const successor = suffrage === 'voter' && isAtLimit(view) ? ' A waiting learner can then get the vote.' : '';
  return [
    {
      label: 'Make leader',
      title: `Make ${id} the leader`,
      blocked: whyNot(context, 'admin') ?? when(id === view.leader, `${id} is the leader`) ?? learner ?? absent,
      plan: () => transfer(view, id),
    },
    {
      label: 'Promote',
      basis,
      title: `Promote ${id} to voter`,
      blocked: noChange ?? when(suffrage === 'voter', `${id} is a voter`) ?? absent,
      plan: () => ({
        effect: `${id} votes once it has caught up.`,
        voters: [...voters, id],
        ...change(view, 'promote', { node_id: id }, `${id} is a voter.`),
      }),
    },
    {
      label: 'Demote',
      basis,
      title: `Demote ${id} to learner`,
      blocked: noChange ?? learner ?? needed,
      plan: () => ({
        effect: `${id} keeps receiving the log, and no longer votes.${election}${successor}`,
        voters: others,
        ...change(view, 'demote', { node_id: id }, `${id} is a learner.`),
      }),
    },
    {
      label: 'Replace',
      basis,
      title: `Replace the lost data of ${id}`,
      blocked: noChange ?? needed,
      confirmWord: id,
      fields: place(address, String(port)),
      plan: (values) => ({
        effect: `${id} may start with an empty data directory, and does not vote until it has caught up.${election}${successor}`,
        voters: others,
        ...change(
          view,
          'replace',
          { node_id: id, address: values.address, port: Number(values.port) },
          `${id} was replaced.`,
        ),
      }),
    },
    {
      label: 'Remove',
      basis,
      title: `Remove ${id}`,
      blocked: noChange ?? needed,
      confirmWord: id,
      plan: () => ({
        effect: `${id} leaves the cluster and stops. It can only come back as a new member.${election}${successor}`,
        voters: others,
        ...change(view, 'remove', { node_id: id }, `${id} was removed.`),
      }),
    },
  ];
}
