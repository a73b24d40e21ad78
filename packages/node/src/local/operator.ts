/** Connections for the CLI, which uses a directory's member but never runs it. */

import type { Socket } from 'node:net';
import { RaftError } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { type Client, localClient } from '@raft/client/carrier';
import { readRecord } from '../directory/record.js';
import { connectTo } from './address.js';
import { localDial } from './dial.js';
import { FramedSocket } from './socket.js';

const hello = { id: null, hasStateMachine: false, resultsInCodec: false } as const;

/** Opens a socket that carries HTTP requests to the member's admin API. */
export function adminSocket(dir: string, timeoutMs: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const { socket, established } = connectTo(dir, timeoutMs);
    const framed = new FramedSocket(socket, { established });
    const fail = (why: string): void => void socket.destroy(new Error(why));
    const timer = setTimeout(fail, timeoutMs, 'does not respond. If its process is suspended, resume it');
    socket.on('close', () => {
      clearTimeout(timer);
      reject(new RaftError('RAFT_CONNECTION_FAILED', `the member in ${dir} ${problemOf(dir, socket.errored)}`));
    });
    framed.onFrame = (frame) => {
      const [[, { message }]] = JSON.parse(frame);
      fail(`cannot serve: ${message}`);
    };
    framed.onNotice = ({ type }) => {
      if (type !== 'admin') return;
      clearTimeout(timer);
      resolve(socket.removeAllListeners('data'));
    };
    framed.notify({ ...hello, type: 'hello', release: release15.number, canTakeOver: false, visit: 'admin' });
  });
}

function problemOf(dir: string, error: NodeJS.ErrnoException | null): string {
  if (error?.code === 'EACCES') return 'belongs to another user: run the command as that user';
  if (error !== null && error.code === undefined) return error.message;
  // A member whose store is in memory or given in code has no socket, and neither writes nor removes the record.
  const state = readRecord(dir) === undefined ? 'cannot be reached' : 'is not running on the store in that directory';
  const others =
    'For `raft start`, use --endpoint; for a store that is given in code or is in memory, also set adminPort';
  return `${state}: start the application, or check the path. ${others}`;
}

/** A client for the map of a directory's member. Its calls wait up to `timeoutMs` for the connection. */
export function mapClient(dir: string, timeoutMs: number): Client {
  const dial = localDial(dir, { ...hello, visit: 'map' }, { connect: () => undefined, contend() {} });
  const limits = { applyTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs };
  const { client, connected } = localClient(`the member in ${dir}`, dial, undefined, limits);
  connected.catch((error: unknown) => client.fail(RaftError.from(error)));
  return client;
}
