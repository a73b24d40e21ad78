import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { type AdminClient, adminClient } from '@raft/admin-http';
import { freePorts } from '../../../../tooling/services/ports.mjs';

export const html = '<img src=x onerror="console.error(1)">';

export interface Member {
  readonly id: string;
  readonly port: number;
  readonly url: string;
  readonly client: AdminClient;
  process: ChildProcess;
  /** Starts a new process, whose storage is empty. */
  startAgain(): Promise<void>;
}

/** Starts three members, of which node-3 has a tag with HTML, and a fourth node that belongs to no cluster. */
export async function startProcesses(): Promise<readonly Member[]> {
  const ports: number[] = await freePorts(8);
  const places = [0, 1, 2, 3].map((i) => ({ id: `node-${i + 1}`, address: '127.0.0.1', port: ports[i]! }));
  const members = places.map(({ id, port }, i) => {
    const adminPort = ports[4 + i]!;
    const url = `http://127.0.0.1:${adminPort}/consensus`;
    const settings = JSON.stringify({ id, port, adminPort, peers: i < 2 ? places.slice(0, 2) : [] });
    const start = () => fork(new URL('member.mjs', import.meta.url), [settings], { execArgv: [] });
    return {
      id,
      port,
      url,
      process: start(),
      client: adminClient({ url, token: 'admin-token' }),
      async startAgain() {
        this.process = start();
        await once(this.process, 'message');
      },
    };
  });
  await Promise.all(members.map(({ process }) => once(process, 'message')));
  members[0]!.process.send({ ...places[2], metadata: { zone: html } });
  await once(members[0]!.process, 'message');
  return members;
}
