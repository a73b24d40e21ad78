import { KvClient } from '@raft/kv';

/** The application beside one run of a node. It is paused with its host, and ends with the run. */
export class Process {
  /** @param {import('./kv.mjs').Host} host */
  constructor(host) {
    const run = /** @type {import('./kv.mjs').SimulatedProcess} */ (host.run);
    this.host = host;
    this.run = run;
    this.machine = /** @type {import('./machine.mjs').Machine} */ (run.machine);
    /** The node's own clock would count these timers as leaks. @type {import('@raft/core').Clock} */
    const clock = {
      now: () => run.clock.now(),
      wallNow: () => run.clock.wallNow(),
      defer: (callback) => run.clock.defer(callback),
      setTimer(callback, delayMs) {
        const scheduled = host.post(run, delayMs + host.timerLateness(), callback);
        return { cancel: () => Object.assign(scheduled, { cancelled: true }) };
      },
    };
    this.node = /** @type {import('@raft/kv').KvNode & { term: number }} */ (run.node);
    /** @type {KvClient} */
    this.kv = new KvClient(this.node, { clock });
    // A worker's claims and registration name it by host name and process id, on which a seed must not depend.
    const txn = this.kv.txn.bind(this.kv);
    /** @param {import('@raft/kv').KvTxn} given @param {import('@raft/core').ApplyOptions} [options] */
    const named = (given, options) => {
      const then = (given.then ?? []).map((step) => withProcessName(withoutStack(step), host.id));
      return txn({ ...given, then }, options);
    };
    Object.assign(this.kv, { txn: named });
    // Nor must it depend on the random id of a request for a lock.
    const leasedTxn = this.kv.commands.leasedTxn.bind(this.kv.commands);
    let requests = 0;
    this.kv.commands.leasedTxn = (given, signal) =>
      leasedTxn({ id: `${host.id}/${clock.wallNow()}/${++requests}`, ...given }, signal);
  }

  get isRunning() {
    return !this.run.dead && this.run.state === 'running';
  }

  /** @param {number} delayMs @returns {Promise<void>} */
  sleep(delayMs) {
    return new Promise((resolve) => this.host.post(this.run, delayMs, resolve));
  }
}

/** @param {import('@raft/kv').KvOperation} step @param {string} name */
function withProcessName(step, name) {
  if ('worker' in step) return { ...step, worker: name };
  const isRegistration = step.type === 'set' && /^_coordination\/queue\/[^/]+\/workers\//.test(step.key);
  return isRegistration ? { ...step, value: { ...Object(step.value), process: name } } : step;
}

/**
 * A job's error is stored with its stack, which depends on the checkout's path, the version of Node and `Error.stackTraceLimit`.
 * @param {import('@raft/kv').KvOperation} step
 */
function withoutStack(step) {
  return 'error' in step && typeof step.error === 'string' ? { ...step, error: step.error.replace(/\n.*/s, '') } : step;
}

/** Errors of the cluster are expected under faults; any other is a bug. @param {unknown} error */
export function clusterError(error) {
  const { code } = /** @type {import('@raft/core').RaftError} */ (error);
  if (!code?.startsWith('RAFT_') || ['RAFT_INTERNAL', 'RAFT_INVALID_COMMAND', 'RAFT_VALIDATION'].includes(code))
    throw error;
  return /** @type {import('@raft/core').RaftError} */ (error);
}
