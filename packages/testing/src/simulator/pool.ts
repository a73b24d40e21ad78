import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { cpuTimeMs } from './cpu-time.js';
import type { PlanOverrides } from './plan.js';
import type { SeedReport } from './report/summary.js';

/** A job for a worker. */
export interface WorkOrder {
  readonly seed: number;
  readonly plan: PlanOverrides;
  readonly countAssertions: boolean;
  /** The URL of the engine to run; that of the process when it is left out. */
  readonly engine?: string | undefined;
  /** The URL of a module that exports an `application`. Default: registers, lists and counters. */
  readonly application?: string | undefined;
}

export interface PoolOptions {
  readonly workers: number;
  /** Gives the next order; undefined when there is none left. */
  next(): WorkOrder | undefined;
  onReport(report: SeedReport): void;
  /** Called for a seed whose run does not terminate. Without this callback, the pool fails. */
  onEndless?(order: WorkOrder): void;
  /**
   * CPU milliseconds after which a run counts as endless; a run that only waits gets twenty times as long. Default
   * 90,000; a seed takes a few seconds.
   */
  readonly longestRunMs?: number;
  /** A worker is replaced after this many seeds, so that loaded engines do not accumulate. Default 50. */
  readonly seedsPerProcess?: number;
  readonly env?: NodeJS.ProcessEnv;
}

const workerFile = fileURLToPath(new URL('./worker.js', import.meta.url));

/** Runs seeds in processes of their own, one per core. Resolves when every order was carried out. */
export async function runPool(options: PoolOptions): Promise<void> {
  await Promise.all(Array.from({ length: options.workers }, () => runWorker(options)));
}

async function runWorker(options: PoolOptions): Promise<void> {
  while (await runProcess(options)) {
    // A new worker continues.
  }
}

/** False when there was nothing left to do. */
function runProcess({
  next,
  onReport,
  onEndless,
  longestRunMs = 90_000,
  seedsPerProcess = 50,
  env = process.env,
}: PoolOptions): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const worker = fork(workerFile, { env, stdio: 'inherit' });
    let running: WorkOrder | undefined;
    let given = 0;
    let endless = false;
    let computedBefore = 0;
    let startedAt = 0;
    const watch = setInterval(
      () => {
        const isYoung = performance.now() - startedAt < 20 * longestRunMs;
        if (isYoung && cpuTimeMs(worker.pid!) - computedBefore < longestRunMs) return;
        endless = true;
        worker.kill('SIGKILL');
      },
      Math.min(1_000, longestRunMs),
    );
    const give = (): void => {
      running = given < seedsPerProcess ? next() : undefined;
      given++;
      startedAt = performance.now();
      computedBefore = cpuTimeMs(worker.pid!);
      if (running === undefined) worker.disconnect();
      else worker.send(running);
    };
    worker.on('message', (message: SeedReport) => {
      onReport(message);
      give();
    });
    worker.on('error', reject);
    worker.on('exit', (code, signal) => {
      clearInterval(watch);
      if (running === undefined) {
        resolve(given > seedsPerProcess);
      } else if (endless && onEndless !== undefined) {
        onEndless(running);
        resolve(true);
      } else if (endless) reject(new Error(`seed ${running.seed} does not end: it ran for ${longestRunMs / 1_000} s`));
      else reject(new Error(`the worker on seed ${running.seed} ended with ${String(code ?? signal)}`));
    });
    give();
  });
}
