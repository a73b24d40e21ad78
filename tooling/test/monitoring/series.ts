import type { Series } from './promtool.ts';

/** Twenty minutes. */
export const scrapes = 80;

/** The metrics of one member at one scrape, by name without the prefix, or null if the member is down. */
type Scrape = readonly [name: string, value: number, labels?: object][] | null;

export function seriesOf(nodes: string, scrapeOf: (node: string, at: number) => Scrape): Series[] {
  const all = new Map();
  for (const node of nodes) {
    for (let at = 0; at < scrapes; at++) {
      for (const [name, value, own] of scrapeOf(node, at) ?? []) {
        const labels = { cluster: 'raft', node, ...own };
        const key = name + JSON.stringify(labels);
        if (!all.has(key)) all.set(key, { name: `raft_${name}`, labels, values: Array(scrapes).fill(null) });
        all.get(key).values[at] = value;
      }
    }
  }
  return [...all.values()];
}

/** What a member reports if `leader` is in contact with the voters `reached`, and the others have no leader. */
export function standing(node: string, { leader = 'a', voters = 'abc', reached = voters } = {}): Scrape {
  const own = [
    ['is_leader', Number(node === leader && reached.includes(node))],
    ['has_quorum', Number(reached.includes(node))],
    ['cluster_size', voters.length],
  ];
  if (own[0][1] === 0) return own;
  const peers = [...voters].filter((peer) => peer !== node);
  const contacts = peers.map((peer) => ['last_contact_seconds', reached.includes(peer) ? 0 : 30, { peer }]);
  return [...own, ['cluster_healthy_nodes', reached.length], ...contacts];
}

/** Adds the labels of the targets. */
export const scraped = (all: readonly Series[], labelsOf: (node: string) => object): Series[] =>
  all.map((one) => ({ ...one, labels: { ...one.labels, instance: one.labels.node, ...labelsOf(one.labels.node) } }));

/** Gives a member new labels each time that it comes back, as Kubernetes does. */
function inPods(all: readonly Series[]): Series[] {
  return all.flatMap((one) => {
    const { node } = one.labels;
    const seen = all.find(({ name, labels }) => name === 'raft_is_leader' && labels.node === node).values;
    let starts = 0;
    const podAt = seen.map((value, at) => `${node}-${value !== null && seen[at - 1] === null ? ++starts : starts}`);
    return [...new Set(podAt)].map((pod) => ({
      name: one.name,
      labels: { ...one.labels, job: 'raft', namespace: 'shop', instance: pod, pod },
      values: one.values.map((value, at) => (podAt[at] === pod ? value : null)),
    }));
  });
}

/** The ways in which Prometheus may scrape the same members. */
export const setUps: [string, (all: readonly Series[]) => Series[]][] = [
  ['one job', (all) => scraped(all, () => ({ job: 'raft' }))],
  ['a job per member', (all) => scraped(all, (node) => ({ job: node }))],
  ['pods that change their labels', inPods],
  ['four processes per member', (all) => inProcesses(all)],
];

export const inProcesses = (all: readonly Series[]): Series[] =>
  [1, 2, 3, 4].flatMap((worker) => scraped(all, (node) => ({ job: 'raft', instance: `${node}:${worker}` })));
