import { describe, expect, it } from 'vitest';
import { expand } from '../src/sources/expand.js';

const variables: Record<string, string> = { HOST: 'db', EMPTY: '', TRICKY: '${HOST}}' };
const environment = (name: string) => variables[name];

describe('variables in text', () => {
  it.each([
    ['${HOST}', 'db'],
    ['http://${HOST}:${PORT:-80}/', 'http://db:80/'],
    ['${EMPTY}', ''],
    ['${EMPTY:-default}', 'default'],
    ['${EMPTY-default}', ''],
    ['${GONE-default}', 'default'],
    ['${GONE:-}', ''],
    ['${GONE:-${HOST}-${GONE-2}}', 'db-2'],
    ['${HOST:-${GONE}}', 'db'],
    ['${TRICKY}', '${HOST}}'],
    ['$${HOST} costs $5 {or} $HOST', '${HOST} costs $5 {or} $HOST'],
  ])('%s is %j', (text, expected) => {
    expect(expand(text, environment)).toEqual({ text: expected });
  });

  it.each([
    ['${GONE}', 'the environment variable GONE'],
    ['${HOST:-${GONE', 'the name of a variable'],
    ['${}', 'the name of a variable'],
    ['${a b}', 'the name of a variable'],
    ['${GONE:-open', 'a } that closes'],
  ])('%s lacks %s', (text, missing) => {
    expect(expand(text, environment)).toEqual({ missing: expect.stringContaining(missing) });
  });
});
