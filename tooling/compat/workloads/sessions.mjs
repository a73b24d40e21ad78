/**
 * A state machine that stays at application version 1, with a crowded session table: only that gives a snapshot of version 2.
 * @type {import('./index.mjs').Workload}
 */
export const sessions = {
  async machine(load) {
    const { KvStateMachine } = await load('kv/index');
    return { stateMachine: Object.assign(new KvStateMachine(), { version: 1 }) };
  },
  crowdedIn: ['snapshot', 'log'],
  async write(_, node, round) {
    const session = { id: `client-${round}`, sequence: 1 };
    const command = /** @type {const} */ ({ type: 'cas', key: round, expect: { version: 0 }, value: 1 });
    return { session, command, result: (await node.apply(command, { session })).value };
  },
  queries: () => [{ type: 'range' }],
};
