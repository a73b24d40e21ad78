import { optionalKey } from '../schema/key.js';
import { size } from '../schema/value-type.js';

const leastBytes = 1024 * 1024;

/** The keys of a server's byte budget. Each server has its own. */
export function bufferKeys() {
  return {
    max_buffered_bytes: optionalKey(
      'The most bytes of requests, answers and events that the server holds for all connections.',
      size({ min: leastBytes }),
      { otherwise: 'an eighth of the heap, from 32 to 512 MiB' },
    ),
    max_connection_buffered_bytes: optionalKey(
      'The limit of `max_buffered_bytes` for a single connection.',
      size({ min: leastBytes }),
      {
        otherwise: 'half of `max_buffered_bytes`',
      },
    ),
  };
}
