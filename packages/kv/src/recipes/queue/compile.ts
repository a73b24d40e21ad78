/** Compiles the conditions and steps of queues, which have been checked, to the engine's operations. */
import type { Condition, Write } from '../../engine/operations.js';
import type { WireValue } from '../../protocol.js';
import { storedValue } from '../../values.js';
import { QueueEditor, type QueueHost } from './editor.js';
import { queuePrefix } from './layout.js';
import { push } from './push.js';
import { acknowledgeable, runQueueStep } from './steps.js';
import type { DeliveryCondition, KvPushStep, QueueStep } from './types.js';

export function compileDelivery(delivery: DeliveryCondition, { queues }: QueueHost): Condition {
  const prefix = queuePrefix(delivery);
  const holds = (): boolean => {
    const queue = queues.byPrefix.get(prefix);
    return queue !== undefined && acknowledgeable(queue, delivery) !== undefined;
  };
  return { on: 'recipe', prefix, is: '=', holds };
}

export function compileQueueStep(step: KvPushStep | QueueStep, host: QueueHost): Write {
  const prefix = queuePrefix(step);
  return {
    op: 'recipe',
    prefix,
    lease: 'lease' in step ? step.lease : undefined,
    run(moment, meter, place) {
      if ('isIndependent' in step && step.type === 'push') {
        // The editor needs no meter: a single push, sent as a separate command, would fit even the lowest work limits.
        const editor = new QueueEditor(host, host.queues.open(prefix), moment);
        return host.runIfItFits(() => push(editor, step, storedValue(step)));
      }
      const editor = new QueueEditor(host, host.queues.open(prefix), moment, meter);
      meter.visit();
      if (step.type === 'push') return push(editor, step, storedValue(step));
      const value = 'value' in step && step.value !== undefined ? storedValue(step as WireValue) : undefined;
      return host.quota.forAcceptedJobs(() => runQueueStep(editor, step, value, place));
    },
  };
}
