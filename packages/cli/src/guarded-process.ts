import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Terminal } from './output/terminal.js';
import { isGroupAlive } from './process-group.js';
import { repeatMs, stopSignals } from './stop-signals.js';

export interface Guard {
  /** Variables for the command, in addition to those of this process. */
  readonly env: Readonly<Record<string, string>>;
  /** Ends the command with SIGTERM, and after `killAfterMs` with SIGKILL. */
  readonly signal: AbortSignal;
  readonly killAfterMs: number;
  /** How long to wait for the children of an interrupted command, once the command itself has exited. */
  readonly drainMs: number;
}

export interface Exit {
  /** As a shell reports it. */
  readonly code: number;
  /** The command was interrupted, and processes that it started are still running. */
  readonly hasSurvivors: boolean;
}

const pollMs = 50;
const hasGroups = process.platform !== 'win32';
const forwarded: readonly NodeJS.Signals[] = hasGroups
  ? ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH']
  : stopSignals;

/**
 * Runs a command on this process's standard streams, and resolves when it has ended. It gets a
 * process group of its own, so that signals also reach the processes that it starts.
 */
export function runGuarded([file = '', ...args]: readonly string[], io: Terminal, guard: Guard): Promise<Exit> {
  const child = spawn(file, args, { stdio: 'inherit', detached: hasGroups, env: { ...io.env, ...guard.env } });
  let isSignalled = false;
  let isInterrupted = false;
  let timer: NodeJS.Timeout | undefined;
  const send = (signal: NodeJS.Signals): void => {
    isSignalled ||= stopSignals.includes(signal);
    isInterrupted ||= isSignalled || signal === 'SIGHUP' || signal === 'SIGQUIT';
    try {
      if (child.pid !== undefined) process.kill(hasGroups ? -child.pid : child.pid, signal);
    } catch {
      // The group has ended.
    }
  };
  // Many programs give up their graceful stop at a second signal.
  const forwardedAt = new Map<NodeJS.Signals, number>();
  const forward = (signal: NodeJS.Signals): void => {
    const now = performance.now();
    if (now - (forwardedAt.get(signal) ?? Number.NEGATIVE_INFINITY) < repeatMs) return;
    if (stopSignals.includes(signal)) forwardedAt.set(signal, now);
    send(signal);
  };
  const end = (): void => {
    send('SIGTERM');
    timer = setTimeout(() => send('SIGKILL'), guard.killAfterMs);
  };
  // A signal of this process aborts `io.signal` too, and must be forwarded only once.
  const interrupt = (): void => void setImmediate(() => isSignalled || send('SIGTERM'));
  // Ctrl-Z would stop the renewals, but not the command.
  const ignore = (): void => {};
  // A shell or `npm run` exits at a signal at once, while the program that it started is still finishing its step.
  const drain = async (code: number): Promise<Exit> => {
    const hasSurvivors = (): boolean =>
      isInterrupted && !guard.signal.aborted && hasGroups && child.pid !== undefined && isGroupAlive(child.pid);
    const deadline = performance.now() + guard.drainMs;
    while (hasSurvivors() && performance.now() < deadline) await delay(pollMs);
    return { code, hasSurvivors: hasSurvivors() };
  };
  for (const name of forwarded) process.on(name, forward);
  if (hasGroups) process.on('SIGTSTP', ignore);
  guard.signal.addEventListener('abort', end);
  io.signal.addEventListener('abort', interrupt);
  return new Promise<number>((resolve) => {
    child.on('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal ?? 'SIGKILL']));
    child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      io.noteLine(`cannot run '${file}': ${code === 'ENOENT' ? 'there is no such command' : message}`);
      resolve(code === 'ENOENT' ? 127 : 126);
    });
  })
    .then(drain)
    .finally(() => {
      if (guard.signal.aborted) send('SIGKILL');
      clearTimeout(timer);
      for (const name of forwarded) process.off(name, forward);
      process.off('SIGTSTP', ignore);
      guard.signal.removeEventListener('abort', end);
      io.signal.removeEventListener('abort', interrupt);
    });
}
