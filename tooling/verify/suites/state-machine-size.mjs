/** What a command, a digest and a snapshot of `@raft/state-machine` cost, by the number of entries in one `Map`. */
import { buffer } from 'node:stream/consumers';
import { defineStateMachine } from '@raft/state-machine';

/** The median CPU time of a call, in milliseconds. @param {number} runs @param {(n: number) => unknown} call @param {typeof call} [prepare] */
function timed(runs, call, prepare) {
  const times = Array.from({ length: runs }, (_, n) => {
    prepare?.(n);
    const before = process.cpuUsage();
    call(n);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  });
  return Number(times.sort((a, b) => a - b)[runs >> 1]?.toPrecision(2));
}

/** @param {number} size */
async function measure(size) {
  const accounts = new Map(
    Array.from({ length: size }, (_, n) => [`account-${n}`, { balance: 0n, opened: new Date(n) }]),
  );
  /** @param {{ accounts: typeof accounts }} state @param {string} id */
  const book = (state, id) => {
    const account = state.accounts.get(id);
    if (account !== undefined) account.balance += 1n;
  };
  const { stateMachine } = defineStateMachine({ initial: { accounts }, commands: { book } }).create();
  const entry = { index: 1, term: 1, clusterTime: 0, wallTime: 0, version: 1 };
  const command = (/** @type {number} */ n) =>
    stateMachine.apply({ ...entry, command: { type: 'book', payload: `account-${(n * 7_919) % size}` } });
  // The first commands copy the collection, and run code that is not optimized yet.
  timed(2_000, command);
  return {
    commandMs: timed(2_001, (n) => command(2_000 + n)),
    // The digest of a state that has not changed is remembered.
    digestMs: timed(9, () => stateMachine.digest?.(), command),
    snapshotMs: timed(5, () => stateMachine.snapshot(), command),
    snapshotBytes: (await buffer(await stateMachine.snapshot())).length,
  };
}

export async function run() {
  const [small, medium, large] = [await measure(1_000), await measure(10_000), await measure(100_000)];
  // The cost of a command is documented as independent of the size.
  return { passed: large.commandMs < 10 * small.commandMs, 1000: small, 10000: medium, 100000: large };
}
