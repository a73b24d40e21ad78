import { inspect } from 'node:util';
import { formatDuration, parseDuration } from '@raft/base/internal';
import { describe, expect, it } from 'vitest';
import { Secret, withoutCredentials } from '../src/values/secret.js';
import { formatSize, parseSize } from '../src/values/size.js';

describe('a duration', () => {
  it.each([
    ['150ms', 150],
    ['1s', 1_000],
    ['1.5s', 1_500],
    ['30m', 1_800_000],
    ['1h30m', 5_400_000],
    ['1h 30 m', 5_400_000],
    ['.5 Seconds', 500],
    ['1500us', 1.5],
    ['2d', 172_800_000],
    ['1m30s500ms', 90_500],
  ])('%s is %i ms', (text, milliseconds) => {
    expect(parseDuration(text)).toBe(milliseconds);
  });

  it.each(['', 's', '1', '.', '-1s', '30m1h', '1s1s', '1e3ms', '1,5s', '1M', '1 month'])('is not %j', (text) => {
    expect(parseDuration(text)).toBeNaN();
  });

  it.each([0, 1, 999, 1_000, 1_500, 5_400_000, 90_061_000, 2 ** 31 - 1])('of %i ms is read as it was written', (ms) => {
    expect(ms === 0 ? Number(formatDuration(ms)) : parseDuration(formatDuration(ms))).toBe(ms);
  });
});

describe('a size', () => {
  it.each([
    ['4MiB', 4_194_304],
    ['1.5 KiB', 1_536],
    ['1GiB', 2 ** 30],
    ['4Mi', 4_194_304],
    ['4 mb', 4_194_304],
    ['4M', 4_000_000],
    ['100B', 100],
  ])('%s is %i bytes', (text, bytes) => {
    expect(parseSize(text)).toBe(bytes);
  });

  it.each(['', '4m', '4 Mbit', '1,5MiB', '-1B', 'MiB'])('is not %j', (text) => {
    expect(parseSize(text)).toBeNaN();
  });

  it('is written in the largest unit that fits', () => {
    expect([0, 1_000, 1_024, 1_536, 64 * 2 ** 20, 2 ** 40].map(formatSize)).toEqual([
      '0',
      '1000B',
      '1KiB',
      '1536B',
      '64MiB',
      '1TiB',
    ]);
  });
});

describe('a secret', () => {
  const secret = new Secret('hunter2');

  it('is shown only by reveal()', () => {
    expect(secret.reveal()).toBe('hunter2');
    const shown = [
      `${secret}`,
      JSON.stringify({ secret }),
      inspect({ secret }, { showHidden: true }),
      `${Object.values(secret)}`,
    ];
    expect(shown.join()).not.toContain('hunter2');
  });

  it('in a URL is cut out, and the rest stays', () => {
    expect(withoutCredentials('to http://me:p@ss:word@host:8500/path?a@b')).toBe('to http://***@host:8500/path?a@b');
    expect(withoutCredentials('http://host/a@b')).toBe('http://host/a@b');
  });
});
