import { expect, it } from 'vitest';
import { readJson } from '../src/index.js';

const read = (body, options) => readJson(new Request('http://here', { method: 'POST', body }), options);

it.each(
  [
    '0.1',
    '0.10000000000000001',
    '1.50000000000000000000',
    '9007199254740992',
    '-0.0',
    '1e21',
    '1000000000000000000000000',
    '5e-324',
    '1.7976931348623157E+308',
    '0e999',
    '"9007199254740993"',
    '{"a":{"a":1},"b":[{"a":1},{"a":2}]}',
    '{"\\\\":"\\":[","x":"\\\\"}',
    `${'['.repeat(1_000)}${']'.repeat(1_000)}`,
  ].map((text) => [text.slice(0, 40), text]),
)('reads %s, with or without a byte order mark', async (_, text) => {
  expect(await read(text)).toEqual(JSON.parse(text));
  expect(await read(`\ufeff${text}\r\n`)).toEqual(JSON.parse(text));
});

it.each(
  [
    ['number', '9007199254740993'],
    ['number', '{"id":[-1152921504606846976]}'],
    ['number', '0.12345678901234567890'],
    ['number', '1.0000000000000001'],
    ['number', '1e999'],
    ['number', '1e-999'],
    ['number', '9.007199254740993e15'],
    ['duplicate-key', '{"a":1,"b":{},"\\u0061":2}'],
    ['depth', `${'['.repeat(1_001)}${']'.repeat(1_001)}`],
    ['depth', `${'['.repeat(500_000)}${']'.repeat(500_000)}`],
    ['encoding', Buffer.from('"é"', 'latin1')],
    ['encoding', Buffer.from('\ufeff{}', 'utf16le')],
    ['syntax', 'hello'],
  ].map(([reason, body], n) => ({ reason, body, n })),
)('rejects body $n for its $reason', async ({ reason, body }) => {
  await expect(read(body)).rejects.toMatchObject({ httpStatus: 400, details: { reason } });
});

it('accepts every double as JavaScript prints it', async () => {
  const numbers = Array.from({ length: 5_000 }, (_, n) => Math.sin(n) * 10 ** ((n % 600) - 300));
  expect(await read(JSON.stringify(numbers))).toEqual(numbers);
});

it('reads a long string and a long number without running out of stack', async () => {
  expect(await read(JSON.stringify('\n'.repeat(1_000_000)))).toHaveLength(1_000_000);
  expect(await read(`1.${'0'.repeat(1_000_000)}`)).toBe(1);
});

it('has a size limit, and no value for an empty body', async () => {
  await expect(read('12345', { maxBytes: 4 })).rejects.toMatchObject({ httpStatus: 413 });
  expect(await read('1234', { maxBytes: 4 })).toBe(1234);
  expect(await read(' \n')).toBeUndefined();
});

it('a body that was read already is an error, unless there was none', async () => {
  const request = (body, length) =>
    new Request('http://here', { method: 'POST', body, headers: { 'Content-Length': length } });
  const used = request('[1]', '3');
  const usedEmpty = request('', '0');
  await Promise.all([used.text(), usedEmpty.text()]);
  for (const taken of [used, request(null, '3')]) {
    await expect(readJson(taken)).rejects.toMatchObject({ details: { reason: 'already-read' } });
  }
  expect(await readJson(usedEmpty)).toBeUndefined();
});
