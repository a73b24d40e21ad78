import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../api.js';
import { useConsole, whyNot } from '../context.js';
import { counted, unknown } from '../format.js';
import { Badge, Card, Failure, Pager, Table } from '../parts.js';
import { Editor } from './editor.js';
import { type Entry, type Page, preview, useQuery } from './map.js';
import { useWatch } from './use-watch.js';

const pageSize = 25;

export function Keys(): VNode {
  const blocked = whyNot(useConsole(), 'write');
  /** `afters`: where each page before this one ended. */
  const [{ prefix, afters }, setPlace] = useState({ prefix: '', afters: [] as readonly string[] });
  const [edited, setEdited] = useState<Entry | null>(null);
  const [edits, setEdits] = useState(0);
  const { changes, isLive } = useWatch(prefix);
  const revision = (changes[0]?.version ?? 0) + edits;
  const { value: page, error } = useQuery<Page>(
    { type: 'range', prefix, after: afters.at(-1), limit: pageSize },
    revision,
  );
  const { value: count } = useQuery<number>({ type: 'count', prefix }, revision);
  const close = (): void => {
    setEdited(null);
    setEdits(edits + 1);
  };
  return (
    <div class="split wide">
      <Card title="Keys" note={count === undefined ? '' : counted(count, 'key')}>
        <div class="buttons">
          <label class="grow">
            Prefix
            <input
              type="search"
              onInput={({ currentTarget }) => setPlace({ prefix: currentTarget.value, afters: [] })}
            />
          </label>
          <button
            type="button"
            disabled={blocked !== null}
            onClick={() => setEdited({ key: prefix, value: '', version: 0 })}
          >
            New key
          </button>
        </div>
        {blocked && <small>Editing: {blocked}.</small>}
        <Failure>{error !== undefined && `The keys could not be read: ${messageOf(error)}.`}</Failure>
        <Table
          label="Table of keys"
          head={['Key', 'Value', 'Version', 'Lease']}
          empty={page ? 'No key has this prefix.' : 'Loading…'}
        >
          {(page?.entries ?? []).map((entry) => (
            <tr key={entry.key}>
              <th scope="row">
                <button type="button" class="link clip" title={entry.key} onClick={() => setEdited(entry)}>
                  {entry.key}
                </button>
              </th>
              <td>
                <code class="clip">{preview(entry)}</code>
              </td>
              <td>{entry.version}</td>
              <td>{entry.lease ?? unknown}</td>
            </tr>
          ))}
        </Table>
        <Pager afters={afters} next={page?.next} onChange={(changed) => setPlace({ prefix, afters: changed })} />
        {edited && <Editor entry={edited} blocked={blocked} onClose={close} />}
      </Card>
      <Card title="Latest changes" note={isLive ? 'live, under the prefix' : 'interrupted'}>
        <Table label="Table of changes" head={['Version', 'Change', 'Key']} empty="None since this page was opened.">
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
  );
}
