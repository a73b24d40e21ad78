import { findLoss } from '@raft/base/helpers';
import { isRequestAs } from '../access/requests.js';
import { isObject } from '../checks/fields.js';
import { isJsonText } from '../etcd/bytes.js';

/**
 * Throws for a transaction with JSON text that readers would get changed. This is checked before a command is proposed,
 * because logged commands with such text must keep their results.
 */
export function checkExactJson(given: unknown): void {
  const command = isRequestAs(given) ? given.request : given;
  if (!isObject(command) || command.type !== 'txn') return;
  for (const step of [command.then, command.else].flat()) {
    if (!isObject(step) || step.encoding !== 'json' || typeof step.value !== 'string') continue;
    const loss = isJsonText(step.value) ? findLoss(step.value) : undefined;
    if (loss !== undefined) throw new Error(`a value ${loss.message}, or send the value as bytes`);
  }
}
