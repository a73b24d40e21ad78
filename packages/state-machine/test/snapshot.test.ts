import { buffer } from 'node:stream/consumers';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { decode } from '../src/codec.ts';
import { readSnapshot } from '../src/store/read-snapshot.ts';
import { TreeStore } from '../src/store/store.ts';
import { legacyMachineOf, machineOf } from './support/machine.ts';

function everyKind() {
  const at = new Date(5);
  return {
    primitives: [undefined, null, true, -0, 1.5, Number.NaN, -1 / 0, 2n ** 70n, '\ud800\né'],
    leaves: [at, at, new Date(Number.NaN), Buffer.of(1), Uint8Array.of(2)],
    sparse: Object.assign([], { 2: undefined, length: 4 }),
    bare: Object.assign(Object.create(null), { map: new Map([[{}, new Set([[]])]]) }),
  };
}

it('the bytes of a snapshot and the digest stay as they are', async () => {
  const machine = machineOf(everyKind());
  expect([await machine.snapshot(), machine.digest()]).toMatchInlineSnapshot(`
    [
      "[["snapshot of edition 2, which needs a later release of @raft/state-machine"]
    ,[["array",3],["array",0],["object",0],["object",8],"primitives",["array",9],["undefined"],null,true,["number","-0"],1.5,["number","NaN"],["number","-Infinity"],["bigint","1180591620717411303424"],"\\ud800\\né","leaves",["array",5],["shared"],["date",5],["ref",0],["date",null],["buffer","AQ=="],["bytes","Ag=="],"sparse",["sparse",2,4],2,["undefined"],"bare",["bare",2],"map",["map",2],["object",0],["set",1],["array",0]]
    ]",
      2585423253,
    ]
  `);
  const large = machineOf({
    map: new Map(
      Array(20)
        .keys()
        .map((n) => [n, 'é'.repeat(n * 10)]),
    ),
  });
  expect(large.digest()).toMatchInlineSnapshot(`63153056`);
});

it('every kind of value comes back from chunks that end anywhere', async () => {
  const bytes = await buffer(machineOf(everyKind()).stateMachine.snapshot());
  const other = legacyMachineOf({});
  await other.stateMachine.restore([...bytes].map((byte) => Uint8Array.of(byte)));
  expect(inspect(other.state(), { depth: null })).toBe(inspect(everyKind(), { depth: null }));
  expect(other.stateMachine.raftHooks.editions.current('')).toBe(2);
});

it('a snapshot that is truncated, or of a later release, is refused', async () => {
  const machine = machineOf(everyKind());
  const text = await machine.snapshot();
  await expect(machine.restored(text.slice(0, -5))).rejects.toThrow('truncated');
  for (const later of [text.replace('edition 2', 'edition 3'), text.replace('bigint', 'decimal')]) {
    await expect(machine.restored(later)).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
  }
});

it('the decoder of an earlier release says that it needs an upgrade', async () => {
  const bytes = await buffer(machineOf({}).stateMachine.snapshot());
  expect(() => decode(bytes)).toThrow('needs a later release of @raft/state-machine');
});

it('a large state is written in small parts, which commands meanwhile do not change', async () => {
  const records = () =>
    new Map(
      Array(10_000)
        .keys()
        .map((n) => [n, { n }]),
    );
  const machine = machineOf({ records: records() });
  const parts = [];
  for await (const part of machine.stateMachine.snapshot()) {
    parts.push(part);
    machine.apply(({ records }) => records.delete(9_000 + parts.length) && records.get(9_999).n++);
  }
  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThan(50_000);
  const restored = await machine.restored(Buffer.concat(parts));
  expect([...restored.state().records]).toEqual([...records()]);
  expect(restored.digest()).toBe(machineOf({ records: records() }).digest());
});

it("the library's data commit with the state, and are in the digest and the snapshot", async () => {
  const store = TreeStore.of({ n: 0 });
  const prepare = (change) => {
    using transaction = store.begin(true);
    change(transaction);
    return transaction.prepare(undefined);
  };
  const before = store.digest();
  const { commit } = prepare(({ library }) => Object.assign(library, { timers: new Map([['a', 1]]) }));
  expect([store.library, store.digest()]).toEqual([{}, before]);
  commit();
  expect(store.digest()).not.toBe(before);
  const restored = (await readSnapshot(store.snapshot([]))).store;
  expect([restored.library, restored.digest()]).toEqual([{ timers: new Map([['a', 1]]) }, store.digest()]);
});
