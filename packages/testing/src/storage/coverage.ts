import type { LeftOut } from '../kit/left-out.js';
import type { StorageSubject } from './subject.js';

/** The subjects that were passed to `storageKillTest`, and to `storageSyncTest`. */
export const killedSubjects: WeakSet<object> = new WeakSet();
export const tracedSubjects: WeakSet<object> = new WeakSet();

export function leftOutFor<Place>(subject: StorageSubject<Place>): LeftOut[] {
  const { child, threads, inDirectory, files, layout, tornWrites, outage } = subject.capabilities ?? {};
  // A store in local files has no server.
  const outageOrNoServer = outage ?? inDirectory ?? files ?? tornWrites ?? layout;
  const calls: readonly Row[] = [
    [killedSubjects.has(subject), 'kills during a write', 'they run in storageKillTest, with capabilities.child'],
    [tracedSubjects.has(subject), 'syncs to disk', 'they are traced in storageSyncTest, with capabilities.child'],
  ];
  const options: readonly Row[] = [
    [tornWrites ?? layout, 'torn writes after a power cut', 'set capabilities.tornWrites'],
    [child, 'the lock between processes', 'set capabilities.child'],
    [child && threads, 'the lock between threads', 'set capabilities.child and capabilities.threads'],
    [inDirectory, 'a full or read-only disk', 'set capabilities.inDirectory'],
    [files, 'corrupt records', 'set capabilities.files'],
    [layout, 'the detection of lost writes', 'set capabilities.layout'],
    [outageOrNoServer, 'an outage of the server', 'set capabilities.outage'],
    [outageOrNoServer, 'the lock after a reconnect', 'set capabilities.outage'],
    [outageOrNoServer, 'a write that loses its response', 'set capabilities.outage'],
  ];
  return [...missing(calls, child !== undefined), ...missing(options, false)];
}

type Row = readonly [coveredBy: unknown, check: string, remedy: string];

function missing(rows: readonly Row[], canFollow: boolean): LeftOut[] {
  return rows.filter(([coveredBy]) => !coveredBy).map(([, check, remedy]) => ({ check, remedy, canFollow }));
}
