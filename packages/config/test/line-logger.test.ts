import { loadConfig } from '@raft/config';
import { expect, it } from 'vitest';
import { deferredLogger, once } from '../src/node/deferred-logger.js';
import { lineLogger } from '../src/node/line-logger.js';

const text = 'a\u001b[2J\u009b\u007f\u202e\r\nforged';

async function logged(enable_structured: boolean): Promise<string> {
  const { config } = await loadConfig({ node_id: 'a', observability: { logging: { enable_structured } } }, { env: {} });
  let out = '';
  const { logger } = lineLogger(config, { write: (line) => (out += line) });
  logger.warn({ key: text, tags: { [text]: [text] } }, text);
  return out;
}

it.each([true, false])('a log line has no raw control character (structured: %s)', async (isStructured) => {
  expect(await logged(isStructured)).toMatch(/^[ -~]*a\\u001b\[2J\\u009b[ -~]*\n$/);
});

it('escaping keeps the values of a JSON line', async () => {
  expect(JSON.parse(await logged(true))).toMatchObject({ message: text, tags: { [text]: [text] } });
});

it('a line is written even if the logging library cannot be loaded, and the next line tries again', () => {
  const plain = [];
  const passed = [];
  let canLoad = false;
  const library = once(() => {
    if (!canLoad) throw new Error('EMFILE');
    return { child: (bindings) => ({ error: (fields, message) => passed.push({ ...bindings, ...fields, message }) }) };
  });
  const logger = deferredLogger(library, {}, (line) => plain.push(JSON.parse(line))).child({ nodeId: 'a' });
  logger.error({ err: new Error('too many open files') }, 'first');
  canLoad = true;
  logger.error({}, 'second');
  expect(plain).toMatchObject([
    { level: 'error', nodeId: 'a', err: { message: 'too many open files' }, message: 'first' },
  ]);
  expect(passed).toEqual([{ nodeId: 'a', message: 'second' }]);
});
