import { ErrorResponse, report, useToken } from './api.js';
import { propose } from './dialog.js';
import { byId, element, setText } from './dom.js';
import { followEvents } from './events.js';
import { clock, count, duration } from './format.js';
import { addition, showMembers } from './members.js';
import { type Report, type Summary, summaryOf } from './summary.js';

const everyMs = 2_000;
let answeredAt: number | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;
let isDue = false;

function showSummary({ level, title, reasons }: Summary): void {
  byId('summary').dataset.level = level;
  setText(byId('summary-title'), title);
  const list = byId('summary-reasons');
  if (list.dataset.shown === reasons.join('\n')) return;
  list.dataset.shown = reasons.join('\n');
  list.replaceChildren(...reasons.map((reason) => element('li', {}, [reason])));
  document.title = `${{ healthy: '✓', degraded: '▲', critical: '✖' }[level]} ${byId('cluster').textContent}`;
}

function showFigures({ status: { stats, cluster } }: Report): void {
  const voters = `${cluster.healthyNodes ?? '?'} of ${cluster.clusterSize}`;
  const figures = {
    Leader: cluster.leader ?? 'none',
    Term: count(cluster.term),
    'Voters heard': cluster.healthyNodes === null ? `${cluster.clusterSize} in all` : voters,
    Committed: count(cluster.commitIndex),
    'Applied here': count(stats.lastApplied),
    'Writes per second': stats.operationsPerSecond.toFixed(1),
    'Write takes, p99': duration(stats.applyLatencyP99Ms),
    'Disk sync, p99': duration(stats.storageSyncP99Ms),
  };
  const list = byId('figures');
  if (list.childElementCount === 0) {
    for (const name of Object.keys(figures)) {
      list.append(element('div', {}, [element('dt', {}, [name]), element('dd')]));
    }
  }
  const values = list.querySelectorAll('dd');
  for (const [i, value] of Object.values(figures).entries()) setText(values[i]!, value);
}

function showChecks({ health }: Report): void {
  const lines = health.checks.map(({ name, level, message }) => {
    const line = element('li', {}, [element('span', { className: 'level' }, [name]), ` ${message}`]);
    line.dataset.level = level === 'unhealthy' ? 'critical' : level;
    return line;
  });
  byId('checks').replaceChildren(...lines);
}

/** Only the leader knows the progress of every member. */
function showWhere({ status: { node, cluster } }: Report): void {
  setText(byId('cluster'), cluster.id);
  setText(byId('node'), `as ${node.nodeId} sees it, ${node.role} · ${clock(Date.now())}`);
  const note = byId('members-note');
  note.hidden = node.isLeader || cluster.leader === null;
  setText(note, `Only the leader knows contact and lag of everybody: open ${cluster.leader}.`);
}

function show(found: Report): void {
  showWhere(found);
  showSummary(summaryOf(found));
  showFigures(found);
  showMembers(found.status.cluster, refresh);
  showChecks(found);
  byId('data').hidden = false;
  byId('access').hidden = true;
}

function showFailure(error: unknown): void {
  if (error instanceof ErrorResponse && [401, 403, 429].includes(error.problem.status)) {
    byId('access').hidden = false;
    byId('data').hidden = true;
    setText(byId('access-problem'), byId<HTMLInputElement>('token').value === '' ? '' : error.message);
    showSummary({ level: 'degraded', title: 'This node asks who you are', reasons: [] });
    return;
  }
  const since = answeredAt === null ? [] : [`What follows is of ${clock(answeredAt)}`];
  const reasons = ['The process is down, or the network to it: look at another member', ...since];
  showSummary({ level: 'critical', title: 'This node does not answer', reasons });
}

async function look(): Promise<void> {
  try {
    show(await report());
    answeredAt = Date.now();
  } catch (error) {
    showFailure(error);
  }
}

/** Polls soon, and then periodically. Concurrent calls share one poll. */
function refresh(): void {
  if (isDue) return;
  isDue = true;
  clearTimeout(timer);
  timer = setTimeout(async () => {
    isDue = false;
    await look();
    if (!isDue) timer = setTimeout(refresh, everyMs);
  }, 50);
}

byId('add').onclick = () => propose(addition, refresh);
byId('access').onsubmit = (event) => {
  event.preventDefault();
  useToken(byId<HTMLInputElement>('token').value);
  refresh();
};
refresh();
void followEvents(refresh);
