import { basename } from 'node:path';

/** The calls that `intervalsOf` reads, for `strace -f -y -e`. */
export const tracedCalls = 'trace=/^(fsync|fdatasync|msync|p?write(v|v2|64)?|openat|rename(at2?)?)$';

/** What happened between two acknowledgements. */
export interface Interval {
  /** The names of the files that were written, and so need a sync. */
  readonly written: Set<string>;
  hasSync: boolean;
  /** One of those files was synced afterwards. Not all need to be: a store may also write an index or a text log. */
  hasSyncAfterWrite: boolean;
}

/** The calls in the order of their ends. strace prints one that another thread interrupted in two lines. */
function* callsOf(trace: string): Generator<string> {
  const unfinished = new Map<string, string>();
  for (const line of trace.split('\n')) {
    const [, thread = '', text = ''] = /^(\d*)\s*(.*)$/.exec(line) ?? [];
    const start = /^(.*) <unfinished \.\.\.>$/.exec(text)?.[1];
    // A printed line counts from its start.
    if (start !== undefined && !start.startsWith('write(1<')) unfinished.set(thread, start);
    else {
      yield text.replace(/^<\.\.\. \w+ resumed>/, () => unfinished.get(thread) ?? '');
      unfinished.delete(thread);
    }
  }
}

/** `selfSyncing` holds the descriptors that were opened with `O_SYNC` or `O_DSYNC`, as `17</data/log>`. */
function record(call: string, interval: Interval, selfSyncing: Set<string>): void {
  const [, name = '', descriptor = '', path = ''] = /^(\w+)\((\d+<([^>]*)>)?/.exec(call) ?? [];
  if (name === 'openat') {
    const opened = /= (\d+<[^>]*>)/.exec(call)?.[1] ?? '';
    if (/\bO_D?SYNC\b/.test(call)) selfSyncing.add(opened);
    else selfSyncing.delete(opened);
  } else if (name.startsWith('rename')) {
    const [, from = '', to = ''] = /"([^"]*)".*"([^"]*)"/.exec(call) ?? [];
    if (interval.written.has(basename(from))) interval.written.add(basename(to));
  } else if (name.includes('write') && /^\/(?!dev\/(?!shm\/)|proc\/)/.test(path)) {
    if (selfSyncing.has(descriptor)) interval.hasSync = true;
    else interval.written.add(basename(path));
  } else if (name.endsWith('sync') && /= 0$/.test(call) && !call.includes('MS_ASYNC')) {
    interval.hasSync = true;
    // A trace does not show the writes to a mapped file.
    interval.hasSyncAfterWrite ||= name === 'msync' || interval.written.has(basename(path));
  }
}

/** One interval for each `ack` that the child printed. Calls before its `open` do not count. */
export function intervalsOf(trace: string): Interval[] {
  const begin = (): Interval => ({ written: new Set(), hasSync: false, hasSyncAfterWrite: false });
  const selfSyncing = new Set<string>();
  const intervals: Interval[] = [];
  let current = begin();
  for (const call of callsOf(trace)) {
    const printed = /^write\(1<.*?>, "(ack|open)\b/.exec(call)?.[1];
    if (printed === 'ack') intervals.push(current);
    if (printed === undefined) record(call, current, selfSyncing);
    else current = begin();
  }
  return intervals;
}
