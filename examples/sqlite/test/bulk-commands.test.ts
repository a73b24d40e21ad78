// @module-tag variant

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { applicationOf, callOf, openIn } from './machines.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');

function usedMiB() {
  collectGarbage();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

it.each([
  ['its documents', (sql, text) => sql('SELECT length(?)', text)],
  ['its named documents', (sql, text) => sql('SELECT length(:text)', { text })],
  ['the documents of which it passes a slice', (sql, text) => sql('SELECT length(?)', text.slice(0, 40))],
  ['those of a named slice', (sql, text) => sql('SELECT length(:text)', { text: text.slice(0, 40) })],
])('a command with many statements does not keep %s in memory', (_, use) => {
  const machine = openIn(newFolder(), applicationOf('CREATE TABLE notes (body)'));
  const before = usedMiB();
  const command = callOf((sql) => {
    for (let i = 0; i < 200; i++) use(sql, sql('SELECT hex(zeroblob(125000)) AS text')[0].text);
    return usedMiB() - before;
  });
  // The documents have 48 MiB.
  expect(machine.apply({ index: 1, command, wallTime: 0 })).toBeLessThan(12);
});
