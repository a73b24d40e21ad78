/** How a member turns a call of a state machine beside the map into a log entry. */

import { RaftError } from '@raft/base';
import type { MachineHooks } from '@raft/base/internal';
import { isMachineCall, type MachineCall } from '@raft/client/internal';
import type { HostedMachine } from './hosted-machine.js';

/** The JSON of a call without its name and data. */
const envelopeBytes = JSON.stringify({ type: 'machine', name: '', data: '' }).length;

/** The map's hooks for proposing, extended to the calls of these state machines. */
export function proposingHooks(
  ofMap: MachineHooks,
  machines: readonly HostedMachine[],
): Pick<MachineHooks, 'prepare' | 'attachmentsOf' | 'isLargeCommand'> {
  const targetOf = ({ name }: MachineCall): HostedMachine | undefined => machines.find((one) => one.name === name);
  return {
    prepare(command) {
      checkAddressed(command, machines);
      if (!isMachineCall(command) || command.needsSchema !== true) return command;
      const data = targetOf(command)?.withSchema(command.data) ?? command.data;
      // A member of 0.14.0 proposes the call as it came, and a retry through it must have the same bytes.
      return data === command.data ? command : { type: command.type, name: command.name, data };
    },
    attachmentsOf(command, maxBytes = Number.POSITIVE_INFINITY) {
      if (!isMachineCall(command)) return ofMap.attachmentsOf?.(command, maxBytes) ?? [];
      return targetOf(command) !== undefined && needsAttachment(command, maxBytes)
        ? [{ path: ['data'], form: 'base64' }]
        : [];
    },
    isLargeCommand: (command) =>
      (isMachineCall(command) ? targetOf(command)?.isLargeCommand(command.data) : ofMap.isLargeCommand?.(command)) ===
      true,
  };
}

/**
 * Every release that has state machines beside the map applies a call with an attachment. But a session recognizes a retry
 * by its bytes, and 0.14.0 proposes only JSON. So a call that fits as JSON stays JSON.
 */
function needsAttachment({ name, data, needsSchema }: MachineCall, maxBytes: number): boolean {
  if (typeof data !== 'string') return false;
  const flagBytes = needsSchema ? ',"needsSchema":true'.length : 0;
  if (envelopeBytes + flagBytes + name.length + data.length <= maxBytes) return false;
  // Only canonical base64 is the same text again after its bytes are stored.
  return Buffer.from(data, 'base64').toString('base64') === data;
}

/** Rejects what cannot be meant for the map, such as the call of a client that has a definition's codec. */
export function checkAddressed(call: unknown, machines: readonly HostedMachine[]): void {
  const [first] = machines;
  if (first === undefined || (typeof call === 'object' && !Array.isArray(call))) return;
  const names = machines.map(({ name }) => name).join(', ');
  const next = `Connect without a codec, and call connection.machine('${first.name}')`;
  throw new RaftError(
    'RAFT_INVALID_COMMAND',
    `the call names none of the state machines beside the map (${names}). ${next}`,
  );
}
