import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { resolve } from 'node:path';
import { hostAndPort } from '@raft/base/helpers';
import { settlesWithin } from '@raft/base/internal';
import { exitReasonIn } from './log-tail.js';
import type { MemberConfig } from './members.js';
import type { NodeReport } from './report.js';

const startTimeoutMs = 30_000;
/** Longer than a node's own timeout for a graceful stop. */
const stopTimeoutMs = 12_000;

export interface MemberFiles {
  /** The folder with this member's files. */
  readonly folder: string;
  readonly config: string;
  readonly log: string;
}

/** One member's process: started, watched, killed and started again. */
export class MemberProcess {
  readonly member: MemberConfig;
  readonly url: string;
  readonly files: MemberFiles;
  readonly #program: string;
  readonly #onUnexpectedExit: (member: MemberProcess, reason: string) => void;
  #child: ChildProcess | undefined;
  #exited: Promise<unknown> = Promise.resolve();
  #serving = false;
  /** Whether an exit is expected. */
  #ending = false;
  #failure: string | undefined;

  constructor(
    program: string,
    member: MemberConfig,
    files: MemberFiles,
    onUnexpectedExit: (member: MemberProcess, reason: string) => void,
  ) {
    this.#program = program;
    this.member = member;
    this.url = `http://${hostAndPort(member.host, member.httpPort)}`;
    this.files = files;
    this.#onUnexpectedExit = onUnexpectedExit;
  }

  get id(): string {
    return this.member.id;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get isRunning(): boolean {
    return this.#child !== undefined;
  }

  /** @internal The command line that runs this member without the launcher. */
  get command(): string {
    const quoted = (path: string): string => (/^[\w@:./\\-]+$/.test(path) ? path : `"${path}"`);
    return `node ${quoted(this.#program)} ${quoted(resolve(this.files.config))}`;
  }

  /** Resolves when the member serves requests. If it fails to start, rejects with the reason after it has exited. */
  async start(): Promise<void> {
    if (this.#child !== undefined) throw new Error(`${this.id} runs already`);
    const { config, log } = this.files;
    const output = openSync(log, 'a');
    // A separate process group: Ctrl-C reaches only the launcher, which then stops its members gracefully.
    const child = spawn(process.execPath, [this.#program, config], {
      stdio: ['ignore', output, output, 'ipc'],
      detached: true,
      windowsHide: true,
    });
    closeSync(output);
    this.#child = child;
    this.#serving = false;
    this.#ending = false;
    this.#failure = undefined;
    const served = new Promise<boolean>((resolve) => {
      child.on('message', (report: NodeReport) => {
        if (report.type === 'failed') this.#failure = report.message;
        else resolve(true);
      });
      child.once('exit', () => resolve(false));
      child.once('error', (error) => {
        this.#failure = error.message;
        resolve(false);
      });
    });
    // Not `close`, which is not emitted when this side closes the channel.
    this.#exited = new Promise((resolve) => {
      child.once('exit', resolve);
      child.once('error', resolve);
    }).then(() => this.#ended(child));
    const inTime = await settlesWithin(startTimeoutMs, served);
    if (!inTime) await this.kill();
    this.#serving = inTime && (await served);
    if (this.#serving) return;
    await this.#exited;
    const reason = inTime ? await this.#reason(child) : `it did not serve within ${startTimeoutMs / 1_000} seconds`;
    throw new Error(`${this.id} did not start: ${reason}`);
  }

  /** Kills the process, and resolves when it has exited. */
  async kill(): Promise<void> {
    this.#ending = true;
    this.#child?.kill('SIGKILL');
    await this.#exited;
  }

  /** Stops gracefully, or kills after a timeout. Resolves when the process has exited. */
  async stop(): Promise<void> {
    this.#ending = true;
    // Closing the IPC channel requests a stop on every platform.
    if (this.#child?.connected === true) this.#child.disconnect();
    if (!(await settlesWithin(stopTimeoutMs, this.#exited))) await this.kill();
  }

  async #ended(child: ChildProcess): Promise<void> {
    const expected = this.#ending || !this.#serving;
    const reason = expected ? '' : await this.#reason(child);
    this.#child = undefined;
    if (!expected) this.#onUnexpectedExit(this, reason);
  }

  async #reason({ exitCode, signalCode }: ChildProcess): Promise<string> {
    if (this.#failure !== undefined) return this.#failure;
    if (signalCode !== null) return `it was ended by ${signalCode}`;
    return `it exited with code ${exitCode}; ${await exitReasonIn(this.files.log)}`;
  }
}
