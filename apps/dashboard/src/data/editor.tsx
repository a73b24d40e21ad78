import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf, Rejection } from '../api.js';
import { useConsole } from '../context.js';
import { Dialog, Failure } from '../parts.js';
import { compareAndSet, type Entry } from './map.js';

interface EditorProps {
  /** With version 0, a key to create. */
  readonly entry: Entry;
  readonly blocked: string | null;
  onClose(): void;
}

export function Editor({ entry, blocked, onClose }: EditorProps): VNode {
  const { announce } = useConsole();
  const isNew = entry.version === 0;
  const [key, setKey] = useState(entry.key);
  const [text, setText] = useState(JSON.stringify(entry.value, null, 2));
  const [deletes, setDeletes] = useState(false);
  const [failure, setFailure] = useState('');
  const write = async (): Promise<void> => {
    try {
      if (!deletes) JSON.parse(text);
    } catch {
      return setFailure('The value must be JSON. Put text in double quotes.');
    }
    try {
      if (!(await compareAndSet({ ...entry, key }, deletes ? null : text))) {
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
        {entry.encoding ? 'Value, as a JSON string of base64' : 'Value, as JSON'}
        <textarea
          rows={8}
          spellcheck={false}
          readOnly={blocked !== null}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </label>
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
