import type { QueueRetention } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { duration, number } from '../format.js';
import { Card, Table } from '../parts.js';
import { FormButton, FormDialog, numberIn } from './form.js';
import { act, type QueueRef } from './requests.js';

const defaults = { completed: 'the last 10,000, for the time that their workers set', dead: 'all' };

function ruleText({ maxAgeMs, maxCount }: NonNullable<QueueRetention['dead']>): string {
  const which = maxCount === undefined ? 'all' : `the last ${number(maxCount)}`;
  return maxAgeMs === undefined ? which : `${which}, for ${duration(maxAgeMs)}`;
}

interface RetentionProps {
  readonly queue: QueueRef;
  readonly retention: QueueRetention;
}

export function Retention({ queue, retention }: RetentionProps): VNode {
  const [edited, setEdited] = useState<keyof QueueRetention | null>(null);
  const { maxAgeMs, maxCount } = (edited && retention[edited]) ?? {};
  return (
    <Card title="Retention">
      <Table label="Table of retention rules" head={['Jobs', 'Kept', 'Actions']} empty="">
        {(['completed', 'dead'] as const).map((state) => (
          <tr key={state}>
            <th scope="row">{state}</th>
            <td class="wrap">{retention[state] === null ? defaults[state] : ruleText(retention[state])}</td>
            <td class="row-actions">
              <FormButton
                queue={queue}
                aria-label={`Change retention of ${state} jobs`}
                onClick={() => setEdited(state)}
              >
                Change
              </FormButton>
            </td>
          </tr>
        ))}
      </Table>
      {edited && (
        <FormDialog
          title={`Retention of ${edited} jobs`}
          verb="Save"
          queue={queue}
          note="Jobs beyond these limits are deleted for good, also those that have finished already. Leave both empty for the default."
          fields={{
            count: { label: 'Maximum number', type: 'number', min: 0, initial: maxCount },
            age: {
              label: 'Maximum age in seconds',
              type: 'number',
              min: 0,
              step: 'any',
              initial: maxAgeMs && maxAgeMs / 1_000,
            },
          }}
          run={async ({ count, age }) => {
            const rule =
              count === '' && age === '' ? null : { maxCount: numberIn(count), maxAgeMs: numberIn(age, 1_000) };
            await act(queue, { action: 'retain', [edited]: rule });
            return 'The retention was changed.';
          }}
          onClose={() => setEdited(null)}
        />
      )}
    </Card>
  );
}
