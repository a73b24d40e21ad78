import type { ApplyOptions } from '@raft/base';

/** Makes a renewal urgent, unless its caller has said otherwise. */
export function urgentByDefault(options: ApplyOptions | undefined): ApplyOptions {
  return Object.assign({}, options, { urgent: options?.urgent ?? true });
}
