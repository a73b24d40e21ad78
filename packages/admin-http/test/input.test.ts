import { rawCodec } from '@raft/core';
import { describe, expect, it } from 'vitest';
import { adminClient } from '../src/index.js';
import { echo } from './support/echo.js';

describe('commands and queries', () => {
  it('can be any JSON value', async () => {
    const { post, client } = await echo();
    for (const value of [
      'user:123',
      '',
      0,
      false,
      null,
      [1, 2],
      { op: 'add' },
      { type: 'set', key: 'k' },
      { type: 'a', payload: 1 },
    ]) {
      expect((await client.apply(value)).value).toEqual(value);
      expect((await client.read(value)).value).toEqual(value);
      if (value === null || value.constructor === Object) continue;
      for (const path of ['/apply', '/read']) expect(await post(path, JSON.stringify(value))).toMatchObject({ value });
    }
  });

  it('can have results that JSON has no type for', async () => {
    const query = () => new Map([['a', new Set([2n ** 64n])]]);
    const { client } = await echo(
      {},
      { stateMachine: { apply() {}, query, async *snapshot() {}, async restore() {} } },
    );
    expect((await client.read(null)).value).toEqual([['a', ['18446744073709551616']]]);
  });

  it('can be bytes', async () => {
    const { client } = await echo({}, { codec: rawCodec });
    expect((await client.apply(Uint8Array.of(0, 255))).value).toEqual({ bytes: [0, 255] });
    expect((await client.read(Uint8Array.of(7))).value).toEqual({ bytes: [7] });
    await expect(client.apply('text')).rejects.toMatchObject({ httpStatus: 400 });
  });

  it.each([
    ['{"op":"add"}', /"op".*use \{"command": …\}/],
    ['', /exactly one of/],
    ['null', /expected object/],
    ['{"type":"a","command":1}', /exactly one of/],
    ['{"command":1,"payload":2}', /payload needs type/],
    [Buffer.from('{"type":"set","payload":"Zürich"}', 'latin1'), /not UTF-8/],
    ['{"type":"set","payload":9007199254740993}', /rounded to 9007199254740992/],
  ])('are not applied from the body %s', async (body, detail) => {
    const { node, post } = await echo();
    const index = await node.barrier();
    expect(await post('/apply', body)).toMatchObject({ status: 400, detail: expect.stringMatching(detail) });
    expect(await node.barrier()).toBe(index + 1);
  });
});

describe('limits', () => {
  it.each([
    ['no request', ''],
    ['half of the headers', 'GET /consensus/status HTTP/1.1\r\nHost: local'],
    ['half of the body', 'POST /consensus/apply HTTP/1.1\r\nHost: localhost\r\nContent-Length: 10\r\n\r\n"abc'],
  ])('a client that sends %s gets 408 with the limits', async (_, bytes) => {
    const { raw } = await echo({ headersTimeoutMs: 50, requestTimeoutMs: 100 });
    expect(await raw(bytes)).toMatch(/^HTTP\/1.1 408 .*headers within 50 ms, and all of it within 100 ms/s);
  });

  it('a body of 2 MiB is accepted, and one byte more is not', async () => {
    const { post, raw } = await echo();
    const padded = (bytes) => '1'.padEnd(bytes);
    expect(await post('/read', padded(2 ** 21))).toMatchObject({ status: 200, value: 1 });
    expect(await post('/read', padded(2 ** 21 + 1))).toMatchObject({ status: 413 });
    const head = 'POST /consensus/read HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n';
    expect(await raw(`${head}Content-Length: ${10 * 2 ** 21}\r\n\r\n`)).toContain('413');
    expect(await raw(`${head}X: ${'x'.repeat(17_000)}\r\n\r\n`)).toContain('the headers are too large');
  });
});

it('a token that cannot be sent is not quoted in the error', async () => {
  const { server } = await echo();
  const error = await adminClient({ url: server.url, token: 'sec\nret' })
    .status()
    .catch((thrown) => thrown);
  expect([error.code, error.message.includes('sec')]).toEqual(['RAFT_VALIDATION', false]);
});
