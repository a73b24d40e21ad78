import { type Clock, RaftError, type RaftTuning, type Timer } from '@raft/base';
import type { Parts } from './parts.js';

/** The limits of the last snapshot in a stop without `timeoutMs`: in all, and without progress. */
const longestMs = 60_000;
const stalledMs = 5_000;
const pollMs = 250;

/** Whether a restart would run the application's code on entries that it has applied already. */
export function needsStopSnapshot<C, R, Q, A>({ replayGuard, replica, options }: Parts<C, R, Q, A>): boolean {
  return takesSnapshots(options) && (replayGuard?.lastCallIndex ?? 0) > (replica.log.snapshot?.index ?? 0);
}

function takesSnapshots({ snapshotThreshold, snapshotIntervalMs }: RaftTuning): boolean {
  return snapshotThreshold > 0 || snapshotIntervalMs > 0;
}

/**
 * Takes no further entry, and waits for those in the log to be committed. The next code would apply any entry that the last
 * snapshot lacks, although the caller got its result from the present code.
 */
async function closeLog<C, R, Q, A>(parts: Parts<C, R, Q, A>, limitMs: number): Promise<void> {
  const { intake, replica, conditions, applier } = parts;
  intake.isOpen = false;
  const applicable = (): number => Math.min(replica.commit, replica.writes.durableIndex);
  const isSettled = (): boolean => applicable() >= replica.log.lastIndex || replica.leader === null;
  const late = (): RaftError => new RaftError('RAFT_TIMEOUT', 'the end of the log is not committed');
  if (!isSettled()) await conditions.until(isSettled, late, limitMs).catch(() => {});
  applier.applyTo(applicable());
}

/**
 * Stops applying and takes a last snapshot, so that the next start replays nothing, whatever code it has. Without
 * `timeoutMs`, it waits for as long as the snapshot makes progress, up to `longestMs`. Never rejects.
 */
export async function takeStopSnapshot<C, R, Q, A>(parts: Parts<C, R, Q, A>, timeoutMs?: number): Promise<void> {
  const { applier, snapshots, clock, options } = parts;
  const take = async (): Promise<void> => {
    if (takesSnapshots(options)) {
      await closeLog(parts, Math.min(options.electionTimeoutMaxMs, (timeoutMs ?? stalledMs) / 2));
    }
    await applier.finish();
    // A snapshot that was in progress may not reach the last entry.
    for (let i = 0; i < 2 && needsStopSnapshot(parts); i++) await snapshots.snapshotter.take();
  };
  const problem = await new Promise<string | null>((resolve) => {
    const giveUp = (reason: string): void => {
      applier.abandonCapture();
      snapshots.snapshotter.abandon();
      resolve(reason);
    };
    const timer =
      timeoutMs === undefined
        ? whenStalled(clock, () => applier.progress + snapshots.snapshotter.progress, giveUp)
        : clock.setTimer(
            () => giveUp(`it took more than the ${Math.round(timeoutMs)} ms that the stop had left`),
            timeoutMs,
          );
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

/** Calls `giveUp` once `progress` has not changed for `stalledMs`, or after `longestMs`. */
function whenStalled(clock: Clock, progress: () => number, giveUp: (reason: string) => void): Timer {
  const startedAt = clock.now();
  let last = { progress: progress(), at: startedAt };
  const poll = (): void => {
    const now = clock.now();
    if (progress() !== last.progress) last = { progress: progress(), at: now };
    if (now - startedAt >= longestMs) giveUp(`it took more than ${longestMs} ms`);
    else if (now - last.at >= stalledMs) giveUp(`it made no progress for ${stalledMs} ms`);
    else timer = clock.setTimer(poll, pollMs);
  };
  let timer = clock.setTimer(poll, pollMs);
  return { cancel: () => timer.cancel() };
}
