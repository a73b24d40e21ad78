import type { MessagePort } from 'node:worker_threads';
import { RaftError } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { realNow } from '@raft/base/internal';
import type { Dial } from '@raft/client/carrier';
import { connectTo, isRemoved, otherOwnerOfSocket } from './address.js';
import { portWire } from './port.js';
import { FramedSocket, type Hello, socketWire } from './socket.js';

/** Lets a client reach or start the member in its own process. */
export interface OwnMember {
  /** Undefined unless this process runs the member. */
  connect(): MessagePort | undefined;
  /** Tries to start the member in this process. Called when no process serves the directory. */
  contend(): void;
  /** Whether such an attempt has found the member in another process. */
  wasServedElsewhere?(): boolean;
  /** Prepares a takeover, and resolves to whether this process is willing to run the member. */
  prepare?(): Promise<boolean>;
  /** Called with the reason why the member's process does not respond yet, or with null if no process listens. */
  waitsFor?(why: string | null): void;
}

/** How long other processes wait before they compete for the store, so that the chosen successor gets it. */
export const headStartMs = 2_000;

const unresponsive =
  'the process that runs it does not respond. If that process is suspended, as by Ctrl-Z or a debugger, resume or end it';

/** Dials the member of a directory, in whichever process it runs. */
export function localDial(dir: string, hello: Omit<Hello, 'type' | 'canTakeOver'>, own: OwnMember): Dial {
  let contendFrom = 0;
  let wasServed = false;

  const failureOf = (cause: NodeJS.ErrnoException | null): RaftError => {
    if (cause?.code === 'EACCES') {
      const advice = otherOwnerOfSocket(dir) ?? 'Run all processes of one dir as the same user';
      return new RaftError('RAFT_FORBIDDEN', `it belongs to another user. ${advice}`, { cause });
    }
    // Node's permission model lets a process run the member without any socket, so it needs the flag only to share one.
    if (cause?.code === 'ERR_ACCESS_DENIED' && own.wasServedElsewhere?.()) {
      return new RaftError(
        'RAFT_FORBIDDEN',
        `another process runs it, and this one may not connect: ${cause.message}`,
        { cause },
      );
    }
    if (cause === null) return new RaftError('RAFT_CONNECTION_FAILED', 'the connection was closed');
    // Do not take over a removed directory. That would create an empty cluster where an operator may restore the data.
    if (wasServed && isRemoved(dir)) {
      const message =
        'the directory was removed while it was in use. If it was moved, put it back before the next start';
      return new RaftError('RAFT_CLUSTER_MISMATCH', message, { cause });
    }
    own.waitsFor?.(null);
    if (realNow() >= contendFrom) own.contend();
    return new RaftError('RAFT_CONNECTION_FAILED', 'no process runs it at the moment', { cause });
  };

  return (_url, _settings, events) => {
    const port = own.connect();
    if (port !== undefined) return portWire(port, events);
    const { socket, established } = connectTo(dir);
    const framed = new FramedSocket(socket, { established });
    framed.notify({
      ...hello,
      type: 'hello',
      release: release15.number,
      wasServed,
      canTakeOver: own.prepare !== undefined,
    });
    void established.then((isMember) => {
      if (!isMember) return;
      own.waitsFor?.(unresponsive);
      socket.once('data', () => {
        wasServed = true;
      });
    });
    framed.onNotice = (notice) => {
      const { type } = notice;
      if (type === 'waiting') own.waitsFor?.(notice.why);
      if (type === 'moving') contendFrom = realNow() + headStartMs;
      if (type === 'prepare') void own.prepare?.().then((isWilling) => framed.notify({ type: 'prepared', isWilling }));
    };
    return socketWire(framed, events, failureOf);
  };
}
