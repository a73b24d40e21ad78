import { jsonCodec } from '@raft/base';
import { resultCodecOf } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { resultFromText, resultToText } from '../../src/sessions/result-text.js';

const codec = resultCodecOf(jsonCodec(), undefined);

it.each([[{ ok: true }], ['é'], ['語😀'], ['\ud800\0'], [null]])(
  'caches the result %j as the bytes of its codec',
  (result) => {
    const text = resultToText(result, codec);
    expect([text, resultFromText(text, codec)]).toEqual([Buffer.from(codec.encode(result)).toString('latin1'), result]);
  },
);
