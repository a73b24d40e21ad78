import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { useChanges } from '../changes.js';
import { useSession, whyNotCreate } from '../context.js';
import { counted } from '../format.js';
import { Badge, Card, Failure, Pager, Table } from '../parts.js';
import { ActionButton } from '../running.js';
import { ifEmpty } from '../use-poll.js';
import { deletePrefix } from './delete-prefix.js';
import { Editor, OpenedKey } from './editor.js';
import { useTimeLeft } from './expiry.js';
import { dataLink, foldersOf, listing, type Row } from './folders.js';
import { type Entry, preview, useQuery, useReads } from './map.js';
import { withoutRecipeKeys } from './recipes.js';
import { Sizes } from './sizes.js';
import { useWatch } from './use-watch.js';

export interface Place {
  readonly prefix: string;
  /** The key that is open, or ''. */
  readonly opened: string;
}

export function Keys({ prefix, opened }: Place): VNode {
  const deletions = useChanges();
  const session = useSession();
  /** `starts`: where each page after the first begins, up to this one. */
  const [paging, setPaging] = useState({ prefix, starts: [] as readonly string[] });
  const starts = paging.prefix === prefix ? paging.starts : [];
  // The address follows the field a moment later, which must not undo what was typed meanwhile.
  const [typed, setTyped] = useState<string>();
  useEffect(() => setTyped((last) => (last === prefix ? undefined : last)), [prefix]);
  const [isCreating, setCreating] = useState(false);
  const { changes, isLive } = useWatch(prefix, (batch) => withoutRecipeKeys(prefix, batch));
  const revision = changes[0]?.version ?? 0;
  const polled = useReads((read) => listing(prefix, starts.at(-1), read), JSON.stringify([prefix, starts]), revision);
  const { value: page, error } = polled;
  const timeLeftOf = useTimeLeft((page?.rows ?? []).flatMap((row) => ('entry' in row ? row.entry : [])));
  const { value: count, shownAt } = useQuery<number>({ type: 'count', prefix }, revision);
  const close = (): void => {
    setCreating(false);
    // A dialog reports its end a moment later, by when the user may be on another page.
    if (location.hash.startsWith('#/data/')) location.replace(dataLink(prefix));
  };
  const type = (text: string): void => {
    setTyped(text === prefix ? undefined : text);
    location.replace(dataLink(text));
  };
  return (
    <div class="split wide">
      <Card title="Keys" note={count === undefined ? '' : counted(count, 'key')}>
        <div class="buttons">
          <label class="grow">
            Prefix
            <input
              type="search"
              value={typed ?? prefix}
              onInput={({ currentTarget }) => type(currentTarget.value)}
              onBlur={() => setTyped(undefined)}
            />
          </label>
          <ActionButton blocked={whyNotCreate(session, prefix)} onClick={() => setCreating(true)}>
            New key
          </ActionButton>
          {prefix !== '' && Boolean(count) && deletions.button(deletePrefix(prefix, count!, shownAt))}
        </div>
        {prefix !== '' && <Folders prefix={prefix} />}
        {deletions.notes}
        <Failure>{error !== undefined && `The keys could not be read: ${messageOf(error)}.`}</Failure>
        <Table
          label="Table of keys"
          head={['Key', 'Value', 'Version', 'Expires']}
          empty={ifEmpty('No key has this prefix.', polled)}
        >
          {(page?.rows ?? []).map((row) => rowOf(row, prefix, timeLeftOf))}
        </Table>
        <Pager
          afters={starts}
          next={page?.next}
          rows={page?.rows.length}
          onChange={(changed) => setPaging({ prefix, starts: changed })}
        />
        {isCreating && <Editor entry={{ key: prefix, value: '', version: 0 }} onClose={close} />}
        {opened !== '' && <OpenedKey key={opened} name={opened} onClose={close} />}
      </Card>
      <div class="stack">
        <Sizes prefix={prefix} revision={session.actions.revision} />
        <Card title="Latest changes" note={isLive ? 'live, under the prefix' : 'interrupted'}>
          <Table
            label="Table of changes"
            head={['Version', 'Change', 'Key']}
            empty={isLive ? 'None was seen since this page was opened.' : 'Unknown: changes cannot be followed now.'}
          >
            {changes.map(({ type, key, version }, i) => (
              <tr key={i}>
                <td>{version}</td>
                <td>
                  <Badge tone={type === 'put' ? 'plain' : 'warn'}>{type}</Badge>
                </td>
                <td class="wrap">{key}</td>
              </tr>
            ))}
          </Table>
        </Card>
      </div>
    </div>
  );
}

function Folders({ prefix }: Pick<Place, 'prefix'>): VNode {
  return (
    <nav class="folders" aria-label="Folders">
      <a href={dataLink('')}>All keys</a>
      {foldersOf(prefix).map((folder, i, all) => (
        <a key={folder} href={dataLink(folder)}>
          {folder.slice(all[i - 1]?.length)}
        </a>
      ))}
    </nav>
  );
}

function rowOf(row: Row, prefix: string, timeLeftOf: (entry: Entry) => string): VNode {
  const inFolder = (name: string): string => name.slice(prefix.lastIndexOf('/') + 1) || name;
  if ('folder' in row) {
    return (
      <tr key={row.folder}>
        <th scope="row">
          <a class="clip" href={dataLink(row.folder)} title={row.folder}>
            {inFolder(row.folder)}
          </a>
        </th>
        <td class="muted" colSpan={3}>
          folder
        </td>
      </tr>
    );
  }
  const { key, version } = row.entry;
  return (
    <tr key={key}>
      <th scope="row">
        <a class="clip" href={dataLink(prefix, key)} title={key}>
          {inFolder(key)}
        </a>
      </th>
      <td>
        <code class="clip">{preview(row.entry)}</code>
      </td>
      <td>{version}</td>
      <td>{timeLeftOf(row.entry)}</td>
    </tr>
  );
}
