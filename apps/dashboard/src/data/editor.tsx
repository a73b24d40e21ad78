import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { messageOf, Rejection } from '../api.js';
import { useSession } from '../context.js';
import { Dialog, Failure } from '../parts.js';
import { draftOf, labels, wireValueOf } from './forms.js';
import { compareAndSet, type Entry, useQuery } from './map.js';

interface EditorProps {
  /** With version 0, a key to create. */
  readonly entry: Entry;
  readonly blocked: string | null;
  onClose(): void;
}

/** The editor of the key in the address. It stays at the version that it first read. */
export function OpenedKey({ name, ...rest }: Omit<EditorProps, 'entry'> & { readonly name: string }): VNode | null {
  const { value, error } = useQuery<Entry | null>({ type: 'get', key: name, values: 'text' });
  const first = useRef<Entry | null | undefined>(undefined);
  first.current ??= value;
  if (first.current) return <Editor entry={first.current} {...rest} />;
  if (error !== undefined) return <Failure>{`${name} could not be read: ${messageOf(error)}.`}</Failure>;
  return value === null ? <Failure>{`There is no key ${name}.`}</Failure> : null;
}

export function Editor({ entry, blocked, onClose }: EditorProps): VNode {
  const { announce } = useSession();
  const isNew = entry.version === 0;
  const [key, setKey] = useState(entry.key);
  const [draft, setDraft] = useState(() => draftOf(entry));
  const [deletes, setDeletes] = useState(false);
  const [failure, setFailure] = useState('');
  const write = async (): Promise<void> => {
    let value: ReturnType<typeof wireValueOf> | null;
    try {
      value = deletes ? null : wireValueOf(draft);
    } catch {
      return setFailure(
        draft.form === 'json' ? 'The value is not JSON. For text, clear the box.' : 'It is not base64.',
      );
    }
    try {
      if (!(await compareAndSet({ ...entry, key }, value))) {
        const cause = isNew ? 'This key exists already' : 'Someone has changed this key since you opened it';
        return setFailure(`${cause}. Nothing was written. Copy your text, and open the key again.`);
      }
      announce(`${key} was ${deletes ? 'deleted' : 'written'}.`);
      onClose();
    } catch (error) {
      setFailure(`Failed: ${messageOf(error)}.${error instanceof Rejection ? '' : ' It may have taken effect.'}`);
    }
  };
  return (
    <Dialog title={isNew ? 'New key' : `Key at version ${entry.version}`} onSubmit={write} onClose={onClose}>
      <label>
        Key
        <input required readOnly={!isNew} value={key} onInput={({ currentTarget }) => setKey(currentTarget.value)} />
      </label>
      <label>
        {labels[draft.form]}
        <textarea
          rows={Math.min(20, Math.max(8, draft.text.split('\n').length))}
          spellcheck={false}
          readOnly={blocked !== null}
          value={draft.text}
          onInput={({ currentTarget }) => setDraft({ ...draft, text: currentTarget.value })}
        />
      </label>
      {entry.encoding !== 'base64' && blocked === null && (
        <label class="check">
          <input
            type="checkbox"
            checked={draft.form === 'json'}
            onInput={({ currentTarget }) => setDraft({ ...draft, form: currentTarget.checked ? 'json' : 'text' })}
          />{' '}
          Read it as JSON
        </label>
      )}
      {!isNew && blocked === null && (
        <label class="check">
          <input type="checkbox" onInput={({ currentTarget }) => setDeletes(currentTarget.checked)} /> Delete this key
        </label>
      )}
      <small>
        {blocked === null
          ? `Takes effect only if the key ${isNew ? 'does not exist' : 'still has this version'}.`
          : `Editing: ${blocked}.`}
        {entry.lease !== undefined && ` It ends with lease ${entry.lease}.`}
      </small>
      <Failure>{failure}</Failure>
      <div class="buttons end">
        <button type="button" onClick={onClose}>
          Cancel
        </button>
        <button type="submit" class="primary" disabled={blocked !== null}>
          {deletes ? 'Delete' : 'Save'}
        </button>
      </div>
    </Dialog>
  );
}
