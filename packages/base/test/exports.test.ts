import { basename, dirname } from 'node:path/posix';
import { expect, test } from 'vitest';
import { readSource, sourcesIn } from '../../../tooling/vitest/sources.ts';

const statements = /^(?:import|export)(?: type)? \{([^}]*)\} from '([^']+)';/gm;

const importsOf = (text: string) =>
  [...text.matchAll(statements)].flatMap(([, list, from]) =>
    [...list.matchAll(/(?:type )?(\w+)(?: as \w+)?/g)].map(([, name]) => ({ name, from })),
  );

const promised = importsOf(readSource('packages/base/src/helpers.ts').text.split('@internal')[0]);
const helpers = [...promised, ...importsOf(readSource('packages/base/src/internal.ts').text)];

test('the helpers for plug-ins are these', async () => {
  const lines = promised.map(({ name, from }) => `${dirname(from).slice(2)}: ${name}\n`);
  await expect(lines.toSorted().join('')).toMatchFileSnapshot('helpers.txt');
});

test('each file of helpers serves two packages, of which base may be one', () => {
  const sources = sourcesIn('src').filter(({ path }) => !/base\/src\/[\w-]+\.ts$/.test(path));
  const uses = sources.flatMap(({ path, text }) =>
    importsOf(text)
      .filter(({ from }) => from.startsWith('@raft/base') || path.startsWith('packages/base/'))
      .map(({ name, from }) => ({ name, from, user: path.split('/')[1] })),
  );
  const exported = [...helpers, ...importsOf(readSource('packages/base/src/index.ts').text)];
  const usersOf = (file: string) => {
    const names = exported.filter(({ from }) => from === file).map(({ name }) => name);
    const ofFile = uses.filter(({ name, from }) => names.includes(name) || basename(from) === basename(file));
    return new Set(ofFile.map(({ user }) => user));
  };
  expect(helpers.filter(({ from }) => usersOf(from).size < 2)).toEqual([]);
});

test('no plug-in uses the internal helpers, so that it works with every later base', () => {
  const isPlugIn = /^packages\/(storage-|transport-|discovery-|adapters|wire|resilience)/;
  const users = sourcesIn('src').filter(
    ({ path, text }) => isPlugIn.test(path) && text.includes('@raft/base/internal'),
  );
  expect(users.map(({ path }) => path)).toEqual([]);
});

test('no package takes an internal helper from the entry for plug-ins', () => {
  const taken = sourcesIn('src').flatMap(({ text }) =>
    importsOf(text).filter(({ from }) => from === '@raft/base/helpers'),
  );
  expect(taken.filter((one) => !promised.some(({ name }) => name === one.name))).toEqual([]);
});
