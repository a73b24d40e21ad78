// biome-ignore-all lint/suspicious/noAssignInExpressions: the handlers are single assignments.
/** What release 0.1.0 stored and computed. Its members and its logs must lead to the same state as this code. */
import { describe, expect, it } from 'vitest';
import { defineStateMachine } from '../src/index.ts';
import { entry, legacyMachineOf as machineOf } from './support/machine.ts';
import { scriptOf } from './support/scripts.ts';

const stored = {
  entry:
    '[{"type":1,"payload":2},"put",{"a":3,"b":4,"c":6,"d":10,"f":14},{"n":-6},[3,-2,5],["Date","1970-01-01T00:00:00.005Z"],["Map",5,7],["Set",8,9],"\\ud800",["BigInt","1"],["null","e",11],["Buffer",12],[13],"aGk=",["Date",""]]',
  snapshot:
    '[{"a":1,"b":2,"c":4,"d":8,"f":12},{"n":-6},[1,-2,3],["Date","1970-01-01T00:00:00.005Z"],["Map",3,5],["Set",6,7],"\\ud800",["BigInt","1"],["null","e",9],["Buffer",10],[11],"aGk=",["Date",""]]',
  digest: 1525917884,
};

it('random commands, which share and move parts of the state, give the digests of the release', () => {
  const digests = Array.from({ length: 12 }, (_, seed) => {
    const machine = machineOf({ a: [], b: new Map(), c: new Set() });
    for (let step = 0; step < 60; step++) machine.apply(scriptOf(seed * 1_000 + step, { byIdentity: true }));
    return machine.digest();
  });
  expect(digests).toEqual([
    1750254388, 3458868421, 2043130143, 4040177285, 1575393549, 2016762308, 1515418524, 1286641363, 2484144663,
    1616377962, 3269665540, 1588063815,
  ]);
});

it('an entry of the release replays to its snapshot and digest, and is encoded to the same bytes', async () => {
  const { codec } = defineStateMachine({ initial: {}, commands: {} }).create();
  const command = codec.decode(Buffer.from(stored.entry));
  // A session recognises a repeated command by its bytes, also on a node of another release.
  expect(String(codec.encode(command))).toBe(stored.entry);
  const machine = machineOf({});
  machine.apply((state) => void Object.assign(state, command.payload));
  const restored = await machine.restored(stored.snapshot);
  // The release skips the element that has been added since.
  const snapshot = `${stored.snapshot.slice(0, -1)},{"deleted":[]}]`;
  expect(codec.decode(Buffer.from(snapshot))).toEqual(command.payload);
  expect([await machine.snapshot(), machine.digest()]).toEqual([snapshot, stored.digest]);
  expect([await restored.snapshot(), restored.digest()]).toEqual([snapshot, stored.digest]);
});

it('a snapshot with more than 100 levels opens, has a digest, and can be cut back', async () => {
  const levels = Array.from({ length: 130 }, (_, level) => ({ next: level + 1 }));
  const machine = await machineOf({}).restored(JSON.stringify([...levels, 0]));
  const before = machine.digest();
  machine.apply((state) => void (state.next.next = 0));
  expect([machine.state(), machine.digest() === before]).toEqual([{ next: { next: 0 } }, false]);
});

it('a loop that renames every key of a map ends', () => {
  const machine = machineOf(new Map([['a', 1]]));
  machine.apply((map) => {
    for (const [key, value] of map) {
      if (key.length > 5) throw new Error('the loop visits its own keys');
      map.set(`${key}!`, value).delete(key);
    }
  });
  expect(machine.state()).toEqual(new Map([['a!', 1]]));
});

it('the result of String.match is stored as its strings', () => {
  const machine = machineOf({});
  machine.apply((state) => void (state.parts = 'ab'.match(/(a)b/)));
  expect(machine.state()).toStrictEqual({ parts: ['ab', 'a'] });
});

describe('strictSince', () => {
  const lossy = (state) => {
    state.list = Object.assign([1], { extra: 1 });
    state.sum = {
      get total() {
        return 2;
      },
    };
    state.at = new (class Day extends Date {})(3);
    Reflect.set(state, '__proto__', 'lost');
  };

  it('lets earlier commands store what a snapshot keeps, and rejects later ones', () => {
    const machine = machineOf({}, { version: 2, strictSince: 2 });
    machine.apply(lossy, 1);
    expect(machine.state()).toStrictEqual({ list: [1], sum: { total: 2 }, at: new Date(3) });
    expect(() => machine.stateMachine.apply(entry('run', lossy, 2))).toThrow('__proto__');
  });

  it('must be a version of the code', () => {
    expect(() => machineOf({}, { strictSince: 2 })).toThrow('strictSince must be from 1 to version');
  });
});
