import { type Codec, type EntryContext, EntryType, type LogEntry, RaftError } from '@raft/base';
import type { DurableLog } from '../../disk/durable-log.js';
import { decodeControl } from '../../log/control-entry.js';
import { decodeRequest } from '../../log/session-entry.js';
import type { NodeContext } from '../context/context.js';
import type { Outcomes } from '../divergence/outcomes.js';
import type { AppliedIndex } from '../loop/applied-index.js';
import type { Calls } from '../loop/pending-calls.js';
import { IndexCall } from '../reads/read-index.js';
import { readLog } from './read-log.js';

export interface ChangesOptions {
  /** The first index. Default: the next entry to be applied. */
  readonly from?: number;
  /** Aborting it makes the iteration throw its reason. */
  readonly signal?: AbortSignal;
}

type Entry = Omit<EntryContext, 'version'>;

/** Something that took effect on the state machine. Rejected commands, and retries within a session, are left out. */
export type Change<C> =
  | (Entry & { readonly type: 'command'; readonly command: C })
  | (Entry & { readonly type: 'wake' })
  | (Entry & { readonly type: 'version'; readonly version: number })
  /** The changes up to `index` are no longer known: read the state again, and ignore changes up to the index of that read. */
  | { readonly type: 'snapshot'; readonly index: number };

interface Followed<C> extends NodeContext<C> {
  readonly durable: DurableLog;
  readonly applied: AppliedIndex;
  readonly calls: Calls;
  readonly runner: { readonly outcomes: Outcomes };
}

const batchSize = 1_000;
/** Every pending call needs a deadline, so a wait for the next entry is renewed this often. */
const renewAfterMs = 3_600_000;

/** The applied index, once it has reached `index`, or an hour has passed. */
function appliedAfter<C>(
  { calls, applied }: Followed<C>,
  index: number,
  signal: AbortSignal | undefined,
): Promise<number> {
  return new Promise((resolve, reject) => {
    const renew = (): RaftError => {
      resolve(applied.current);
      return new RaftError('RAFT_TIMEOUT', 'nothing was applied');
    };
    const call = new IndexCall(calls, renew, false, resolve, reject);
    if (calls.open(call, renewAfterMs, signal)) applied.add(index, call);
  });
}

function changeOf<C>({ index, term, clusterTime, wallTime, type, data }: LogEntry, codec: Codec<C>): Change<C> {
  const entry = { index, term, clusterTime, wallTime };
  if (type !== EntryType.control) {
    const bytes = type === EntryType.session ? decodeRequest(data).command : data;
    return { type: 'command', ...entry, command: codec.decode(Buffer.from(bytes)) };
  }
  const control = decodeControl(data);
  return control.kind === 'wake' ? { type: 'wake', ...entry } : { type: 'version', ...entry, version: control.version };
}

/** Reads applied entries from the log. `running` throws once the node has stopped. */
export async function* followChanges<C>(
  running: () => Followed<C>,
  from: number,
  signal: AbortSignal | undefined,
): AsyncGenerator<Change<C>> {
  for (let next = from; ;) {
    const node = running();
    const { replica, runner, options } = node;
    const oldest = (): number => Math.max(replica.log.firstIndex, runner.outcomes.first);
    // After a snapshot was received, the log starts beyond the applied index until it is restored.
    const last = await appliedAfter(node, Math.max(next, oldest() - 1), signal);
    if (next < oldest() && last >= oldest() - 1) {
      next = oldest();
      yield { type: 'snapshot', index: next - 1 };
    } else if (next >= oldest() && next <= last) {
      const range = { from: next, limit: Math.min(batchSize, last - next + 1) };
      const entries = await readLog(node, range).catch((error: unknown) => {
        running();
        if (next < oldest()) return [];
        throw error;
      });
      if (next < oldest()) continue;
      const applied = entries.filter(({ index }) => index <= last);
      next += applied.length;
      for (const entry of applied.filter(({ index }) => runner.outcomes.tookEffect(index))) {
        if (signal?.aborted) throw signal.reason;
        yield changeOf(entry, options.codec);
      }
    }
  }
}
