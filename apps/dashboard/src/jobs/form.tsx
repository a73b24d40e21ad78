import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Change, Changes } from '../changes.js';
import { Dialog, Failure } from '../parts.js';

interface Field {
  readonly label: string;
  readonly initial?: string | number | undefined;
  readonly type?: 'json' | 'number' | 'datetime-local';
  readonly min?: number;
  readonly step?: 'any';
  readonly required?: boolean;
}

interface FormProps<Name extends string> {
  readonly title: string;
  readonly verb: string;
  readonly note?: string | undefined;
  readonly fields: Readonly<Record<Name, Field>>;
  readonly changes: Changes;
  /** Throws if the values are not valid. */
  plan(values: Readonly<Record<Name, string>>): Change['run'];
  onClose(): void;
}

/** Undefined for an empty field. */
export const numberIn = (text: string, factor = 1): number | undefined =>
  text === '' ? undefined : Math.round(Number(text) * factor);

export function checkJson(text: string): void {
  try {
    JSON.parse(text);
  } catch {
    throw new Error('The value must be JSON. Put text in double quotes.');
  }
}

/** Asks for the values of one change. */
export function FormDialog<Name extends string>({
  title,
  verb,
  note,
  fields,
  changes,
  plan,
  onClose,
}: FormProps<Name>): VNode {
  const all = Object.entries(fields) as [Name, Field][];
  const [values, setValues] = useState(
    Object.fromEntries(all.map(([name, { initial = '' }]) => [name, String(initial)])) as Record<Name, string>,
  );
  const [problem, setProblem] = useState('');
  const submit = async (): Promise<void> => {
    setProblem('');
    try {
      if (await changes.perform(plan(values))) onClose();
    } catch (error) {
      setProblem((error as Error).message);
    }
  };
  const control = ([name, { label, initial: _, ...attributes }]: [Name, Field]): VNode => {
    const onInput = ({ currentTarget: { value } }: { currentTarget: { value: string } }): void =>
      setValues((last) => ({ ...last, [name]: value }));
    const bound = { value: values[name], onInput };
    if (attributes.type === 'json') {
      return (
        <label key={name}>
          {label}
          <textarea rows={6} spellcheck={false} {...bound} />
        </label>
      );
    }
    return (
      <label key={name}>
        {label}
        <input {...attributes} {...bound} />
      </label>
    );
  };
  return (
    <Dialog title={title} onSubmit={submit} onClose={onClose}>
      {all.map(control)}
      {note && <small>{note}</small>}
      <Failure>{problem || changes.failure}</Failure>
      <div class="buttons end">
        <button type="button" onClick={onClose}>
          Cancel
        </button>
        <button type="submit" class="primary" disabled={changes.blocked !== null}>
          {verb}
        </button>
      </div>
    </Dialog>
  );
}
