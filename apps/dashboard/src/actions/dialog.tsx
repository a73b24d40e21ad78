import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { Refusal, RunDialog } from '../running.js';
import type { Action, Field, Values } from './action.js';
import { DryRun } from './dry-run.js';

interface ActionDialogProps {
  readonly action: Action;
  readonly blocked: string | null;
  onClose(): void;
}

/** Shows the dry run, and acts only on the values that passed it. */
export function ActionDialog({ action, blocked, onClose }: ActionDialogProps): VNode {
  const { fields = [], confirmWord } = action;
  const [values, setValues] = useState<Values>(Object.fromEntries(fields.map(({ name, initial }) => [name, initial])));
  const [checked, setChecked] = useState<Values | null>(null);
  const [typed, setTyped] = useState('');
  const plan = action.plan(values);
  const isChecked = plan.check === undefined || checked === values;
  const dryRun = async (): Promise<null> => {
    await plan.check?.().catch((error: unknown) => {
      throw new Refusal(`The dry run failed: ${messageOf(error)}.`);
    });
    setChecked(values);
    return null;
  };
  return (
    <RunDialog
      title={action.title}
      verb={isChecked ? 'Confirm' : 'Dry run'}
      run={isChecked ? plan.run : dryRun}
      runsAtOnce={!isChecked && fields.every(({ initial }) => initial !== '')}
      isUnconfirmed={isChecked && confirmWord !== undefined && typed !== confirmWord}
      {...{ blocked, onClose }}
    >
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
    </RunDialog>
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
