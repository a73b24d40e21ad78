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

export function messageTooLarge(bytes: number, maxBytes: number): GrpcError {
  return new GrpcError(Status.resourceExhausted, `grpc: received message larger than max (${bytes} vs. ${maxBytes})`);
}
