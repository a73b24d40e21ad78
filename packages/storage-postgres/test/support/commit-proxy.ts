import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** What a client gets instead of the confirmation of a commit that has happened. */
export type CommitFault = (client: Socket) => void;

/** An ErrorResponse of PostgreSQL's protocol, and the end of the connection. */
export const serverError =
  (severity: string, code: string): CommitFault =>
  (client) => {
    const fields = Buffer.from(`S${severity}\0C${code}\0Mcould not sync the log\0\0`);
    const header = Buffer.from('E0000');
    header.writeUInt32BE(fields.length + 4, 1);
    client.end(Buffer.concat([header, fields]));
  };

/** The message CommandComplete for COMMIT. */
const committed = Buffer.from('C\0\0\0\x0bCOMMIT\0');

/** A proxy between a store and its server that replaces the confirmation of one commit. */
export async function commitProxy(serverPort: number) {
  let fault: CommitFault | undefined;
  const sockets: Socket[] = [];
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: serverPort, host: '127.0.0.1', noDelay: true });
    sockets.push(client, server);
    client.pipe(server);
    client.on('error', () => {}).on('close', () => server.destroy());
    server.on('error', () => {}).on('close', () => client.end());
    server.on('data', (chunk: Buffer) => {
      const at = fault === undefined ? -1 : chunk.indexOf(committed);
      client.write(at < 0 ? chunk : chunk.subarray(0, at));
      if (at < 0) return;
      server.removeAllListeners('data');
      fault?.(client);
      fault = undefined;
    });
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return {
    dsn: `postgres://postgres@127.0.0.1:${(listener.address() as AddressInfo).port}/postgres`,
    get isArmed(): boolean {
      return fault !== undefined;
    },
    atNextCommit(next: CommitFault): void {
      fault = next;
    },
    /** Takes no further connection. */
    refuse: (): void => void listener.close(),
    [Symbol.dispose](): void {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
