import { type Codec, RaftError } from '@raft/base';
import { byteReducers, byteRevivers } from '@raft/base/internal';
import { DevalueError, parse, stringify } from 'devalue';

/** The codec of every definition, without its checks. The member that receives a call runs those. */
export const definitionCodec: Codec<unknown> = {
  encode(value) {
    try {
      return Buffer.from(stringify(value, byteReducers));
    } catch (cause) {
      const place = cause instanceof DevalueError && cause.path !== '' ? ` at ${cause.path.replace(/^\./, '')}` : '';
      const advice = 'use only primitives, plain objects, arrays, Map, Set, Date and Uint8Array';
      const message = `the call is invalid${place}: ${RaftError.from(cause).message}; ${advice}`;
      throw new RaftError('RAFT_INVALID_COMMAND', message, { cause });
    }
  },
  decode: (bytes) => parse(new TextDecoder().decode(bytes), byteRevivers()),
  encodesAnyValue: true,
};
