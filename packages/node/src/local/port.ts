/**
 * The client protocol between two threads, over a `MessagePort`. A frame is a string or bytes. The client posts `null`
 * to acknowledge each frame that is longer than `smallLength`.
 */
import type { MessagePort } from 'node:worker_threads';
import { RaftError } from '@raft/base';
import type { Wire, WireEvents } from '@raft/client/carrier';
import type { ClientServer, ConnectionOptions } from '@raft/client-server';

/**
 * A frame above this length counts as unsent in the member's flow control until the client acknowledges it. Otherwise
 * the frames for a blocked client would pile up without a limit.
 */
const smallLength = 8 * 1024;

export function portWire(port: MessagePort, events: WireEvents): Wire {
  const wire = {
    bytesRead: 0,
    send: (frame: string): void => port.postMessage(frame),
    sendBytes: (frame: Uint8Array): void => port.postMessage(frame),
    terminate: (): void => port.close(),
  };
  port.on('message', (frame: string) => {
    wire.bytesRead += frame.length;
    if (frame.length > smallLength) port.postMessage(null);
    events.frame(frame);
  });
  port.on('close', () => events.failed(new RaftError('RAFT_CONNECTION_FAILED', 'the connection was closed')));
  port.unref();
  return wire;
}

/** Serves the client protocol on a port. Throws if `ClientServer.accept` rejects the connection. */
export function servePort(server: ClientServer, port: MessagePort, options: ConnectionOptions): void {
  const unconfirmed: (() => void)[] = [];
  /** A port cannot be paused, so frames are buffered here. The client's flow control bounds their number. */
  const held: (string | Uint8Array)[] = [];
  let isPaused = false;
  const deliver = (): void => {
    while (!isPaused && held.length > 0) connection.receive(held.shift()!);
  };
  const connection = server.accept(
    {
      send(frame, sent) {
        port.postMessage(frame);
        if (frame.length > smallLength) unconfirmed.push(sent);
        else void Promise.resolve().then(sent);
      },
      pause() {
        isPaused = true;
      },
      resume() {
        isPaused = false;
        queueMicrotask(deliver);
      },
      close: () => port.close(),
      terminate: () => port.close(),
    },
    { ...options, carriesBytes: true },
  );
  port.on('message', (frame: string | Uint8Array | null) => {
    if (frame === null) return unconfirmed.shift()?.();
    held.push(frame);
    deliver();
  });
  port.on('close', () => {
    for (const sent of unconfirmed.splice(0)) sent();
    connection.ended();
  });
}
