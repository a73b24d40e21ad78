import { whole } from '../../../tooling/vitest/spoil.ts';

const timeoutMs = 100;
export const set = whole({ type: 'set', key: 'k', value: 1 });
export const command = Buffer.from(JSON.stringify(set));
const watch = () => ['watch', 1, [{ prefix: '' }], { from: 1, progressIntervalMs: 50, credit: 1 }];
export const call = (name, args = [], options = {}) => ['call', 1, name, args, { timeoutMs, ...options }];
/** A frame for each type of message. The other messages in it are left alone. */
export const messagesOf = (session, term) => {
  const opened = ['session', session, 0, term, true];
  const fields = { forward: true, term, trace: '', requestId: 'r', urgent: false };
  return {
    session: [opened, whole(['apply', 1, 1, timeoutMs, [set]])],
    apply: [whole([...opened]), ['apply', 1, 1, timeoutMs, [set], fields]],
    commands: [
      whole([...opened]),
      ['commands', 1, 1, timeoutMs, { lengths: [command.length], inCodec: true }, whole({})],
    ],
    read: [
      ['read', 1, timeoutMs, [{ type: 'get', key: 'k' }], { consistency: 'bounded', maxStalenessMs: 500, minIndex: 1 }],
    ],
    watch: [watch()],
    credit: [whole(watch()), ['credit', 1, 1]],
    call: [call('why')],
    next: [whole(call('backup')), ['next', 1]],
    cancel: [whole(watch()), ['cancel', 1], whole(['index', 2])],
    index: [['index', 1]],
    ping: [['ping'], whole(['index', 2])],
  };
};

const guarded = { expectedIndex: undefined, dryRun: true };
const reaching = { ...guarded, reachTimeoutMs: 50 };
/** The arguments and options of each operation, for the leader `a`. */
export const operations = {
  clusterInfo: [],
  stats: [],
  metrics: [],
  transportStats: [],
  health: [],
  healthCheck: [],
  why: [],
  configuration: [],
  readIndex: [],
  waitFor: [[1]],
  catchUp: [[], { consistency: 'bounded', maxStalenessMs: 500, minIndex: 1 }],
  barrier: [],
  addNode: [['x', 'memory', 1], { ...reaching, learner: true, metadata: { zone: 'z' } }],
  removeNode: [['x'], guarded],
  promoteNode: [['b'], reaching],
  demoteNode: [['b'], guarded],
  updateNode: [['b', 'memory', 98], guarded],
  replaceNode: [['b', 'memory', 98], reaching],
  replaceNodes: [[{ add: [{ id: 'x', address: 'memory', port: 1 }], remove: ['y'] }], reaching],
  transferLeadership: [['a']],
  stepDown: [],
  snapshot: [],
  updateConfig: [[{ applyTimeoutMs: 5_000 }]],
  backup: [[], { consistency: 'local' }],
  events: [[['log.committed']]],
};
