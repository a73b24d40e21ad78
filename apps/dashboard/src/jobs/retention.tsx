import type { QueueRetention, QueueStatus } from '@raft/coordination';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { query } from '../api.js';
import type { Txn } from '../data/txn.js';
import { absent, ifUnchanged, unchangedSince } from '../data/unchanged.js';
import { duration, number } from '../format.js';
import { Card, Table } from '../parts.js';
import { FormButton, FormDialog, numberIn } from './form.js';
import { prefixOf, type QueueRef, stepOf } from './requests.js';

const defaults = { completed: 'the last 10,000, for the time that their workers set', dead: 'all' };

function ruleText({ maxAgeMs, maxCount }: NonNullable<QueueRetention['dead']>): string {
  const which = maxCount === undefined ? 'all' : `the last ${number(maxCount)}`;
  return maxAgeMs === undefined ? which : `${which}, for ${duration(maxAgeMs)}`;
}

interface RetentionProps {
  readonly queue: QueueRef;
  readonly retention: QueueRetention;
  readonly shownAt: number;
}

/** Replaces the rule of a state, if that is still the one that was shown. */
async function retain(shown: RetentionProps, state: keyof QueueRetention, rule: object | null): Promise<void> {
  const { queue } = shown;
  const key = `${prefixOf(queue)}retention`;
  const txnOn = (retention: QueueRetention, index: number): Txn => ({
    if: (retention.completed ?? retention.dead) === null ? absent(key) : unchangedSince(index, key),
    then: [stepOf(queue, { action: 'retain', [state]: rule })],
  });
  // The key also holds the other state's rule, and the count of evictions.
  await ifUnchanged(txnOn(shown.retention, shown.shownAt), async () => {
    const { value, index } = await query<QueueStatus>({ type: 'queue', read: 'status', ...queue, now: Date.now() });
    const [was, is] = [shown.retention[state], value.retention[state]];
    if (JSON.stringify(is) === JSON.stringify(was)) return txnOn(value.retention, index);
    const now = is === null ? defaults[state] : ruleText(is);
    return `The retention has changed since you opened it, to: ${now}. Nothing was written. Open it again.`;
  });
}

export function Retention(props: RetentionProps): VNode {
  const { queue, retention } = props;
  const [edited, setEdited] = useState<(RetentionProps & { readonly state: keyof QueueRetention }) | null>(null);
  const { maxAgeMs, maxCount } = edited?.retention[edited.state] ?? {};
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
                onClick={() => setEdited({ ...props, state })}
              >
                Change
              </FormButton>
            </td>
          </tr>
        ))}
      </Table>
      {edited && (
        <FormDialog
          title={`Retention of ${edited.state} jobs`}
          verb="Save"
          queue={queue}
          note="Jobs beyond these limits are deleted for good, also those that have finished already. A custom id outlasts the number, and a dead letter that holds up its group stays. Leave both empty for the default."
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
            await retain(edited, edited.state, rule);
            return 'The retention was changed.';
          }}
          onClose={() => setEdited(null)}
        />
      )}
    </Card>
  );
}
