import type { SnapshotInfo } from '@raft/base';
import { type CallName, type MachineInsight, wholeMachine } from '@raft/base/internal';
import { commandOf } from '../../log/session-entry.js';
import type { NodeOptions } from '../context/context.js';
import { nameOf } from '../telemetry/machine-call.js';
import { isSole, soleName } from './machine-versions.js';

export function machineInsightOf<C>(
  { hooks, codec }: Pick<NodeOptions<C>, 'hooks' | 'codec'>,
  node: { readonly latestSnapshot: SnapshotInfo | null },
): MachineInsight {
  const nameOfCommand = (command: unknown): CallName | undefined => {
    const name = nameOf(command, 'command', hooks);
    if (isSole(hooks)) return { ...name, machine: soleName };
    return name.machine === undefined ? undefined : name;
  };
  return {
    nameOfCommand,
    nameOfEntry(entry) {
      const bytes = isSole(hooks) || hooks.parts !== undefined ? commandOf(entry) : null;
      try {
        // A copy, because `decode` may keep or modify its input.
        return bytes === null ? undefined : nameOfCommand(codec.decode(Buffer.from(bytes)));
      } catch {
        // The node reports a command that it cannot decode when it applies it.
        return undefined;
      }
    },
    sizes() {
      const sizes = hooks.sizes?.() ?? {};
      if (!isSole(hooks)) return sizes;
      const { latestSnapshot: snapshot } = node;
      const bytes = sizes[wholeMachine] ?? snapshot?.externalState?.bytes ?? snapshot?.size;
      return bytes === undefined ? {} : { [soleName]: bytes };
    },
  };
}
