import { fileURLToPath } from 'node:url';
import {
  type ChannelCredentials,
  type ChannelOptions,
  type ClientDuplexStream,
  connectivityState,
  credentials,
  loadPackageDefinition,
  type ServiceClientConstructor,
  type ServiceError,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import type { Received, TestNode } from '@raft/testing/internal';
import { protoFile } from '@raft/wire/grpc';

type Plain = Readonly<Record<string, unknown>>;

/** A generic gRPC client, generated from raft.proto alone. */
export class ForeignClient {
  private readonly client: InstanceType<ServiceClientConstructor>;

  constructor(
    { address, port }: { address: string; port: number },
    channel: ChannelCredentials = credentials.createInsecure(),
    options: ChannelOptions = {},
  ) {
    const definition = loadSync(fileURLToPath(protoFile), {
      keepCase: true,
      longs: Number,
      enums: String,
      defaults: true,
    });
    const { raft } = loadPackageDefinition(definition) as unknown as {
      raft: { v1: { RaftTransport: ServiceClientConstructor } };
    };
    this.client = new raft.v1.RaftTransport(`${address}:${port}`, channel, options);
  }

  /** A unary call. Rejects with the status. */
  call(method: 'RequestVote' | 'AppendEntries' | 'InstallSnapshot', request: Plain): Promise<Plain> {
    return new Promise((resolve, reject) => {
      const answer = (error: ServiceError | null, response: Plain) =>
        error === null ? resolve(response) : reject(error);
      this.client[method]?.(request, answer);
    });
  }

  connect(): ClientDuplexStream<Plain, Plain> {
    return this.client.Connect?.() as unknown as ClientDuplexStream<Plain, Plain>;
  }

  get isConnected(): boolean {
    return this.client.getChannel().getConnectivityState(false) === connectivityState.READY;
  }

  close(): void {
    this.client.close();
  }
}

/** The handshake of an external client. */
export const caller = {
  min_version: 1,
  max_version: 1,
  cluster_id: 'test',
  node_id: 'foreign',
  target_id: 'node',
  incarnation: 'i',
  session: 's',
  lane: 'LANE_CONTROL',
};

/** The requests that unary calls delivered to the node, without the no-op message that precedes each. */
export async function questions(node: TestNode, count: number): Promise<readonly Received[]> {
  return (await node.receives(2 * count)).filter((_, index) => index % 2 === 1);
}
