import { RaftError } from '../../contracts/errors.js';
import type { Parts } from './parts.js';

/** Whether a restart would run the application's code on entries that it has applied already. */
export function needsStopSnapshot<C, R, Q, A>({ replayGuard, replica, options }: Parts<C, R, Q, A>): boolean {
  const takesSnapshots = options.snapshotThreshold > 0 || options.snapshotIntervalMs > 0;
  return takesSnapshots && (replayGuard?.lastCallIndex ?? 0) > (replica.log.snapshot?.index ?? 0);
}

/** Stops applying and takes a last snapshot, so that the next start replays nothing, whatever code it has. Never rejects. */
export async function takeStopSnapshot<C, R, Q, A>(parts: Parts<C, R, Q, A>, timeoutMs: number): Promise<void> {
  const { applier, snapshots, clock, options } = parts;
  const take = async (): Promise<void> => {
    await applier.finish();
    // A snapshot that was in progress may not reach the last entry.
    for (let i = 0; i < 2 && needsStopSnapshot(parts); i++) await snapshots.snapshotter.take();
  };
  const problem = await new Promise<string | null>((resolve) => {
    const timer = clock.setTimer(() => {
      applier.abandonCapture();
      snapshots.snapshotter.abandon();
      resolve(`it took more than the ${Math.round(timeoutMs)} ms that the stop had left`);
    }, timeoutMs);
    take()
      .then(
        () => resolve(null),
        (error: unknown) => resolve(RaftError.from(error).message),
      )
      .finally(() => timer.cancel());
  });
  if (problem === null || !needsStopSnapshot(parts)) return;
  options.logger.warn(
    { reason: problem },
    'stopping without a last snapshot: nothing is lost, but the next start replays the log, and is refused if changed code leaves another state',
  );
}
