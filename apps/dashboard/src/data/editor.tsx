import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { messageOf, query } from '../api.js';
import { useSession, whyNot, whyNotWrite } from '../context.js';
import { numberIn } from '../jobs/form.js';
import { Dialog, Failure } from '../parts.js';
import { Refusal } from '../refusal.js';
import { RunDialog } from '../running.js';
import { useTimeLeft } from './expiry.js';
import { type Draft, draftOf, isValueOf, labels, wireValueOf } from './forms.js';
import { type Entry, useQuery } from './map.js';
import { type Step, withValue } from './txn.js';
import { absent, ifUnchanged, unchangedSince } from './unchanged.js';

interface EditorProps {
  /** With version 0, a key to create. */
  readonly entry: Entry;
  onClose(): void;
}

const queryOf = (key: string): object => ({ type: 'get', key, values: 'text' });

/** The editor of the key in the address. It stays at the version that it first read. */
export function OpenedKey({ name, ...rest }: Omit<EditorProps, 'entry'> & { readonly name: string }): VNode | null {
  const { value, error } = useQuery<Entry | null>(queryOf(name));
  const first = useRef<Entry | null | undefined>(undefined);
  first.current ??= value;
  if (first.current) return <Editor entry={first.current} {...rest} />;
  if (error === undefined && value === undefined) return null;
  return (
    <Dialog title="Key" onSubmit={async () => rest.onClose()} onClose={rest.onClose}>
      <Failure>
        {error === undefined ? `There is no key ${name}.` : `${name} could not be read: ${messageOf(error)}.`}
      </Failure>
      <div class="buttons end">
        <button type="submit">Close</button>
      </div>
    </Dialog>
  );
}

function checkedValueOf(draft: Draft): ReturnType<typeof wireValueOf> {
  try {
    return wireValueOf(draft);
  } catch {
    throw new Refusal(draft.form === 'json' ? 'The value is not JSON. For text, clear the box.' : 'It is not base64.');
  }
}

/** Why a key no longer has the version that was opened. `draft` is null for a deletion. */
async function conflictOf({ key, version }: Entry, draft: Draft | null): Promise<string> {
  const current = (await query<Entry | null>(queryOf(key)).catch(() => undefined))?.value;
  // That may be the user's own write, whose answer was lost.
  if (current && draft && isValueOf(current, draft)) return `${key} has this value already. Nothing was written.`;
  if (current === null && version > 0) {
    const next = draft === null ? '' : ' Copy your text, and create the key again.';
    return `${key} has expired or was deleted. Nothing was written.${next}`;
  }
  const cause = version === 0 ? 'This key exists already' : 'Someone has changed this key since you opened it';
  return `${cause}. Nothing was written to ${key}. Copy your text, and open the key again.`;
}

export function Editor({ entry, onClose }: EditorProps): VNode {
  const session = useSession();
  const isNew = entry.version === 0;
  const [key, setKey] = useState(entry.key);
  const [draft, setDraft] = useState(() => draftOf(entry));
  const [ttl, setTtl] = useState('');
  const [persists, setPersists] = useState(false);
  const [deletes, setDeletes] = useState(false);
  const timeLeftOf = useTimeLeft([entry]);
  // The name of a new key is not complete yet, so the map decides on it.
  const blocked = isNew ? whyNot(session, 'write') : whyNotWrite(session, { key });
  const setting = (): Step => {
    const { json, encoding } = checkedValueOf(draft);
    const expiry = ttl === '' ? { lease: entry.lease } : { ttlMs: numberIn(ttl, 1_000) };
    return withValue({ type: 'set', key, encoding, ...(!persists && expiry) }, json);
  };
  const write = async (): Promise<string> => {
    // The list would show such a key like the one without the space.
    if (isNew && (key !== key.trimEnd() || (entry.key === '' && key !== key.trimStart()))) {
      throw new Refusal('The key begins or ends with a space. Remove it.');
    }
    await ifUnchanged(
      {
        if: isNew ? absent(key) : unchangedSince(entry.version, key),
        then: [deletes ? { type: 'delete', key } : setting()],
      },
      () => conflictOf({ ...entry, key }, deletes ? null : draft),
    );
    return `${key} was ${deletes ? 'deleted' : 'written'}.`;
  };
  return (
    <RunDialog
      title={isNew ? 'New key' : `Key at version ${entry.version}`}
      verb={deletes ? 'Delete' : 'Save'}
      run={write}
      {...{ blocked, onClose }}
    >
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
          <input type="checkbox" checked={deletes} onInput={({ currentTarget }) => setDeletes(currentTarget.checked)} />{' '}
          Delete this key
        </label>
      )}
      {blocked === null && (
        <label>
          {entry.lease === undefined
            ? 'TTL in seconds; empty for none'
            : 'New TTL in seconds; empty to keep the expiry'}
          <input
            type="number"
            min={0.001}
            step="any"
            disabled={persists || deletes}
            defaultValue={ttl}
            onInput={({ currentTarget }) => setTtl(currentTarget.value)}
          />
        </label>
      )}
      {entry.lease !== undefined && blocked === null && (
        <label class="check">
          <input
            type="checkbox"
            checked={persists}
            onInput={({ currentTarget }) => setPersists(currentTarget.checked)}
          />{' '}
          Never expire
        </label>
      )}
      <small>
        {blocked === null && `Takes effect only if the key ${isNew ? 'does not exist' : 'still has this version'}. `}
        {entry.lease !== undefined && `Expires: ${timeLeftOf(entry)}, with the lease whose id is ${entry.lease}.`}
      </small>
    </RunDialog>
  );
}
