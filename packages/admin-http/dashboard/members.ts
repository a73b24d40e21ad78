import type { ClusterInfo, NodeInfo } from '@raft/core';
import { propose } from './dialog.js';
import { byId, element, setText } from './dom.js';
import { count, duration } from './format.js';
import type { Level } from './summary.js';

const labels = ['Member', 'Role', 'Status', 'Last contact', 'Lag', 'Address', ''] as const;
const levels: Readonly<Record<string, Level>> = { active: 'healthy', inactive: 'degraded', suspected: 'degraded' };

/** Rows are updated in place, so that a button keeps the focus. */
const rows = new Map<string, HTMLTableRowElement>();

function lagOf({ lag, lagMs }: NodeInfo): string {
  if (lag === null) return '–';
  return lag === 0 ? 'none' : `${count(lag)} entries${lagMs ? `, ${duration(lagMs)}` : ''}`;
}

function rowOf(member: NodeInfo, refresh: () => void): HTMLTableRowElement {
  const { id, adminUrl } = member;
  const name =
    adminUrl === null || !/^https?:\/\//i.test(adminUrl) ? id : element('a', { href: `${adminUrl}/dashboard` }, [id]);
  const lead = element('button', { type: 'button', onclick: () => propose(leadershipTo(id), refresh) }, [
    'Make leader …',
  ]);
  const remove = element('button', { type: 'button', onclick: () => propose(removalOf(id), refresh) }, ['Remove …']);
  const cells = labels.map((label) => {
    const cell = element('td');
    cell.dataset.label = label;
    return cell;
  });
  cells[0]!.append(name);
  cells[6]!.append(lead, ' ', remove);
  return element('tr', {}, cells);
}

function leadershipTo(id: string) {
  return {
    title: `Make ${id} the leader?`,
    consequence: 'Writes wait until it has taken over, mostly for less than a second.',
    confirm: 'Hand over',
    path: 'leadership/transfer',
    body: () => ({ target_node_id: id }),
  };
}

function removalOf(id: string) {
  return {
    title: `Remove ${id} from the cluster?`,
    consequence: 'It gets no more data and has no vote. To come back it has to be added again, with empty data.',
    confirm: 'Remove',
    fields: [{ name: 'typed', label: `Type ${id} to go on`, exactly: id }],
    path: 'nodes/remove',
    body: () => ({ node_id: id }),
  };
}

export const addition = {
  title: 'Add a member',
  consequence: 'It catches up first, and votes then. Start it before, with empty data.',
  confirm: 'Add',
  fields: [
    { name: 'id', label: 'Its node id' },
    { name: 'address', label: 'Address at which the others reach it' },
    { name: 'port', label: 'Port' },
  ],
  path: 'nodes/add',
  body: ({ id, address, port }: Readonly<Record<string, string>>) => ({ node_id: id, address, port: Number(port) }),
};

export function showMembers({ nodes }: ClusterInfo, refresh: () => void): void {
  const ids = new Set(nodes.map(({ id }) => id));
  for (const [id, row] of rows) {
    if (ids.has(id)) continue;
    row.remove();
    rows.delete(id);
  }
  for (const member of nodes) {
    const { id, role, suffrage, status, lastContactMs, address, port } = member;
    const row = rows.get(id) ?? rowOf(member, refresh);
    if (!rows.has(id)) byId('members').append(row);
    rows.set(id, row);
    const [, roleCell, statusCell, contactCell, lagCell, addressCell, actions] = row.cells;
    setText(roleCell!, suffrage === 'learner' ? 'learner' : role);
    setText(statusCell!, status ?? 'not known here');
    statusCell!.className = status === null ? 'quiet' : 'level';
    statusCell!.dataset.level = status === null ? 'unknown' : (levels[status] ?? 'critical');
    setText(
      contactCell!,
      lastContactMs === null ? '–' : lastContactMs < 1_000 ? 'now' : `${duration(lastContactMs)} ago`,
    );
    setText(lagCell!, lagOf(member));
    setText(addressCell!, `${address}:${port}`);
    actions!.querySelector('button')!.disabled = role === 'leader' || suffrage === 'learner';
  }
}
