import { readFileSync } from 'node:fs';
import { adminOperations } from '@raft/wire/client';
import { expect, it } from 'vitest';
import { messagesOf, operations } from './spoiled-frames-setup.ts';

it('the tables have every message and operation', () => {
  const source = readFileSync(new URL('../../wire/src/client/messages.ts', import.meta.url), 'utf8');
  const types = source
    .split('type ClientMessage')[1]
    .split('type NodeMessage')[0]
    .match(/(?<=type: ')\w+/g);
  expect(Object.keys(messagesOf()).sort()).toEqual(types.sort());
  expect(Object.keys(operations)).toEqual(Object.keys(adminOperations));
  for (const [name, { args = [], options = {} }] of Object.entries(adminOperations)) {
    const [given = [], fields = {}] = operations[name];
    expect([name, given.length, Object.keys(fields)]).toEqual([name, args.length, Object.keys(options)]);
  }
});
