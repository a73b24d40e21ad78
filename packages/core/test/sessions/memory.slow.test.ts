import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished } from 'vitest';
import { joinState, splitState } from '../../src/disk/snapshot-format.js';
import { EntryType, jsonCodec } from '../../src/index.js';
import { encodeRequest } from '../../src/log/session-entry.js';
import { Sessions } from '../../src/sessions/sessions.js';

const MiB = 2 ** 20;
setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc');

function usedMiB() {
  // The second collection waits until the buffers of the first are freed.
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { heap: heapUsed / MiB, all: (heapUsed + arrayBuffers) / MiB };
}

/** Passes a stream on, and notes the memory at its start and after each 12 MiB. */
async function* sampled(stream: AsyncIterable<Uint8Array>, samples: number[]) {
  let untilSample = 0;
  for await (const chunk of stream) {
    untilSample -= chunk.length;
    if (untilSample < 0) {
      samples.push(usedMiB().all);
      untilSample = 12 * MiB;
    }
    yield chunk;
  }
}

function book(sessions: Sessions<unknown>, id: string, index: number) {
  const command = Buffer.of(1);
  const data = encodeRequest({
    id,
    ttlMs: 3_600_000,
    holder: 0,
    sequence: 1,
    acknowledged: 0,
    command,
    keepsEvicted: true,
  });
  return sessions.apply({ type: EntryType.session, index, term: 1, clusterTime: 0, data }, () => ({ order: index }))
    .type;
}

it.each([
  { orders: 100_000, retry: 'done' },
  { orders: 1_000_000, retry: 'expired' },
])(
  'the sessions of $orders orders fit the sizing rule, and take at most a quarter more in a snapshot',
  async ({ orders, retry }) => {
    const folder = await mkdtemp(join(tmpdir(), 'raft-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const file = join(folder, 'snapshot');
    const empty = usedMiB();
    const sessions = new Sessions(jsonCodec(), null, () => {});
    for (let index = 1; index <= orders; index++) book(sessions, index === 1 ? 'first' : randomUUID(), index);
    const atRest = usedMiB();
    expect(atRest.heap - empty.heap).toBeLessThan(96);
    expect(atRest.all - empty.all).toBeLessThan(150);

    const samples: number[] = [];
    await writeFile(file, sampled(joinState(sessions.pieces(), []), samples));
    const state = await splitState(sampled(createReadStream(file), samples));
    await sessions.restore(state.sessions);
    for await (const _chunk of state.machine);
    samples.push(usedMiB().all);
    expect(Math.max(...samples) - empty.all).toBeLessThan(1.25 * (atRest.all - empty.all));
    expect([book(sessions, 'first', orders + 1), book(sessions, 'new', orders + 2)]).toEqual([retry, 'done']);
  },
  180_000,
);
