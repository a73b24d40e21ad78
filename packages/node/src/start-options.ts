import { type LoggerLike, type PeerAddress, RaftError } from '@raft/core';
import type { JoinAsMember } from './join-options.js';

export interface StartOptions extends Pick<JoinAsMember, 'secret' | 'adminPort' | 'config' | 'signal'> {
  /** This member's name: one of `peers`, and the same at every start. */
  readonly id: string;
  /**
   * The initial members, the same on all: `'a=10.0.0.1:7000,b=10.0.0.2:7000,c=10.0.0.3:7000'`, or a list of those or of
   * objects.
   */
  readonly peers: string | readonly (string | PeerAddress)[];
  /** The directory of this member's data. It is created if it is missing, and must outlast restarts. */
  readonly dir: string;
  /** Default: warnings and errors go to `process.stderr`. */
  readonly logger?: LoggerLike;
}

const known = ['id', 'peers', 'dir', 'secret', 'adminPort', 'config', 'logger', 'signal'];
const example = "startNode({ id: 'a', peers: 'a=10.0.0.1:7000,b=10.0.0.2:7000,c=10.0.0.3:7000', dir: 'data' })";

export function checkStartOptions(options: StartOptions): void {
  const given: Readonly<Record<string, unknown>> = { ...options };
  const problems = [
    ...['id', 'peers', 'dir'].filter((name) => (given[name] ?? '') === '').map((name) => `${name} is missing`),
    ...Object.keys(given)
      .filter((name) => !known.includes(name))
      .map((name) => `there is no option '${name}'`),
  ];
  if (problems.length === 0) return;
  throw new RaftError('RAFT_INVALID_CONFIG', `${problems.join('; ')}. Call it as ${example}`, {
    details: { problems },
  });
}
