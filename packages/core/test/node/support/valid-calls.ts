/** One valid call of every method of `RaftNode` that takes an argument, with all its options. */
import { after } from './clock.js';
import { placeOf } from './cluster.js';

export const timeoutMs = 300;
let sessions = 0;

const limits = () => ({ signal: new AbortController().signal, timeoutMs });
const writing = ({ term }) => ({ ...limits(), term, forward: true, urgent: false, trace: 't', requestId: 'r' });
const numbered = () => ({ id: `s${sessions++}`, sequence: 2, acknowledged: 1, inOrder: true });
const reading = () => ({ ...limits(), consistency: 'bounded', maxStalenessMs: 5_000, minIndex: 1 });
const changing = (node) => ({ ...limits(), dryRun: true, expectedIndex: node.configuration().index });
const reaching = (node) => ({ ...changing(node), reachTimeoutMs: 50 });
const [id, address, port] = placeOf('x');

/** A stream may wait for good, so this waits only briefly for its first item. */
const first = (items) => Promise.race([items.next(), after(20)]);
const write = (node) => node.apply({ add: 1 }, { timeoutMs });

/** For a method that registers something: `use` makes the node call it. */
const whileAdded = (use) => async (remove, node, cluster) => {
  try {
    await use(node, cluster);
  } finally {
    remove();
  }
};
const reportOn = (node, cluster, sections = {}) => {
  const other = [...cluster.nodes.values()].find((one) => one !== node) ?? node;
  return other.memberReport(node.nodeId, { sections });
};
const listening = (method) => ({
  args: () => ['log.committed', () => {}],
  call: (node, ...given) => node[method](...given) && (() => node.off(...given)),
  then: whileAdded(write),
});

/**
 * By the name of the method, and what follows a space tells several calls apart. `call` replaces the plain call, and `then`
 * gets its result. `x` is a learner that never runs.
 */
export const validCalls = {
  apply: { args: (node) => [{ add: 1 }, writing(node)] },
  'apply in a session': { args: (node) => [{ add: 1 }, { timeoutMs, term: node.term, session: numbered() }] },
  applyMany: { args: () => [[{ add: 1 }], { timeoutMs, session: numbered() }] },
  session: {
    args: (node) => [{ id: `s${sessions++}` }, { add: 1 }, writing(node)],
    call: (node, options, ...given) => node.session(options).apply(...given),
  },
  read: { args: () => ['total', reading()] },
  'read of a later index': { args: () => ['total', { ...reading(), consistency: 'local', minIndex: 1e6 }] },
  catchUp: { args: () => [reading()] },
  readIndex: { args: () => [limits()] },
  waitFor: { args: () => [1, limits()] },
  barrier: { args: () => [limits()] },
  changes: { args: () => [{ from: 1, signal: limits().signal }], then: first },
  watch: { args: () => ['all', { from: 1, signal: limits().signal, progressIntervalMs: 1 }], then: first },
  snapshot: { args: () => [limits()] },
  compact: { args: () => [limits()] },
  backup: {
    args: () => [{ ...limits(), consistency: 'local' }],
    then: (chunks) => chunks.next().then(() => chunks.return()),
  },
  requireFeatureLevel: { args: () => [1] },

  addNode: { args: (node) => [...placeOf('y'), { ...reaching(node), learner: true, metadata: { zone: 'z' } }] },
  removeNode: { args: (node) => ['z', changing(node)] },
  promoteNode: { args: (node) => [id, reaching(node)] },
  demoteNode: { args: (node) => [id, changing(node)] },
  updateNode: { args: (node) => [id, address, port, changing(node)] },
  replaceNode: { args: (node) => [id, address, port, reaching(node)] },
  replaceNodes: {
    args: (node) => [{ add: [{ id, address, port, learner: true, metadata: {} }], remove: ['z'] }, reaching(node)],
  },
  transferLeadership: { args: (node) => [node.leader ?? 'a', limits()] },
  stepDown: { args: () => [limits()] },

  readLog: { args: () => [{ from: 1, limit: 1, ...limits() }] },
  memberReport: { args: () => ['b', { ...limits(), sections: { own: 1 } }] },
  healthCheck: { args: () => [limits()] },
  updateConfig: { args: () => [{ snapshotChunkBytes: 65_536, trailingLogs: 1_000, logRaftDetails: false }] },
  addReportSection: {
    args: () => ['own', () => 1],
    then: whileAdded((node, cluster) => reportOn(node, cluster, { own: 1 })),
  },
  addHealthCheck: { args: () => ['own', () => null], then: whileAdded((node) => node.healthCheck()) },
  'addHealthCheck with a result': {
    args: () => [{ level: 'degraded', message: 'slow', nextStep: 'wait' }],
    call: (node, result) => node.addHealthCheck('own', () => result),
    then: whileAdded((node, cluster) => node.healthCheck().then(() => reportOn(node, cluster))),
  },
  observe: {
    args: () => [{ happened() {}, applied() {}, callsFinished() {}, readFinished() {}, spanBegan: () => () => {} }],
    then: whileAdded((node) => Promise.all([write(node).then(() => node.snapshot()), node.read('total')])),
  },
  onLeadership: { args: () => [async () => {}], then: whileAdded(write) },
  on: listening('on'),
  once: listening('once'),
  off: { args: () => ['log.committed', () => {}] },
};
