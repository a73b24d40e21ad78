import { fileURLToPath } from 'node:url';
import {
  baseConfigOf,
  type MemberProcess,
  ProcessCluster,
  type ProcessClusterOptions,
  storageTypeFor,
} from '@raft/cli/launcher';
import type { Config } from '@raft/config';
import type { NodeConfig } from '../config.js';
import type { StatusDocument } from '../http/status-routes.js';
import { getJson } from './http-client.js';

export interface LocalClusterOptions extends ProcessClusterOptions {
  /** Additional configuration for a member. */
  consensus?(memberId: string): Partial<Config>;
}

/** A cluster of this example's nodes, as processes on this machine. */
export class LocalCluster extends ProcessCluster {
  readonly #options: LocalClusterOptions;

  constructor(options: LocalClusterOptions) {
    super(fileURLToPath(new URL('../node.js', import.meta.url)), options);
    this.#options = options;
  }

  async status(member: MemberProcess): Promise<StatusDocument> {
    return (await getJson(`${member.url}/status`)) as StatusDocument;
  }

  protected async leaderKnownTo(member: MemberProcess): Promise<string | null> {
    return (await this.status(member)).cluster.leader;
  }

  protected configOf({ id, files, member }: MemberProcess): NodeConfig {
    return {
      http: { host: member.host, port: member.httpPort },
      consensus: {
        ...baseConfigOf(member, this.#options),
        storage: { type: storageTypeFor(files.folder), path: files.folder },
        ...this.#options.consensus?.(id),
      },
    };
  }
}
