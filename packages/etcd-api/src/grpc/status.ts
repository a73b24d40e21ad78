/** gRPC's status codes. */
export const Status = {
  ok: 0,
  canceled: 1,
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  unauthenticated: 16,
} as const;

/** As Go writes it, in metrics and in the reason of a cancelled watch. */
export function statusName(status: number): string {
  const [name = 'unknown'] = Object.entries(Status).find(([, code]) => code === status) ?? [];
  return name === 'ok' ? 'OK' : name[0]!.toUpperCase() + name.slice(1);
}

export class GrpcError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** etcd reads this much beyond its request limit, to be able to answer `request is too large`. */
export const grpcOverheadBytes = 512 * 1024;

export const requestSizeAdvice = "split it up, or raise etcd_api.max_request_size ('maxRequestBytes' of the etcd API)";

/** gRPC's text, and then the lower limit that a write must meet. `maxBytes` may be that of the message in JSON. */
export function messageTooLarge(bytes: number, maxBytes: number, maxMessageBytes = maxBytes): GrpcError {
  const limit = `a write may have ${maxMessageBytes - grpcOverheadBytes} bytes; ${requestSizeAdvice}`;
  const message = `grpc: received message larger than max (${bytes} vs. ${maxBytes}): ${limit}`;
  return new GrpcError(Status.resourceExhausted, message);
}
