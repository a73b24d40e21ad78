import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { jsonValues, longRunsOf, spoilEachField } from '../../../../tooling/vitest/spoil.ts';
import { accessChangesProblem } from '../../src/access/checks.ts';
import { writes } from '../../src/etcd/checks.ts';
import { jobOptionNames } from '../../src/recipes/queue/job-options.ts';
import { jobFolders } from '../../src/recipes/queue/layout.ts';
import { latestVersion } from '../../src/versions.ts';
import { TwinMaps } from './twin-maps.ts';
import { commandsFor, queueKey, step, storedKeysFor } from './valid-requests.ts';

const { ids } = new TwinMaps();
const commands = commandsFor(ids);
const storedKeys = storedKeysFor(ids);
const write = (path, value, more = {}) => step({ type: 'set', key: `t/_coordination/${path}`, value, ...more });

async function survives(command): Promise<void> {
  const maps = new TwinMaps();
  if (maps.apply(command).rejected === undefined) await maps.goOn();
}

it('any mix of commands and hand-written keys leaves the map and its copy alike, at every version', () => {
  const choice = fc.nat(1_000);
  const pick = (list, at) => list[at % list.length];
  const oddValues = Object.values(jsonValues).map((make) => make());
  /** Each changes the maps in one way. Commands and keys refer to the job that was claimed last. */
  const actions = [
    (maps, at) => maps.apply(pick(Object.values(commandsFor(maps.ids)), at)),
    (maps, at) => maps.apply(pick(Object.values(commandsFor(maps.ids)).filter(isOfQueue), at)),
    (maps, at, other) => {
      const [path, value] = pick(Object.entries(storedKeysFor(maps.ids)), at);
      const part = typeof value === 'object' ? Object.entries(value).filter((_, i) => (other >> (i % 9)) & 1) : [];
      const written = pick([value, Object.fromEntries(part), pick(oddValues, at)], other);
      maps.apply(write(path, written, pick([{}, { ttlMs: 100 }, { lease: maps.ids.lease }, {}], at)));
    },
    (maps, at) => maps.apply(step({ type: 'deleteRange', prefix: queueKey(pick([...jobFolders, 'results'], at)) })),
    (maps, at) => maps.apply({ type: 'limit', quotaBytes: pick([12_000, 20_000, null], at) }),
    (maps) => maps.claim(),
    (maps, at) => maps.pass(pick([10, 600, 2_000, 4e6], at)),
    (maps) => maps.fork(),
    (maps) => maps.read(),
  ];
  const script = fc.array(fc.tuple(choice, choice, choice), { minLength: 40, maxLength: 40 });
  const property = fc.property(fc.integer({ min: 2, max: latestVersion }), script, async (version, steps) => {
    const maps = new TwinMaps(version);
    for (const [action, ...choices] of steps) await pick(actions, action)(maps, ...choices);
    await maps.goOn();
  });
  return fc.assert(property, { plugins: [fc.unbiased()], ...longRunsOf(30) });
}, 600_000);

const isOfQueue = ({ then }) => then?.[0].queue !== undefined;

describe('the valid inputs include', () => {
  const sourceOf = (path) => readFileSync(new URL(`../../src/${path}.ts`, import.meta.url), 'utf8');
  const namesIn = (text, pattern) => Array.from(text.matchAll(pattern), ([, name]) => name);
  const casesOf = (path, end) => namesIn(sourceOf(path).split(end)[0], /case '(\w+)':/g);
  const used = (field) => namesIn(JSON.stringify(commands), new RegExp(`"${field}":"(\\w+)"`, 'g'));

  it.each([
    ['type', casesOf('requests/command-checks')],
    ['action', casesOf('recipes/queue/checks', 'function queueQueryProblem')],
    ['op', [...Object.keys(writes), ...accessChangesProblem([{}]).split('one of ')[1].split(', ')]],
  ])('every %s of a command', (field, names) => {
    expect(names.length).toBeGreaterThan(15);
    expect(used(field)).toEqual(expect.arrayContaining(names));
  });

  it('every key and field of a job, and every option', () => {
    const meta = /interface Meta .*?\n}/s.exec(sourceOf('recipes/queue/records'))[0];
    const fields = namesIn(meta, /readonly (\w+)/g);
    expect(fields).toContain('schedule');
    expect(Object.keys(storedKeys[`queue/q/meta/${ids.id}`])).toEqual(expect.arrayContaining(fields));
    expect(Object.keys(storedKeys)).toEqual(expect.arrayContaining(jobFolders.map((to) => `queue/q/${to}/${ids.id}`)));
    const pushes = [commands.push, commands.pushAt].flatMap(({ then }) => Object.keys(then[0]));
    expect(pushes).toEqual(expect.arrayContaining([...jobOptionNames]));
  });
});

describe('with one wrong field, the map does not throw, and a restored copy continues like the original', {
  tags: ['variant'],
}, () => {
  it.each(Object.entries(commands))('in the command %s', async (_, command) => {
    expect(new TwinMaps().apply(command).rejected ?? '').not.toContain('not valid');
    await spoilEachField([command], (spoil) => survives(spoil([command])[0]), { draws: 1 });
  });

  it.each(Object.entries(storedKeys))('in the key %s', (path, value) =>
    spoilEachField([value], (spoil) => survives(write(path, spoil([value])[0])), { draws: 1 }),
  );
});
