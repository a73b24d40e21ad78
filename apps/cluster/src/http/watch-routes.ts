import { once } from 'node:events';
import { RaftError, type WatchBatch } from '@raft/core';
import type { KvClient, KvEvent, KvWatchOptions } from '@raft/kv';
import { type Request, type Response, Router } from 'express';
import type { HttpConfig } from '../config.js';
import { clientOf } from './authentication.js';
import { integerOf, queryOf } from './requests.js';
import { HttpProblem, jsonText, onlyMethods, problemDocument } from './responses.js';

const maxStreams = 10_000;
/** A comment this often keeps proxies from closing a quiet stream. */
const keepAliveMs = 15_000;

type Batch = WatchBatch<KvEvent>;

/** `/watch`: changes as server-sent events. The streams end when `stopping` aborts, and their clients resume elsewhere. */
export function watchRoutes(
  shared: KvClient,
  limits: Pick<HttpConfig, 'requestTimeoutMs'>,
  stopping: AbortSignal,
): Router {
  const streams = new Set<Response>();
  stopping.addEventListener('abort', () => {
    for (const response of streams) response.end();
  });
  const router = Router({ strict: true, caseSensitive: true });
  router
    .route('/watch')
    .get(async (request, response) => {
      const kv = clientOf(response, shared);
      const gone = new AbortController();
      response.on('close', () => gone.abort());
      const call = { signal: gone.signal, timeoutMs: limits.requestTimeoutMs };
      const { from: given, initial, ...keys } = watchOf(request);
      const from = given ?? (await kv.revision(call)) + 1;
      const batches = kv.watchBatches({ ...keys, ...(initial ? { initial } : { from }), signal: gone.signal });
      // After the headers, the status could no longer say so.
      const { oldestRevision } = await kv.history({ ...call, consistency: 'local' });
      if (!initial && from < oldestRevision) {
        const message = `revision ${from} is compacted: the history begins at ${oldestRevision}. Start again with initial=true`;
        throw new RaftError('RAFT_COMPACTED', message, { details: { oldestRevision } });
      }
      if (streams.size >= maxStreams) {
        throw new RaftError('RAFT_OVERLOADED', `${maxStreams} watches are open; close one`);
      }
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
      if (request.method === 'HEAD' || stopping.aborted) return void response.end();
      // The id lets a client resume without a gap, even if it has received no change yet.
      response.write(initial ? ': the current entries follow\n\n' : `id: ${from - 1}\n\n`);
      streams.add(response);
      await stream(batches, initial, response, gone.signal);
      streams.delete(response);
    })
    .all(onlyMethods('GET, HEAD'));
  return router;
}

function watchOf(request: Request): KvWatchOptions & { readonly initial: boolean } {
  const query = queryOf(request, ['key', 'prefix', 'from', 'initial']);
  const key = query.get('key');
  const prefix = query.get('prefix');
  const initial = query.get('initial') ?? 'false';
  if ((key === undefined) === (prefix === undefined)) throw new HttpProblem('BAD_REQUEST', 'give either key or prefix');
  if (initial !== 'true' && initial !== 'false') throw new HttpProblem('BAD_REQUEST', 'initial must be true or false');
  if (initial === 'true' && query.has('from')) throw new HttpProblem('BAD_REQUEST', 'give either from or initial');
  const keys = key === undefined ? { prefix: prefix ?? '' } : { key };
  // A client that reconnects repeats its URL, so the header has priority.
  const last = integerOf('Last-Event-ID', request.get('last-event-id') || undefined, 0);
  const from = last === undefined ? integerOf('from', query.get('from'), 1) : last + 1;
  return from === undefined ? { ...keys, initial: initial === 'true' } : { ...keys, from, initial: false };
}

/** Writes batches as fast as the client reads them. Never rejects. */
async function stream(
  batches: AsyncIterable<Batch>,
  initial: boolean,
  response: Response,
  signal: AbortSignal,
): Promise<void> {
  const write = (text: string): boolean => response.writableEnded || response.write(text);
  const timer = setInterval(() => response.writableNeedDrain || write(': keep-alive\n\n'), keepAliveMs);
  let isState = initial;
  try {
    for await (const batch of batches) {
      const text = isState ? message(batch.index, batch.events) : messages(batch.events);
      isState = false;
      if (!write(text)) await once(response, 'drain', { signal });
    }
  } catch (error) {
    if (!signal.aborted) write(`event: problem\ndata: ${jsonText(problemDocument(error))}\n\n`);
  } finally {
    clearInterval(timer);
    response.end();
  }
}

const message = (id: number, events: readonly KvEvent[]): string => `id: ${id}\ndata: ${jsonText(events)}\n\n`;

/** One message per revision, so that a client never resumes in the middle of a transaction. */
function messages(events: readonly KvEvent[]): string {
  let text = '';
  for (let first = 0, i = 0; i < events.length; i++) {
    const { version } = events[i]!;
    if (events[i + 1]?.version === version) continue;
    text += message(version, events.slice(first, i + 1));
    first = i + 1;
  }
  return text;
}
