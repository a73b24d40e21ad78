import { type CallName, commandTypeOf, type MachineHooks } from '@raft/base/internal';

/**
 * `entry` is a wake-up or a migration, and `stream` is the wait for the next chunk of a snapshot. The last five are the
 * names of methods.
 */
export type CallKind =
  'command' | 'query' | 'entry' | 'stream' | 'digest' | 'snapshot' | 'restore' | 'persistThrough' | 'tryVersionChange';

/** A call of the state machine, as logs and health checks name it. It never has the payload. */
export interface MachineCall extends CallName {
  readonly kind: CallKind;
  readonly index?: number;
}

export const stuckAdvice = 'find out what that call waits for, or restart this node if it hangs';

const maxNameLength = 64;

/** Never throws, whatever a caller has sent. */
export function nameOf(request: unknown, kind: 'command' | 'query', hooks: MachineHooks): CallName {
  try {
    const { machine, type, bytes } = hooks.nameOf?.(request, kind) ?? { type: commandTypeOf(request) };
    return {
      ...(machine !== undefined && { machine }),
      ...(type !== undefined && { type: type.slice(0, maxNameLength) }),
      ...(bytes !== undefined && { bytes }),
    };
  } catch {
    return {};
  }
}

/** Such as `the command 'reprice' of the state machine 'shop' (entry 12)`. */
export function describe(call: MachineCall): string {
  const machine = call.machine === undefined ? 'the state machine' : `the state machine '${call.machine}'`;
  return `${subjectOf(call)} of ${machine}${call.index === undefined ? '' : ` (entry ${call.index})`}`;
}

function subjectOf({ kind, type }: MachineCall): string {
  if (kind === 'command' || kind === 'query') return type === undefined ? `a ${kind}` : `the ${kind} '${type}'`;
  if (kind === 'entry') return 'a wake-up or migration';
  return kind === 'stream' ? 'the snapshot stream' : `${kind}()`;
}
