/** Tries each row of the sizing table in limits.md, with a full map and the requests that take the most memory. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../../tooling/processes/cluster.mjs';
import { times } from '../../../tooling/vitest/lists.ts';
import { hasAllRounds } from '../../../tooling/vitest/rounds.ts';

const WebSocket = createRequire(new URL('../../admin-http/', import.meta.url))('ws');
const page = readFileSync(new URL('../../../docs/reference/limits.md', import.meta.url), 'utf8');
const rows = [...page.matchAll(/^\| \d+ [MG]iB \| ([\d,]+) MiB \| \d+ MiB \| (\d+) ([KM])iB/gm)]
  .map(([, heap, body, unit]) => ({
    heapMiB: Number(heap.replace(',', '')),
    maxBodyBytes: body * (unit === 'K' ? 2 ** 10 : 2 ** 20),
  }))
  // A larger heap with the same limit proves nothing more.
  .filter((row, i, all) => row.maxBodyBytes !== all[i - 1]?.maxBodyBytes);

/** Fifty times as large once it is parsed, because V8 gives each of these objects 35 slots. */
const costliest = `${'{"34":'.repeat(50)}0${'}'.repeat(50)}`;
const listOf = (item, bytes) => `[${Array(Math.floor((bytes - 200) / (item.length + 1))).fill(item)}]`;
/** It waits for an index that never comes, so the member holds it until its timeout. */
const waitingRead = (json, timeoutMs) => `[["read",1,${timeoutMs},[{"type":"count","junk":${json}}],{"minIndex":1e9}]]`;
const headers = { authorization: 'Bearer write-token' };

it('the table is found', () => expect(rows.length).toBeGreaterThan(1));

describe.each(hasAllRounds ? rows : rows.slice(0, 1))(
  'a full member with a heap of $heapMiB MiB',
  { timeout: 600_000 },
  ({ heapMiB, maxBodyBytes }) => {
    let cluster;

    async function post(url, body) {
      const response = await fetch(`http://127.0.0.1:${url}`, { method: 'POST', headers, body });
      await response.arrayBuffer();
      return response.status;
    }
    const admin = (path, body) => post(`${cluster.places[0].adminPort}/consensus/${path}`, body);

    /** Sends the frame on each of `count` connections at once, and waits until each has failed. */
    async function sendOnEach(count, frame) {
      const url = `ws://127.0.0.1:${cluster.places[0].adminPort}/consensus/client`;
      const sockets = [];
      while (sockets.length < count) {
        sockets.push(
          new WebSocket(url, 'raft-client.v1', { headers, generateMask: (mask) => mask.fill(0) }).on('error', () => {}),
        );
        await once(sockets.at(-1), 'message');
      }
      const bytes = Buffer.from(frame);
      const ended = sockets.map((socket) => {
        socket.send(bytes, { binary: false });
        socket.on('message', (data) => data.includes('["error"') && socket.terminate());
        return new Promise((resolve) => socket.on('close', resolve));
      });
      await Promise.all(ended);
    }

    beforeAll(async () => {
      const execArgv = [`--max-old-space-size=${heapMiB}`];
      const program = new URL('./small-heap/member.mjs', import.meta.url);
      cluster = await Cluster.start(program, { size: 1, execArgv, settings: { maxBodyBytes } });
      const set = (i) =>
        admin('apply', JSON.stringify({ command: { type: 'set', key: `${i}`, value: 'x'.repeat(400_000) } }));
      let keys = 0;
      while ((await set(keys)) === 200) keys++;
      expect(keys * 400_000).toBeGreaterThan(0.24 * heapMiB * 2 ** 20);
      // The replaced values fill the history.
      for (let i = 0; i < keys; i++) await set(i);
      return () => cluster.stop();
    }, 600_000);

    const largest = listOf(costliest, maxBodyBytes);
    it.each(
      Object.entries({
        'the largest frames': () => sendOnEach(10, waitingRead(largest, 2_000)),
        'reads that time out one after the other': async () => {
          for (let i = 0; i < 10; i++) await sendOnEach(1, waitingRead(largest, 1));
        },
        'a frame on each of 3,000 connections': () => sendOnEach(3_000, waitingRead(listOf('"text"', 60_000), 1)),
        'the largest queries over HTTP': () =>
          Promise.all(times(10, () => admin('watch', `{"query":{"prefix":"none","junk":${largest}}}`))),
        'the largest commands over HTTP': () =>
          Promise.all(times(10, () => admin('apply', `{"command":{"type":"set","key":"0","value":${largest}}}`))),
        "the largest JSON that etcd's gateway parses": () =>
          Promise.all(
            times(5, () =>
              post(
                `${cluster.places[0].etcdPort}/v3/kv/range`,
                `{"key":"YQ==","junk":${listOf(costliest, 1_300_000)}}`,
              ),
            ),
          ),
      }),
    )('survives %s', async (_, send) => {
      await send();
      expect(await cluster.member('n1').call('report')).toMatchObject({ state: 'running' });
    });
  },
);
