/** What a command, a digest and a snapshot of `@raft/state-machine` cost, by the number of entries in one `Map`. */
import { buffer } from 'node:stream/consumers';
import { defineStateMachine } from '@raft/state-machine';

/** The median milliseconds of a call. @param {number} runs @param {(n: number) => unknown} call */
function timed(runs, call) {
  const times = Array.from({ length: runs }, (_, n) => {
    const started = performance.now();
    call(n);
    return performance.now() - started;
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
  const entry = { index: 1, term: 1, clusterTime: 0 };
  return {
    commandMs: timed(301, (n) =>
      stateMachine.apply({ ...entry, command: { type: 'book', payload: `account-${n % size}` } }),
    ),
    digestMs: timed(9, () => stateMachine.digest?.()),
    snapshotMs: timed(5, () => stateMachine.snapshot()),
    snapshotBytes: (await buffer(await stateMachine.snapshot())).length,
  };
}

export async function run() {
  const [small, medium, large] = [await measure(1_000), await measure(10_000), await measure(100_000)];
  // The cost of a command is documented as independent of the size.
  return { passed: large.commandMs < 10 * small.commandMs, 1000: small, 10000: medium, 100000: large };
}
