import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyAt, bytesOf, cut, machineWith } from '../../../tooling/vitest/kv-machine.ts';
import { type JsonValue, jsonEqual, type KvCommand, type KvExpectation, KvStateMachine } from '../src/index.ts';

interface Held {
  readonly value: JsonValue;
  readonly version: number;
}

/** Few keys, so that steps collide. Includes keys that break naive maps. */
const anyKey = fc.constantFrom('a', 'a/b', 'a/c', 'b', '__proto__', 'constructor', 'ä', '😀', '\u0000', '\uffff');
const anyValue = fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<JsonValue>;
const anyExpectation: fc.Arbitrary<KvExpectation> = fc.oneof(
  fc.record({ version: fc.nat(60) }),
  fc.record({ value: fc.constantFrom<JsonValue>(1, 'x', null, { a: 1, b: [2] }) }),
);
const anyCommand: fc.Arbitrary<KvCommand> = fc.oneof(
  fc.record({
    type: fc.constant('set' as const),
    key: anyKey,
    value: fc.oneof(anyValue, fc.constant({ b: [2], a: 1 })),
  }),
  fc.record({ type: fc.constant('cas' as const), key: anyKey, expect: anyExpectation, value: anyValue }),
  fc.record({ type: fc.constant('delete' as const), key: anyKey }),
  fc.record({ type: fc.constant('delete' as const), key: anyKey, expect: anyExpectation }),
);

/** The reference model: a plain map. */
function model(state: Map<string, Held>, index: number, command: KvCommand): unknown {
  const held = state.get(command.key);
  const expect = 'expect' in command ? command.expect : undefined;
  if (expect !== undefined) {
    const holds =
      'version' in expect
        ? expect.version === (held?.version ?? 0)
        : held !== undefined && jsonEqual(held.value, expect.value);
    if (!holds) return { ok: false, current: held === undefined ? null : { key: command.key, ...held } };
  }
  if (command.type === 'delete') state.delete(command.key);
  else state.set(command.key, { value: JSON.parse(JSON.stringify(command.value)) as JsonValue, version: index });
  return { ok: true, version: command.type === 'delete' ? 0 : index, existed: held !== undefined };
}

function entriesOf(state: ReadonlyMap<string, Held>): unknown[] {
  return [...state].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, held]) => ({ key, ...held }));
}

describe('the key-value state machine', () => {
  test('does what a plain map does, and each snapshot holds what was there when it was taken', async () => {
    const steps = fc.array(fc.record({ command: anyCommand, capture: fc.boolean() }), { maxLength: 60 });
    const sizes = fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 1, maxLength: 5 });
    const property = fc.asyncProperty(steps, sizes, async (all, pieces) => {
      const machine = new KvStateMachine();
      const state = new Map<string, Held>();
      const captured: [AsyncIterable<Uint8Array>, unknown[]][] = [];
      for (const [i, { command, capture }] of all.entries()) {
        if (capture) captured.push([machine.snapshot(), entriesOf(state)]);
        expect(applyAt(machine, i + 1, command)).toEqual(model(state, i + 1, command));
        expect(machine.query({ type: 'get', key: command.key })).toEqual(
          entriesOf(state).find((entry) => (entry as { key: string }).key === command.key) ?? null,
        );
      }
      expect(machine.query({ type: 'range' })).toEqual({ entries: entriesOf(state), next: null });
      expect(machine.size).toBe(state.size);
      captured.push([machine.snapshot(), entriesOf(state)]);
      for (const [snapshot, entries] of captured) {
        const restored = machineWith(['something else']);
        await restored.restore(cut(await bytesOf(snapshot), pieces));
        expect(restored.query({ type: 'range' })).toEqual({ entries, next: null });
        expect(restored.digest() === machine.digest()).toBe(isDeepStrictEqual(entries, entriesOf(state)));
      }
    });
    await fc.assert(property, { numRuns: 150 });
  });

  test('gives equal bytes and hashes for equal states, regardless of history', async () => {
    const anyState = fc.uniqueArray(fc.record({ key: fc.string({ minLength: 1, maxLength: 8 }), value: anyValue }), {
      selector: (row) => row.key,
      maxLength: 300,
    });
    const property = fc.asyncProperty(anyState, fc.nat(), async (rows, seed) => {
      const valid = rows.filter(({ key }) => !/\p{Surrogate}/u.test(key));
      const straight = new KvStateMachine();
      const detour = new KvStateMachine();
      for (const [i, row] of valid.entries()) applyAt(straight, 1_000 + i, { type: 'set', ...row });
      // The same last writes, in another order and after others that they undo.
      const shuffled = valid.map((row, i) => ({ row, index: 1_000 + i, rank: (i * 7919 + seed) % 1009 }));
      for (let i = 0; i < 400; i++) applyAt(detour, i + 1, { type: 'set', key: `gone ${i}`, value: i });
      for (const { row, index } of shuffled.sort((a, b) => a.rank - b.rank)) {
        applyAt(detour, 999, { type: 'set', key: row.key, value: 'overwritten' });
        applyAt(detour, index, { type: 'set', ...row });
      }
      for (let i = 0; i < 400; i++) applyAt(detour, 2_000, { type: 'delete', key: `gone ${i}` });
      const bytes = await bytesOf(straight.snapshot());
      expect(bytes.equals(await bytesOf(detour.snapshot()))).toBe(true);
      expect(await straight.stateHash()).toBe(await detour.stateHash());
      const restored = new KvStateMachine();
      await restored.restore(cut(bytes));
      expect(await restored.stateHash()).toBe(await straight.stateHash());
    });
    await fc.assert(property, { numRuns: 40 });
  });
});
