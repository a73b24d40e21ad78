import { type handleUnaryCall, type Server, type ServerWritableStream, status } from '@grpc/grpc-js';
import protobuf from 'protobufjs/minimal.js';

type ServingStatus = 'serving' | 'notServing' | 'unknown';

/** The encoded `grpc.health.v1` responses. */
const responses: Readonly<Record<ServingStatus, Buffer>> = {
  serving: Buffer.from([8, 1]),
  notServing: Buffer.from([8, 2]),
  unknown: Buffer.from([8, 3]),
};

const services = new Set(['', 'raft.v1.RaftTransport']);

interface HealthRequest {
  /** Empty for the whole server. */
  readonly service: string;
}

function readRequest(bytes: Buffer): HealthRequest {
  const reader = protobuf.Reader.create(bytes);
  let service = '';
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if (tag === ((1 << 3) | 2)) service = reader.string();
    else reader.skipType(tag & 7);
  }
  return { service };
}

const check: handleUnaryCall<HealthRequest, Buffer> = ({ request: { service } }, callback) => {
  if (services.has(service)) callback(null, responses.serving);
  else callback({ code: status.NOT_FOUND, details: `there is no service ${service}` });
};

/**
 * Adds the standard health service, for load balancers and probes. It reports whether the transport is serving; the
 * admin API reports the node's health.
 *
 * `grpc-health-check` is not used: it needs `@grpc/proto-loader`, which is optional here, reads its .proto file at run
 * time, which breaks bundles, and cannot end Watch streams, which would delay a graceful stop.
 *
 * @returns a function that sends NOT_SERVING to the watchers and ends their streams
 */
export function addHealthService(server: Server): () => void {
  const watchers = new Set<ServerWritableStream<HealthRequest, Buffer>>();
  const watch = (call: ServerWritableStream<HealthRequest, Buffer>): void => {
    watchers.add(call);
    call.on('cancelled', () => watchers.delete(call));
    call.write(services.has(call.request.service) ? responses.serving : responses.unknown);
  };
  const definition = (name: string, responseStream: boolean) => ({
    path: `/grpc.health.v1.Health/${name}`,
    requestStream: false,
    responseStream,
    // Only clients serialize requests.
    requestSerialize: () => Buffer.alloc(0),
    requestDeserialize: readRequest,
    responseSerialize: (answer: Buffer) => answer,
    responseDeserialize: (answer: Buffer) => answer,
  });
  server.addService({ check: definition('Check', false), watch: definition('Watch', true) }, { check, watch });
  return () => {
    for (const call of watchers) {
      if (services.has(call.request.service)) call.write(responses.notServing);
      call.end();
    }
  };
}
