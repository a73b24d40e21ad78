import type { RaftNode } from '@raft/core';
import { z } from 'zod';
import { type CommandTransaction, defineStateMachine, type Message } from '../src/index.js';

declare const node: RaftNode<Message, unknown, Message, unknown>;

const client = defineStateMachine({
  initial: { total: 0n, at: new Date(0) },
  commands: {
    add: (state, cents: bigint) => state.total + cents,
    touch: (state, _, { wallTime }) => state.at.setTime(wallTime),
    reset: (state) => state.at,
    move: (_, to: Date) => to,
  },
  queries: { total: ({ total }) => total, above: ({ total }, limit: bigint) => total > limit },
  schemas: { move: z.string().transform((text) => new Date(text)) },
}).client(node);

(await client.apply('add', 1n)).value satisfies bigint;
(await client.apply('touch')).value satisfies number;
(await client.apply('reset', undefined, { timeoutMs: 1 })).value satisfies Date;
(await client.apply('move', '2000')).value satisfies Date;
(await client.read('total')).value satisfies bigint;
(await client.read('above', 1n, { consistency: 'local' })).value satisfies boolean;
// @ts-expect-error the payload has the wrong type
await client.apply('add', 1);
// @ts-expect-error the payload is missing
await client.apply('add');
// @ts-expect-error the schema takes a string
await client.apply('move', new Date());
// @ts-expect-error there is no such query
await client.read('add');
// @ts-expect-error the schema's output is not the handler's payload
defineStateMachine({ initial: {}, commands: { add: (_, n: bigint) => n }, schemas: { add: z.string() } });
// @ts-expect-error there is no such command
defineStateMachine({ initial: {}, commands: { add: () => 1 }, since: { sub: 1 } });

const timed = defineStateMachine({
  initial: { open: new Map<string, number>() },
  commands: {
    bid({ open }, item: string, _entry, tx) {
      tx.after(1, 'end', { item }, { key: item });
      tx.add({ type: 'push', queue: 'q', value: open.get(item), delayMs: 1 });
      // @ts-expect-error there is no such command
      tx.after(1, 'ends', { item });
      // @ts-expect-error a push has no such option
      tx.add({ type: 'push', queue: 'q', value: 1, delay: 1 });
      // @ts-expect-error a step must write
      tx.add({ type: 'get', key: 'k' });
      return open.size;
    },
    extend(_state, item: string, _entry, tx: CommandTransaction<{ end: { item: string }; sweep: undefined }>) {
      tx.after(1, 'end', { item });
      tx.after(1, 'sweep');
      // @ts-expect-error the payload has the wrong type
      tx.after(1, 'end', item);
    },
    end: ({ open }, { item }: { item: string }) => open.delete(item),
    sweep: (_state, _, _entry, tx) => tx.after(1, 'sweep'),
  },
}).client(node);

(await timed.apply('bid', 'vase')).value satisfies number;
await timed.apply('sweep');
// @ts-expect-error the payload has the wrong type
await timed.apply('end', 'vase');
