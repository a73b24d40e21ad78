/** `npm run example:kv`: makes certificates, and runs three members until Ctrl-C. A deployment needs none of this file. */
import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { baseConfigOf, launch, loopbackLayout, ProcessCluster, parseLaunchFlags } from '@raft/cli/launcher';
import { loadConfig } from '@raft/config';
import { createAuthority, issueCertificate, writeCertificateFiles } from '@raft/security';

/** @typedef {Pick<import('@raft/cli/launcher').MemberProcess, 'id' | 'member' | 'url' | 'files'>} Member */

const program = join(import.meta.dirname, 'dist/main.js');

/** @param {Member} member */
const adminUrlOf = ({ member }) => `http://${member.host}:${member.adminPort}/consensus`;

/** @param {Member} member */
function certificateFilesOf({ files }) {
  return {
    certFile: join(files.folder, 'node.crt'),
    keyFile: join(files.folder, 'node.key'),
    caFile: join(files.folder, 'ca.crt'),
  };
}

/** @param {string} url @param {RequestInit} request @returns {Promise<any>} */
async function fetchJson(url, request) {
  const response = await fetch(url, request);
  if (!response.ok) throw new Error(`${url} responded with ${response.status}: ${await response.text()}`);
  return response.json();
}

/**
 * One more node on the next ports, which the user can start and add.
 * @param {import('@raft/cli/launcher').ProcessClusterOptions} options
 * @returns {Member}
 */
function spareOf({ folder: parent, members }) {
  const base = members[0]?.adminPort ?? 0;
  const member = /** @type {Member['member']} */ (kind.layout(members.length + 1, base).at(-1));
  const folder = join(parent, member.id);
  const files = { folder, config: join(folder, 'config.json'), log: join(folder, 'node.log') };
  return { id: member.id, member, url: `http://${member.host}:${member.httpPort}`, files };
}

class Cluster extends ProcessCluster {
  #options;
  /** False if node.yaml leaves the members to discovery. */
  #hasPeers = true;

  /** @param {import('@raft/cli/launcher').ProcessClusterOptions} options */
  constructor(options) {
    super(program, options);
    this.#options = options;
    this.spare = spareOf(options);
  }

  /** Each run has an authority of its own, whose key is never stored. @override */
  async configure() {
    const { config } = await loadConfig(join(import.meta.dirname, 'node.yaml'));
    this.#hasPeers = config.peers.length > 0;
    await super.configure();
    const authority = await createAuthority({ keyBits: 2048 });
    for (const member of [...this.members, this.spare]) {
      const credentials = await issueCertificate({ authority, nodeId: member.id });
      await writeCertificateFiles(certificateFilesOf(member), credentials, { replace: true });
    }
    await writeFile(this.spare.files.config, `${JSON.stringify(this.configOf(this.spare), null, 2)}\n`);
  }

  /** What a member overrides in node.yaml. @override @param {Member} member */
  configOf(member) {
    const { certFile, keyFile, caFile } = certificateFilesOf(member);
    const { peers, ...identity } = baseConfigOf(member.member, this.#options);
    return {
      http: { host: member.member.host, port: member.member.httpPort },
      consensus: {
        ...identity,
        peers: this.#hasPeers && member !== this.spare ? peers : [],
        app_url: member.url,
        storage: { path: join(member.files.folder, 'data') },
        security: { cert_file: certFile, key_file: keyFile, ca_file: caFile },
      },
    };
  }

  /** @override @param {Member} member */
  async leaderKnownTo(member) {
    return (await fetchJson(`${adminUrlOf(member)}/leader`, { signal: AbortSignal.timeout(5_000) })).leaderId;
  }
}

/** @param {import('@raft/cli/launcher').Running<Cluster>} running */
function describe({ cluster, leader }) {
  const [follower = leader, other = follower] = cluster.members.filter((member) => member !== leader);
  const admin = adminUrlOf(follower);
  const { member: spare, files } = cluster.spare;
  const addition = JSON.stringify({ node_id: spare.id, address: spare.host, port: spare.raftPort });
  const traceId = randomBytes(16).toString('hex');
  const kill = process.platform === 'win32' ? 'taskkill /f /pid' : 'kill -9';
  const roleOf = (/** @type {Member} */ member) => (member === leader ? 'leader  ' : 'follower');
  const rows = cluster.members.map(
    (member) => `  ${member.id}  ${roleOf(member)}  ${member.url}  ${adminUrlOf(member)}`,
  );
  return `
${rows.join('\n')}

Write:            curl -i -X PUT ${follower.url}/kv/greeting -d '"hello"'
Read:             curl ${other.url}/kv/greeting
Be rejected:      curl ${admin}/apply -d '{"command": {"op": "set", "key": 7}}'
Status:           curl ${admin}/status
Metrics:          curl ${admin}/metrics
Console:          ${admin}/dashboard
Trace a write:    curl -X PUT ${follower.url}/kv/traced -d '"yes"' -H 'traceparent: 00-${traceId}-0000000000000001-01'
See its spans:    grep ${traceId} "${dirname(leader.files.folder)}"/*/node.log
Kill the leader:  ${kill} ${leader.pid}
Start one more:   node "${program}" "${files.config}"
Add it:           curl ${admin}/add-node -d '${addition}'

Ctrl-C stops all members, except one that you have started yourself.
`;
}

/** @type {import('@raft/cli/launcher').ClusterKind<Cluster>} */
const kind = {
  format: 'raft-example-kv',
  defaultBase: 8_080,
  layout: loopbackLayout({ admin: 0, http: 10, raft: 100 }),
  create: (options) => new Cluster(options),
  async writeAndRead(writer, reader, value, signal) {
    await fetchJson(`${writer.url}/kv/start-check`, { method: 'PUT', body: JSON.stringify(value), signal });
    return (await fetchJson(`${reader.url}/kv/start-check`, { signal })).value;
  },
  describe,
};

const { port, data, ...flags } = parseLaunchFlags('npm run example:kv --', {
  port: `the admin API on BASE, …, HTTP on BASE + 10, …, Raft on BASE + 100, … (default: ${kind.defaultBase})`,
  data: 'a temporary folder',
});
const outcome = await launch(
  kind,
  { ...flags, base: port, data },
  { out: (text) => void process.stdout.write(text), note: (text) => void process.stderr.write(text) },
);
process.exitCode = { done: 0, failed: 1, interrupted: 130 }[outcome];
