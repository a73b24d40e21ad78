import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { expect, onTestFinished } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { freePort } from './cluster.js';
import { raft } from './shell.js';

export const ids = ['n1', 'n2', 'n3'];

/** The ways to run a member until `signal` aborts. */
const hosts = {
  async 'raft start'({ dir, config, log }, signal) {
    writeFileSync(`${dir}.json`, JSON.stringify({ consensus: config }));
    await raft(['start', '-c', `${dir}.json`], {}, [], signal, { note: (text) => log.push(text) });
  },
  async joinCluster({ dir, config, log }, signal) {
    const note = (_, message) => void log.push(message);
    const logger = { debug() {}, info() {}, warn: note, error: note };
    const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve));
    const member = await joinCluster({ dir, config, logger, signal, thread: false }).catch((error) =>
      note({}, error.message),
    );
    await aborted;
    await member?.stop();
  },
};

/** Three members, not yet started, that can restart with other settings. They end with the test. */
export async function changingCluster(host = 'raft start') {
  const folder = newFolder();
  const members = {};
  for (const id of ids) members[id] = { dir: join(folder, id), port: await freePort(), adminPort: await freePort() };
  const certs = join(folder, 'certs');
  await raft(['certs', 'init', '--dir', certs]);
  for (const id of ids) await raft(['certs', 'issue', id, '--dir', certs]);
  const cluster = {
    members,
    tlsOf: (id) => ({
      enable_mtls: true,
      cert_file: join(certs, `${id}.crt`),
      key_file: join(certs, `${id}.key`),
      ca_file: join(certs, 'ca.crt'),
    }),
    /** Each key of `changes` stays for later starts. */
    start(id, changes = {}) {
      const member = members[id];
      member.config = {
        node_id: id,
        bind_addr: '127.0.0.1',
        peers: ids.map((peer) => `${peer}=127.0.0.1:${members[peer].port}`),
        admin_api: { enabled: true, bind_port: member.adminPort },
        autopilot: { stabilization_time: '100ms' },
        storage: { path: member.dir },
        ...member.config,
        ...changes,
      };
      member.log = [];
      member.controller = new AbortController();
      member.ended = hosts[host](member, member.controller.signal);
    },
    async stop(...which) {
      for (const id of which) members[id].controller?.abort();
      for (const id of which) await members[id].ended;
    },
    ask: (line, among = ids) =>
      raft(line.split(' '), { RAFT_ENDPOINT: among.map((id) => `127.0.0.1:${members[id].adminPort}`).join() }),
    async run(line, among = ids) {
      const { code, out, notes } = await cluster.ask(line, among);
      expect(code, [line, notes, ...ids.flatMap((id) => members[id].log.slice(-2))].join('\n')).toBe(0);
      return out;
    },
  };
  onTestFinished(() => cluster.stop(...ids));
  return cluster;
}
