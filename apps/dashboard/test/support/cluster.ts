import { type AdminClient, adminClient } from '@raft/admin-http';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { Worker } from '../../../../tooling/processes/worker.mjs';

export const html = '<img src=x onerror="console.error(1)">';

export interface Member {
  readonly id: string;
  readonly port: number;
  readonly url: string;
  readonly client: AdminClient;
  process: Worker;
  /** Starts a new process, whose storage is empty. */
  start(): Promise<void>;
}

/** Starts three members, of which node-3 has a tag with HTML, and a fourth node that belongs to no cluster. */
export async function startProcesses(): Promise<readonly Member[]> {
  const ports: number[] = await freePorts(8);
  const places = [0, 1, 2, 3].map((i) => ({ id: `node-${i + 1}`, address: '127.0.0.1', port: ports[i]! }));
  const members = places.map(({ id, port }, i) => {
    const adminPort = ports[4 + i]!;
    const url = `http://127.0.0.1:${adminPort}/consensus`;
    return {
      id,
      port,
      url,
      client: adminClient({ url, token: 'admin-token' }),
      async start() {
        this.process = new Worker(id, new URL('member.mjs', import.meta.url));
        await this.process.call('start', { id, port, adminPort, peers: i < 2 ? places.slice(0, 2) : [] });
      },
    } as Member;
  });
  await Promise.all(members.map((member) => member.start()));
  await members[0]!.process.call('populate', { ...places[2], metadata: { zone: html } });
  return members;
}
