import { setTimeout as sleep } from 'node:timers/promises';
import { GrpcError, Status } from '../grpc/status.js';
import { type Context, type Methods, streamed, unary } from './method.js';

const Serving = { yes: 1, no: 2, unknownService: 3 } as const;
const pollMs = 250;

/** gRPC's health service. As in etcd, the server as a whole has the empty name, and serves also without a leader. */
export function healthMethods(context: Context): Methods {
  const { node } = context.backend;
  const encode = context.messages.encoder('HealthResponse');
  const statusOf = (service: string): number => {
    if (service !== '') return Serving.unknownService;
    return node.state === 'running' ? Serving.yes : Serving.no;
  };
  return {
    'grpc.health.v1.Health/Check': unary(
      context,
      ['monitor', 'HealthRequest', 'HealthResponse'],
      async ({ service }) => {
        if (service !== '') throw new GrpcError(Status.notFound, 'unknown service');
        return { status: statusOf(service) };
      },
    ),
    'grpc.health.v1.Health/Watch': streamed(context, ['monitor', 'HealthRequest'], async ({ service }, call) => {
      for (let last = 0; call.isOpen; await sleep(pollMs, undefined, { ref: false })) {
        const status = statusOf(service);
        if (status !== last) call.send({ parts: [encode({ status })] });
        last = status;
      }
    }),
  };
}
