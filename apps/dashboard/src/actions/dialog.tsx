import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { messageOf, Rejection } from '../api.js';
import { useConsole } from '../context.js';
import { Dialog, Failure, Table } from '../parts.js';
import type { Action, Field, Plan, Values } from './action.js';
import { votersOf } from './catalog.js';

interface ActionDialogProps {
  readonly action: Action;
  readonly blocked: string | null;
  onClose(): void;
}

/** Shows the dry run, and acts only on the values that passed it. */
export function ActionDialog({ action, blocked, onClose }: ActionDialogProps): VNode {
  const { announce } = useConsole();
  const { fields = [], confirmWord } = action;
  const [values, setValues] = useState<Values>(Object.fromEntries(fields.map(({ name, initial }) => [name, initial])));
  const [checked, setChecked] = useState<Values | null>(null);
  const [typed, setTyped] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  const plan = action.plan(values);
  const isChecked = plan.check === undefined || checked === values;
  const submit = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    setFailure('');
    try {
      if (isChecked) {
        announce(await plan.run());
        onClose();
      } else {
        await plan.check?.();
        setChecked(values);
      }
    } catch (error) {
      const isOpen = isChecked && !(error instanceof Rejection);
      setFailure(
        `${isChecked ? 'Failed' : 'The dry run failed'}: ${messageOf(error)}.${isOpen ? ' It may have taken effect.' : ''}`,
      );
    }
    setBusy(false);
  };
  useEffect(() => {
    if (!isChecked && fields.every(({ initial }) => initial !== '')) void submit();
  }, []);
  const isUnconfirmed = isChecked && confirmWord !== undefined && typed !== confirmWord;
  return (
    <Dialog title={action.title} onSubmit={submit} onClose={onClose}>
      {fields.map((field) => (
        <Input
          key={field.name}
          field={field}
          onValue={(value) => setValues((last) => ({ ...last, [field.name]: value }))}
        />
      ))}
      <div aria-live="polite">{isChecked && <DryRun plan={plan} />}</div>
      {isChecked && confirmWord !== undefined && (
        <label>
          Type {confirmWord} to confirm
          <input autocomplete="off" onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
        </label>
      )}
      <Failure>{failure || (blocked !== null && !isBusy && `Not possible now: ${blocked}.`)}</Failure>
      <div class="buttons end">
        <button type="button" onClick={onClose}>
          {isBusy && isChecked ? 'Close' : 'Cancel'}
        </button>
        <button type="submit" class="primary" disabled={blocked !== null || isUnconfirmed}>
          {isBusy ? 'Working…' : isChecked ? 'Confirm' : 'Dry run'}
        </button>
      </div>
    </Dialog>
  );
}

function Input({ field, onValue }: { readonly field: Field; onValue(value: string): void }): VNode {
  const { name, label, initial, choices, isPort } = field;
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }): void =>
    onValue(currentTarget.value.trim());
  return (
    <div class="field">
      <label for={`field-${name}`}>{label}</label>
      {choices ? (
        <select id={`field-${name}`} onInput={onInput}>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </select>
      ) : (
        <input
          id={`field-${name}`}
          required
          defaultValue={initial}
          onInput={onInput}
          {...(isPort && { type: 'number', min: 1, max: 65_535 })}
        />
      )}
    </div>
  );
}

function DryRun({ plan }: { readonly plan: Plan }): VNode {
  const { view } = useConsole();
  const [before] = useState(votersOf(view));
  const toleranceOf = (voters: readonly string[]) => {
    const missing = view.members.filter(({ id, isAvailable }) => voters.includes(id) && !isAvailable).length;
    const quorum = Math.floor(voters.length / 2) + 1;
    return {
      voters: voters.length,
      available: voters.length - missing,
      quorum,
      spare: voters.length - missing - quorum,
    };
  };
  const now = toleranceOf(before);
  const after = toleranceOf(plan.voters ?? before);
  const trend = ['falls', 'stays the same', 'rises'][Math.sign(after.spare - now.spare) + 1];
  return (
    <div class="dry-run">
      <h3>Dry run{plan.check && ': the leader accepts it'}</h3>
      <p>{plan.effect}</p>
      <Table label="Fault tolerance" head={['When', 'Voters', 'Available', 'Quorum', 'May fail']}>
        {Object.entries({ Now: now, After: after }).map(([name, { voters, available, quorum, spare }]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{voters}</td>
            <td>{available}</td>
            <td>{quorum}</td>
            <td>{spare < 0 ? 'no quorum' : spare}</td>
          </tr>
        ))}
      </Table>
      <p class={after.spare < now.spare ? 'failure' : undefined}>Fault tolerance {trend}.</p>
    </div>
  );
}
