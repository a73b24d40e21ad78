import { qualifiedName, type RecipeKind } from '@raft/kv/internal';
import type { VNode } from 'preact';
import { messageOf } from '../api.js';
import { type Change, useChanges } from '../changes.js';
import { duration } from '../format.js';
import { Card, Table } from '../parts.js';
import { ifEmpty, type Polled } from '../use-poll.js';
import { type Entry, type Page, preview } from './map.js';
import { byRecipe, useRecipeKeys } from './recipes.js';
import { ifUnchanged, unchangedSince } from './unchanged.js';

const limit = 1_000;

interface Recipes {
  /** The entries of each name, in the order of their keys. */
  readonly named: readonly (readonly [string, readonly Entry[]])[];
  readonly polled: Polled<Page>;
}

function useRecipes(kind: RecipeKind): Recipes {
  const polled = useRecipeKeys(kind, { limit });
  const named = byRecipe(kind, polled.value?.entries).map(
    ([prefix, entries]) => [qualifiedName(prefix), entries] as const,
  );
  return { named, polled };
}

function noteOf(all: readonly Polled<Page>[]): string {
  const failed = all.find(({ error }) => error !== undefined);
  if (failed !== undefined) return `not current: ${messageOf(failed.error)}`;
  return all.some(({ value }) => value?.next) ? `from the first ${limit} keys` : '';
}

/** Anyone may write under the prefix, so no shape is assumed. */
const fieldsOf = (entry: Entry | undefined): Readonly<Record<string, unknown>> => Object(entry?.value);

/** The map knows when a contender asked, but not when its turn came. So for a holder, the age is an upper bound. */
function contender(entry: Entry & { readonly requestedAt?: number }, action?: VNode): VNode {
  const age = entry.requestedAt && duration(Math.max(1_000, Date.now() - entry.requestedAt));
  return (
    <div key={entry.key}>
      {holderOf(entry)}{' '}
      {age && <span class="muted age">{action ? `held for up to ${age}` : `waiting for ${age}`}</span>} {action}
    </div>
  );
}

const holderOf = (entry: Entry): string => {
  const { value = null } = fieldsOf(entry);
  return typeof value === 'string' ? value : preview({ value });
};

/** It deletes the holder's own key, so a holder that has taken over since the page was read keeps its lock. */
function release(name: string, entry: Entry): Change {
  const { key, version } = entry;
  return {
    label: 'Release',
    subject: `${name} of ${holderOf(entry)}`,
    writes: { key },
    warning:
      'The next waiter gets it at once. The holder is told if it is connected, but its work may still be running. Use this for a holder that hangs.',
    async run() {
      const txn = { if: unchangedSince(version, key), then: [{ type: 'delete', key }] };
      await ifUnchanged(txn, `That holder no longer had ${name}. Nothing was changed.`);
      return `${name} was released.`;
    },
  };
}

/** The contenders in the order of arrival, and how many of them hold. */
function lineOf(kind: string, entries: readonly Entry[]): readonly [line: readonly Entry[], holders: number] {
  if (kind !== 'read-write-lock') return [entries, Number(fieldsOf(entries[0]).permits) || 1];
  const sequenceOf = ({ key }: Entry): number => Number(key.slice(key.lastIndexOf('/') + 1));
  const line = entries.toSorted((a, b) => sequenceOf(a) - sequenceOf(b));
  const writer = line.findIndex(({ key }) => key.split('/').at(-2) === 'write');
  return [line, writer < 0 ? line.length : Math.max(1, writer)];
}

export function Locks(): VNode {
  const changes = useChanges();
  const kinds = Object.entries({
    lock: useRecipes('lock'),
    'read-write-lock': useRecipes('read-write-lock'),
    semaphore: useRecipes('semaphore'),
    election: useRecipes('election'),
  });
  return (
    <Card title="Locks" note={noteOf(kinds.map(([, { polled }]) => polled))}>
      {changes.notes}
      <Table
        label="Table of locks"
        wraps
        head={['Name', 'Holders', 'Waiters, in order']}
        empty={ifEmpty('No lock, semaphore or election is held.', ...kinds.map(([, { polled }]) => polled))}
      >
        {kinds.flatMap(([kind, { named, polled }]) =>
          named.map(([name, entries]) => {
            const [line, permits] = lineOf(kind, entries);
            const waiters = line.slice(permits).map((entry) => contender(entry));
            const isCutOff = polled.value?.next === entries.at(-1)?.key;
            return (
              <tr key={`${kind}/${name}`}>
                <th scope="row" class="wrap">
                  {name}
                  <small>{kind}</small>
                </th>
                <td class="wrap row-actions">
                  {line.slice(0, permits).map((entry) => contender(entry, changes.button(release(name, entry))))}
                </td>
                <td class="wrap">
                  {waiters}
                  {isCutOff ? 'others may follow' : waiters.length === 0 && 'none'}
                </td>
              </tr>
            );
          }),
        )}
      </Table>
    </Card>
  );
}
