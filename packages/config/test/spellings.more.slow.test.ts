import { loadConfig } from '@raft/config';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { changedKeys } from '../src/node/changes.js';
import { variableOf } from '../src/sources/environment.js';
import { cleanOf, nested, one, settings, type Tree } from './spellings-setup.js';
import { fileWith } from './support/files.js';

const block = (tree: Tree, space: string, indent = ''): string =>
  Object.entries(tree)
    .map(([key, value]) =>
      typeof value === 'string'
        ? `${indent}${key}:${space}${value}${space}# a comment\n`
        : `${indent}${key}:\n${block(value as Tree, space, indent + space.repeat(2))}`,
    )
    .join('');

const flow = (tree: Tree, key: (name: string) => string, gap: string): string => {
  const members = Object.entries(tree).map(
    ([name, value]) => `${key(name)}: ${typeof value === 'string' ? value : flow(value as Tree, key, gap)},${gap}`,
  );
  return `{${gap}${members.join('')}}`;
};

const layouts = one<(tree: Tree) => string>(
  (tree) => block(tree, ' '),
  (tree) => `---\n${block(tree, '\u00a0')}...\n`,
  (tree) => flow(tree, String, ' '),
  (tree) => flow(tree, JSON.stringify, ' // a comment\n\t'),
);
const roots = one('', 'consensus.', 'extensions.consensus.');
const encodings = one<(text: string) => Uint8Array>(
  (content) => Buffer.from(content),
  (content) => Buffer.from(`\ufeff${content}`),
  (content) => Buffer.from(`\ufeff${content}`, 'utf16le'),
  (content) => Buffer.from(`\ufeff${content}`, 'utf16le').swap16(),
  (content) => Buffer.from(content, 'utf16le'),
);
const places = fc.infiniteStream(one('bare', 'single', 'double', 'variable', 'override'));

it('one configuration gives one result, however it is spelled, laid out, encoded and split with the environment', async () => {
  const property = fc.asyncProperty(
    settings,
    places,
    layouts,
    roots,
    one('\n', '\r\n', '\r'),
    encodings,
    one('', '\n', '\r', '\r\n'),
    async (all, placed, layout, root, lineEnd, encode, stray) => {
      const env: Record<string, string> = {};
      const written = all.flatMap(([path, , spelled], index): [string, string][] => {
        const place = placed.next().value as string;
        if (place === 'override') env[variableOf(path.split('.'))] = spelled + stray;
        if (place === 'variable') env[`V${index}`] = spelled + stray;
        const forms: Record<string, string> = {
          bare: spelled,
          single: `'${spelled}'`,
          double: `"${spelled}"`,
          variable: `\${V${index}}`,
          override: 'overridden',
        };
        return [[root + path, forms[place]!]];
      });
      const file = fileWith(encode(layout(nested(written)).replaceAll('\n', lineEnd)));
      expect(changedKeys((await loadConfig(file, { env })).config, await cleanOf(all))).toEqual([]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: rounds(200) });
});
