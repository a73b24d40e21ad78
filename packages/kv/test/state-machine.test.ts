import { CommandRejected, RaftError } from '@raft/core';
import { describe, expect, test } from 'vitest';
import { applyAt, machineWith } from '../../../tooling/vitest/kv-machine.ts';
import { type JsonValue, type KvCommand, KvStateMachine } from '../src/index.ts';

describe('the key-value state machine', () => {
  test('gives different hashes to states that differ in a value, a version or a key', async () => {
    const states: [string, number, JsonValue][] = [
      ['a', 1, 1],
      ['a', 1, 2],
      ['a', 2, 1],
      ['b', 1, 1],
      ['a', 1, '1'],
    ];
    const hashes = await Promise.all(
      states.map(([key, index, value]) => {
        const machine = new KvStateMachine();
        applyAt(machine, index, { type: 'set', key, value });
        return machine.stateHash();
      }),
    );
    expect(new Set(hashes).size).toBe(states.length);
  });

  test('keeps a stored value unchanged when the caller mutates the object passed to set or the object returned by get', () => {
    const machine = new KvStateMachine();
    const mine = { tags: ['a'] };
    applyAt(machine, 1, { type: 'set', key: 'k', value: mine });
    mine.tags.push('b');
    const given = machine.query({ type: 'get', key: 'k' });
    (given!.value as unknown as { tags: string[] }).tags.push('c');
    expect(machine.query({ type: 'get', key: 'k' })?.value).toEqual({ tags: ['a'] });
  });

  test('stores a value with a property named __proto__ as it is', () => {
    const machine = new KvStateMachine();
    const value = JSON.parse('{"__proto__":{"polluted":true}}') as JsonValue;
    applyAt(machine, 1, { type: 'set', key: '__proto__', value });
    const read = machine.query({ type: 'get', key: '__proto__' });
    expect(JSON.stringify(read?.value)).toBe('{"__proto__":{"polluted":true}}');
    expect(({} as { polluted?: boolean }).polluted).toBeUndefined();
    const expect1 = { value: JSON.parse('{"__proto__":{"polluted":false}}') as JsonValue };
    expect(applyAt(machine, 2, { type: 'cas', key: '__proto__', expect: expect1, value: 1 }).ok).toBe(false);
  });

  test('never reuses the version of a deleted key', () => {
    const machine = machineWith(['k']);
    applyAt(machine, 2, { type: 'delete', key: 'k' });
    applyAt(machine, 3, { type: 'set', key: 'k', value: 'k' });
    expect(applyAt(machine, 4, { type: 'cas', key: 'k', expect: { version: 1 }, value: 'late' })).toEqual({
      ok: false,
      current: { key: 'k', value: 'k', version: 3 },
    });
  });

  test('compares expected values as JSON: the order of names does not matter, that of elements does', () => {
    const machine = new KvStateMachine();
    applyAt(machine, 1, { type: 'set', key: 'k', value: { a: 1, b: [1, 2] } });
    expect(applyAt(machine, 2, { type: 'cas', key: 'k', expect: { value: { b: [2, 1], a: 1 } }, value: 1 }).ok).toBe(
      false,
    );
    expect(applyAt(machine, 3, { type: 'cas', key: 'k', expect: { value: { b: [1, 2], a: 1 } }, value: 1 }).ok).toBe(
      true,
    );
  });

  const deep = JSON.parse(`${'['.repeat(101)}${']'.repeat(101)}`) as JsonValue;
  const veryDeep = JSON.parse(`${'['.repeat(200_000)}${']'.repeat(200_000)}`) as JsonValue;
  test.each<[string, unknown]>([
    ['null', null],
    ['a number', 7],
    ['an array', []],
    ['no type', { key: 'k', value: 1 }],
    ['an unknown type', { type: 'increment', key: 'k' }],
    ['a type of every object', { type: 'toString', key: 'k' }],
    ['no key', { type: 'set', value: 1 }],
    ['a key that is no string', { type: 'set', key: 5, value: 1 }],
    ['an empty key', { type: 'delete', key: '' }],
    ['a key with half a surrogate pair', { type: 'set', key: 'x\ud800', value: 1 }],
    ['a key that is too long', { type: 'set', key: 'é'.repeat(2_049), value: 1 }],
    ['no value', { type: 'set', key: 'k' }],
    ['a value that is too deep', { type: 'set', key: 'k', value: deep }],
    ['a value that would overflow the stack', { type: 'set', key: 'k', value: veryDeep }],
    ['a number that JSON cannot say', { type: 'set', key: 'k', value: { n: [Number.POSITIVE_INFINITY] } }],
    ['a value that is no JSON', { type: 'set', key: 'k', value: new Date(0) }],
    ['no expectation', { type: 'cas', key: 'k', value: 1 }],
    ['a set that expects something', { type: 'set', key: 'k', value: 1, expect: { version: 0 } }],
    ['an expectation of nothing', { type: 'cas', key: 'k', value: 1, expect: {} }],
    ['an expectation of two things', { type: 'cas', key: 'k', value: 1, expect: { version: 0, value: 1 } }],
    ['a negative version', { type: 'delete', key: 'k', expect: { version: -1 } }],
    ['a fractional version', { type: 'cas', key: 'k', value: 1, expect: { version: 0.5 } }],
    ['an expected value that is too deep', { type: 'delete', key: 'k', expect: { value: veryDeep } }],
  ])('rejects a command with %s and changes nothing', async (_what, command) => {
    const machine = machineWith(['k']);
    const before = await machine.stateHash();
    const refusal = catchFrom(() => applyAt(machine, 2, command as KvCommand));
    expect(refusal).toBeInstanceOf(CommandRejected);
    expect((refusal as CommandRejected).reason).toMatchObject({ code: 'INVALID_COMMAND' });
    expect(await machine.stateHash()).toBe(before);
  });

  test('accepts a key of exactly the longest length', () => {
    const key = 'é'.repeat(2_048);
    expect(machineWith([key]).query({ type: 'get', key })?.value).toBe(key);
  });

  test.each([
    [null],
    [{ type: 'scan' }],
    [{ type: 'get' }],
    [{ type: 'get', key: '' }],
    [{ type: 'range', limit: 0 }],
    [{ type: 'range', limit: 10_001 }],
    [{ type: 'range', limit: Number.NaN }],
    [{ type: 'range', prefix: 1 }],
    [{ type: 'count', prefix: null }],
  ])('rejects the query %j', (query) => {
    const refusal = catchFrom(() => machineWith(['k']).query(query as never));
    expect(refusal).toBeInstanceOf(RaftError);
    expect((refusal as RaftError).code).toBe('RAFT_INVALID_COMMAND');
  });
});

function catchFrom(action: () => unknown): unknown {
  try {
    action();
  } catch (error) {
    return error;
  }
  return undefined;
}

test('accepts commands with a payload field', () => {
  const machine = new KvStateMachine();
  const command = { type: 'set', payload: { key: 'a', value: 1 } } as unknown as KvCommand;
  expect(machine.apply({ index: 1, term: 1, command, clusterTime: 0 })).toMatchObject({ ok: true });
  expect(machine.query({ type: 'get', key: 'a' })).toMatchObject({ value: 1 });
});
