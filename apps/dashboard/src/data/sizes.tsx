import type { MapSizes, SizePart } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { messageOf, query, timeouts } from '../api.js';
import { useSession } from '../context.js';
import { bytes, number } from '../format.js';
import { nameOf, queueLink } from '../jobs/requests.js';
import { Card, Failure, Table } from '../parts.js';
import { ifEmpty, usePoll } from '../use-poll.js';
import { dataLink } from './folders.js';

/** Measuring visits every key, so it is repeated rarely, and not for each letter that is typed. */
const pauseMs = 30_000;
const typingMs = 300;

/** What takes the most space under a prefix. It is measured again when `revision` changes. */
export function Sizes({ prefix: typed, revision }: { readonly prefix: string; readonly revision: number }): VNode {
  const [prefix, setPrefix] = useState(typed);
  useEffect(() => {
    const timer = setTimeout(() => setPrefix(typed), typingMs);
    return () => clearTimeout(timer);
  }, [typed]);
  const consistency = useSession().view.hasQuorum ? 'linearizable' : 'local';
  const measure = async (): Promise<MapSizes> =>
    (await query<MapSizes>({ type: 'sizes', prefix }, consistency, timeouts.long)).value;
  const polled = usePoll(measure, pauseMs, prefix, `${revision} ${consistency}`);
  const { value: sizes, error } = prefix === typed ? polled : {};
  const row = (key: string, name: VNode | string, part: MapSizes['rest']): VNode => (
    <tr key={key}>
      <th scope="row" class="wrap">
        {name}
      </th>
      <td>{bytes(part.bytes)}</td>
      <td>{Math.round((100 * part.bytes) / sizes!.bytes)} %</td>
      <td>{number(part.keys)}</td>
    </tr>
  );
  const rows = (sizes?.parts ?? []).map((part) => row(`${part.kind} ${part.name}`, linkOf(part, prefix), part));
  if (sizes !== undefined && sizes.rest.keys > 0) rows.push(row('rest', 'all others', sizes.rest));
  return (
    <Card title="Largest" note={sizes ? `${bytes(sizes.bytes)} in all` : ''}>
      <Failure>{error !== undefined && `The sizes could not be read: ${messageOf(error)}.`}</Failure>
      <Table
        label="Table of sizes"
        head={['Name', 'Size', 'Share', 'Keys']}
        empty={ifEmpty('Nothing is stored here.', { value: sizes, error })}
      >
        {rows}
      </Table>
    </Card>
  );
}

function linkOf({ kind, name, queue }: SizePart, prefix: string): VNode {
  if (queue !== undefined) return <a href={queueLink(queue)}>queue {nameOf(queue)}</a>;
  return <a href={kind === 'key' ? dataLink(prefix, name) : dataLink(name)}>{name}</a>;
}
