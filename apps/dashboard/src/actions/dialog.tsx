import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { Failure } from '../parts.js';
import { Refusal } from '../refusal.js';
import { RunDialog } from '../running.js';
import { type Action, type Field, type Forecast, MembersChanged, type Values } from './action.js';
import { DryRun } from './dry-run.js';

interface ActionDialogProps {
  /** The action as it was when the dialog was opened. */
  readonly opened: Action;
  readonly current: Action;
  onClose(): void;
}

function checkFields(fields: readonly Field[], values: Values): void {
  for (const { name, label, problem } of fields) {
    const value = values[name] ?? '';
    const message = value === '' ? `Fill in the field ${label}.` : problem?.(value);
    if (message !== undefined) throw new Refusal(message);
  }
}

/**
 * Shows the dry run, and acts only on the values and members that passed it. What the user confirms never changes under
 * their eyes: only a refusal makes the dialog take up the current members, with a new dry run.
 */
export function ActionDialog({ opened, current, onClose }: ActionDialogProps): VNode {
  const { fields = [], confirmWord } = opened;
  const [action, setAction] = useState(opened);
  const [values, setValues] = useState<Values>(Object.fromEntries(fields.map(({ name, initial }) => [name, initial])));
  const [checked, setChecked] = useState<Values | null>(null);
  const [forecast, setForecast] = useState<Forecast>();
  const [typed, setTyped] = useState('');
  const [refused, setRefused] = useState<{ readonly action: Action; readonly message: string } | null>(null);
  const [startsAlone, setStartsAlone] = useState(fields.every(({ initial }) => initial !== ''));
  const isOpen = useRef(true);
  useLayoutEffect(() => () => void Object.assign(isOpen, { current: false }), []);
  const plan = action.plan(values);
  const isChecked = plan.check === undefined || checked === values;
  // The page may learn of the new members only a moment after the leader's refusal.
  useLayoutEffect(() => {
    if (refused?.action !== action || current.basis === action.basis) return;
    setAction(current);
    setStartsAlone(true);
  }, [refused, current.basis]);
  const edit = (name: string, value: string): void => {
    setValues((last) => ({ ...last, [name]: value }));
    setRefused(null);
  };
  const dryRun = async (): Promise<null> => {
    checkFields(fields, values);
    const result = await plan.check?.().catch((error: unknown) => {
      throw error instanceof Refusal ? error : new Refusal(`The dry run failed: ${messageOf(error)}.`);
    });
    setForecast(result);
    setTyped('');
    setChecked(values);
    return null;
  };
  const run = async (): Promise<string | null> => {
    setStartsAlone(false);
    try {
      if (current.basis !== action.basis) throw new MembersChanged();
      return await (isChecked ? plan.run() : dryRun());
    } catch (error) {
      if (!(error instanceof MembersChanged)) throw error;
      // A dialog that was closed meanwhile could not tell, so it fails as usual.
      if (!isOpen.current) throw error;
      setChecked(null);
      setRefused({ action, message: error.message });
      return null;
    }
  };
  return (
    <RunDialog
      title={action.title}
      verb={isChecked ? 'Confirm' : 'Dry run'}
      runsAtOnce={!isChecked && startsAlone}
      isUnconfirmed={isChecked && confirmWord !== undefined && typed !== confirmWord}
      blocked={current.blocked}
      {...{ run, onClose }}
    >
      {fields.map((field) => (
        <Input key={field.name} field={field} onValue={(value) => edit(field.name, value)} />
      ))}
      <Failure>{refused && `${refused.message}${isChecked ? ' Read the new dry run.' : ''}`}</Failure>
      <div aria-live="polite">{isChecked && <DryRun plan={plan} forecast={forecast} />}</div>
      {isChecked && confirmWord !== undefined && (
        <label>
          Type {confirmWord} to confirm
          <input autocomplete="off" value={typed} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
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
