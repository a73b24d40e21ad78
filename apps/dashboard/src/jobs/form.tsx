import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useSession, whyNotWrite } from '../context.js';
import type { Once } from '../data/once.js';
import { Refusal } from '../refusal.js';
import { ActionButton, type ActionButtonProps, RunDialog } from '../running.js';
import { keysOf, type QueueRef } from './requests.js';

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
  readonly queue: QueueRef;
  /** Returns the result in a sentence. */
  run(values: Readonly<Record<Name, string>>, once: Once): Promise<string>;
  onClose(): void;
}

/** Undefined for an empty field. */
export const numberIn = (text: string, factor = 1): number | undefined =>
  text === '' ? undefined : Math.round(Number(text) * factor);

export function checkJson(text: string): void {
  try {
    JSON.parse(text);
  } catch {
    throw new Refusal('The value must be JSON. Put text in double quotes.');
  }
}

/** Opens a form that changes a queue. */
export function FormButton({
  queue,
  ...rest
}: { readonly queue: QueueRef } & Omit<ActionButtonProps, 'blocked'>): VNode {
  return <ActionButton blocked={whyNotWrite(useSession(), keysOf(queue))} {...rest} />;
}

/** Asks for the values of one change of a queue. */
export function FormDialog<Name extends string>({
  title,
  verb,
  note,
  fields,
  queue,
  run,
  onClose,
}: FormProps<Name>): VNode {
  const all = Object.entries(fields) as [Name, Field][];
  const [values, setValues] = useState(
    Object.fromEntries(all.map(([name, { initial = '' }]) => [name, String(initial)])) as Record<Name, string>,
  );
  const blocked = whyNotWrite(useSession(), keysOf(queue));
  // A space around a name is invisible, and comes with pasting. What the user has not touched stays exact.
  const entered = ([name, { label, initial, required }]: [Name, Field]): [Name, string] => {
    const value = values[name] === initial ? values[name] : values[name].trim();
    if (required && value === '') throw new Refusal(`Fill in the field ${label}.`);
    return [name, value];
  };
  const control = ([name, { label, initial: _, type, ...attributes }]: [Name, Field]): VNode => {
    const onInput = ({ currentTarget: { value } }: { currentTarget: { value: string } }): void =>
      setValues((last) => ({ ...last, [name]: value }));
    const bound = { value: values[name], onInput };
    if (type === 'json') {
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
        <input {...(type && { type })} {...attributes} {...bound} />
      </label>
    );
  };
  return (
    <RunDialog
      {...{ title, verb, blocked, onClose }}
      run={(once) => run(Object.fromEntries(all.map(entered)) as typeof values, once)}
    >
      {all.map(control)}
      {note && <small>{note}</small>}
    </RunDialog>
  );
}
