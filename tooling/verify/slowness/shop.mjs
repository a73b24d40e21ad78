// The state machine of the drill. It has no state, only calls that misbehave.
const slowMs = 300;
let failsSnapshots = false;

const block = () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, slowMs);

/** @type {import('@raft/core').StateMachine<{ type: string, on?: string }, null, { type: string }, null>} */
const shop = {
  apply({ command }) {
    if (command.type === 'reprice') block();
    if (command.type === 'spoil') failsSnapshots = command.on === process.env.DRILL_MEMBER;
    return null;
  },
  query() {
    block();
    return null;
  },
  async *snapshot() {
    if (failsSnapshots) throw new Error('the state cannot be serialized');
    yield Buffer.from('{}');
  },
  async restore(chunks) {
    for await (const _ of chunks);
  },
};

export default () => shop;
