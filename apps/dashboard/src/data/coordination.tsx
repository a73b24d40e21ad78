import type { VNode } from 'preact';
import { messageOf } from '../api.js';
import { duration, unknown } from '../format.js';
import { Card, Table } from '../parts.js';
import type { Polled } from '../use-poll.js';
import { type Entry, type Page, preview, useQuery } from './map.js';

const limit = 1_000;
const maxLeases = 50;

interface Recipes {
  /** The entries of each name, in the order of their keys. */
  readonly named: readonly (readonly [string, readonly Entry[]])[];
  readonly polled: Polled<Page>;
}

/** `@raft/coordination` keeps its keys under `_coordination/KIND/NAME/`, with `%` and `/` escaped in the name. */
function useRecipes(kind: string): Recipes {
  const polled = useQuery<Page>({ type: 'range', prefix: `_coordination/${kind}/`, limit });
  const named = new Map<string, Entry[]>();
  for (const entry of polled.value?.entries ?? []) {
    const name = (entry.key.split('/')[2] ?? '').replace(/%2[5F]/g, decodeURIComponent);
    named.set(name, [...(named.get(name) ?? []), entry]);
  }
  return { named: [...named], polled };
}

function noteOf(all: readonly Polled<Page>[]): string {
  const failed = all.find(({ error }) => error !== undefined);
  if (failed !== undefined) return `not current: ${messageOf(failed.error)}`;
  return all.some(({ value }) => value?.next) ? `from the first ${limit} keys` : '';
}

/** Anyone may write under the prefix, so no shape is assumed. */
const fieldsOf = (entry: Entry | undefined): Readonly<Record<string, unknown>> => Object(entry?.value);

function contender(entry: Entry): VNode {
  const { value = null } = fieldsOf(entry);
  return (
    <div key={entry.key}>
      {typeof value === 'string' ? value : preview({ value })} <span class="muted">lease {entry.lease ?? unknown}</span>
    </div>
  );
}

export function Locks(): VNode {
  const kinds = Object.entries({
    lock: useRecipes('lock'),
    semaphore: useRecipes('semaphore'),
    election: useRecipes('election'),
  });
  return (
    <Card title="Locks" note={noteOf(kinds.map(([, { polled }]) => polled))}>
      <Table
        label="Table of locks"
        head={['Name', 'Holders', 'Waiters, in order']}
        empty="No lock, semaphore or election is held."
      >
        {kinds.flatMap(([kind, { named }]) =>
          named.map(([name, line]) => {
            const permits = Number(fieldsOf(line[0]).permits) || 1;
            return (
              <tr key={`${kind}/${name}`}>
                <th scope="row" class="wrap">
                  {name}
                  <small>{kind}</small>
                </th>
                <td class="wrap">{line.slice(0, permits).map(contender)}</td>
                <td class="wrap">{line.length > permits ? line.slice(permits).map(contender) : 'none'}</td>
              </tr>
            );
          }),
        )}
      </Table>
    </Card>
  );
}

export function Leases(): VNode {
  const { value: leases = [], error } = useQuery<{ id: string; ttlMs: number; keys: number }[]>({ type: 'leases' });
  const more = leases.length > maxLeases ? `the first ${maxLeases}` : '';
  return (
    <Card title="Leases" note={error === undefined ? more : `not current: ${messageOf(error)}`}>
      <Table label="Table of leases" head={['Id', 'Granted for', 'Keys']} empty="There are no leases.">
        {leases.slice(0, maxLeases).map(({ id, ttlMs, keys }) => (
          <tr key={id}>
            <th scope="row">{id}</th>
            <td>{duration(ttlMs)}</td>
            <td>{keys}</td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}
