import { loadConfig } from '@raft/config';
import { expect, it } from 'vitest';
import { lineLogger } from '../src/node/line-logger.js';

const text = 'a\u001b[2J\u009b\u007f\u202e\r\nforged';

async function logged(enable_structured: boolean): Promise<string> {
  const { config } = await loadConfig({ node_id: 'a', observability: { logging: { enable_structured } } }, { env: {} });
  let out = '';
  const { logger } = await lineLogger(config, { write: (line) => (out += line) });
  logger.warn({ key: text, tags: { [text]: [text] } }, text);
  return out;
}

it.each([true, false])('a log line has no raw control character (structured: %s)', async (isStructured) => {
  expect(await logged(isStructured)).toMatch(/^[ -~]*a\\u001b\[2J\\u009b[ -~]*\n$/);
});

it('escaping keeps the values of a JSON line', async () => {
  expect(JSON.parse(await logged(true))).toMatchObject({ message: text, tags: { [text]: [text] } });
});
