import { fileURLToPath } from 'node:url';
import { type AdminClient, adminClient } from '@raft/admin-http';
import type { Config } from '@raft/config';
import { defaultEndpoint } from '../connection/endpoint.js';
import type { ClusterKind, Running } from '../launcher/launch.js';
import type { MemberProcess } from '../launcher/member-process.js';
import { isObject, loopbackLayout } from '../launcher/members.js';
import { baseConfigOf, ProcessCluster, type ProcessClusterOptions } from '../launcher/process-cluster.js';
import { storageTypeFor } from '../launcher/storage-type.js';

export const endpointOf = ({ url }: MemberProcess): string => `${url}/consensus`;
export const etcdUrlOf = ({ member }: MemberProcess, port: number): string => `http://${member.host}:${port}`;
const clientOf = (member: MemberProcess): AdminClient => adminClient({ url: endpointOf(member), timeoutMs: 15_000 });

class DevCluster extends ProcessCluster {
  readonly #options: ProcessClusterOptions;
  readonly #etcdBase: number | undefined;

  constructor(options: ProcessClusterOptions, etcdBase?: number) {
    super(fileURLToPath(new URL('./node.js', import.meta.url)), options);
    this.#etcdBase = etcdBase;
    this.#options = options;
  }

  protected async leaderKnownTo(member: MemberProcess): Promise<string | null> {
    return (await clientOf(member).status()).cluster.leader;
  }

  protected configOf({ member, files }: MemberProcess): { readonly consensus: Config } {
    return {
      consensus: {
        ...baseConfigOf(member, this.#options),
        transport: { type: 'tcp' },
        storage: { type: storageTypeFor(files.folder), path: files.folder },
        ...(this.#etcdBase !== undefined && {
          etcd_api: { enabled: true, bind_port: this.#etcdBase + this.#options.members.indexOf(member) },
          // Room for etcd's largest request, even if it consists of keys that JSON has to escape.
          raft: { max_command_bytes: '3MiB' },
        }),
      },
    };
  }
}

/** The cluster of `raft dev`. By default its first node is at the default endpoint. */
export const devCluster: ClusterKind<DevCluster> = {
  format: 'raft-dev',
  defaultBase: Number(new URL(defaultEndpoint).port),
  layout: loopbackLayout({ http: 0, admin: 0, raft: 100 }),
  create: (options) => new DevCluster(options),
  async writeAndRead(writer, reader, value) {
    const key = 'start-check';
    await clientOf(writer).apply({ type: 'set', payload: { key, value } });
    const { value: entry } = await clientOf(reader).read({ type: 'get', key }, { consistency: 'linearizable' });
    return isObject(entry) ? entry.value : entry;
  },
  describe,
};

/** The same cluster, whose nodes also serve etcd's protocol from the port `base` on. */
export function withEtcd(base: number): ClusterKind<DevCluster> {
  return {
    ...devCluster,
    create(options) {
      const own = options.members.flatMap(({ adminPort, raftPort }) => [adminPort, raftPort]);
      const taken = own.find((port) => port >= base && port < base + options.members.length);
      if (taken !== undefined) {
        throw new Error(`the cluster needs port ${taken} for itself. Choose another --etcd PORT`);
      }
      return new DevCluster(options, base);
    },
    describe(running) {
      const endpoints = running.cluster.members.map((member, i) => etcdUrlOf(member, base + i));
      return describe(running, `\n  etcdctl --endpoints ${endpoints.join(',')} get greeting`);
    },
  };
}

function describe({ cluster: { members }, leader, existed, checked }: Running<DevCluster>, more = ''): string {
  const rows = members.map((member) => {
    const role = (member === leader ? 'leader' : 'follower').padEnd('follower'.length);
    return `  ${member.id}  ${role}  ${endpointOf(member)}  pid ${member.pid}  log ${member.files.log}`;
  });
  const raft = (i: number): string => {
    const endpoint = endpointOf(members[i % members.length]!);
    return endpoint === defaultEndpoint ? 'raft' : `raft -e ${endpoint}`;
  };
  return `
${rows.join('\n')}

  console: ${endpointOf(members[0]!)}/dashboard
  checked: ${checked}
  data: ${existed ? 'of an earlier run' : 'new'}

Any node takes any request. In another terminal (with npx in front, unless raft is on your PATH):
  ${raft(0)} kv put greeting hello
  ${raft(1)} kv get greeting
  ${raft(0)} status
  curl ${endpointOf(members[0]!)}/why${more}

Ctrl-C stops all nodes.
`;
}
