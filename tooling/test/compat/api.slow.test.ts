import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { breakingChanges } from '../../compat/api/breaking-changes.mjs';
import { type Declarations, readDeclarations } from '../../compat/api/declarations.mjs';
import { releasesWithFrozenInternals } from '../../compat/api/internals.mjs';
import { loaderOf } from '../../compat/checkout.mjs';
import { missingNames, publicNames } from '../../compat/names.mjs';
import { pinnedReleases, readPinned, releasesWith, unpackPinned } from '../../compat/releases.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

vi.setConfig({ testTimeout: 300_000 });

async function declarationsOf(release: string): Promise<Declarations> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-api-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  await unpackPinned(release, 'declarations.tar.gz', folder);
  return readDeclarations(folder);
}

const current = await publicNames(root, loaderOf(root, 'src'));

/** Changes that a release's programs must bear, because those of all earlier releases need them. */
const corrections: Record<string, string[]> = {
  // An object of a program's own with this type does not compile if the member is required. `adminServer()` still has it.
  '0.12.0': ['@raft/admin-http AdminServer.[asyncDispose]: is now optional'],
};

describe.each(pinnedReleases())('a program written against release %s', (release) => {
  // Reads the build, which `npm run test:all` brings up to date.
  test('finds every export, member and signature', async () => {
    const withInternals = releasesWithFrozenInternals.includes(release);
    const changes = breakingChanges(await declarationsOf(release), readDeclarations(root), { withInternals });
    expect(changes).toEqual(corrections[release] ?? []);
  });
});

describe.each(releasesWith('names.json'))('a script written against release %s or an earlier one', (release) => {
  const released = readPinned(release, 'names.json') as Record<string, string[]>;

  test('finds every command, flag, route, configuration key, error code, event and metric', () => {
    expect(missingNames(released, current)).toEqual([]);
  });

  test.each(Object.keys(current))('would miss a name that is removed from %s', (kind) => {
    const [name] = released[kind]!;
    const without = { ...current, [kind]: current[kind]!.filter((one) => one !== name) };
    expect(missingNames(released, without)).toContain(`${kind}: ${name}`);
  });
});

test('changes to the real declarations are noticed, in every package and subpath that they reach', async () => {
  const released = await declarationsOf('0.0.0');
  const changed = new Map(released);
  const edit = (path: string, from: string, to: string): void => {
    expect(changed.get(path)).toContain(from);
    changed.set(path, changed.get(path)!.replace(from, to));
  };
  edit('core/dist/node/raft-node.d.ts', 'removeNode(id: string', 'removeNode(id: number');
  edit('core/dist/node/reporting-node.d.ts', 'why()', 'explain()');
  edit('core/dist/node/api.d.ts', 'readonly minIndex?: number;', '');
  edit('core/dist/contracts/storage.d.ts', 'interface Storage {', 'interface Storage { flush(): void;');
  edit('core/dist/events.d.ts', "'node.left'", "'node.gone'");
  edit('storage-postgres/dist/options.d.ts', 'timeoutMs?:', 'timeoutMs:');
  edit('wire/dist/transport/index.d.ts', 'hostAndPort', '');
  edit('testing/package.json', '"./linearizability"', '"./other"');
  const problems = breakingChanges(released, changed, { withInternals: true }).join('\n');
  for (const expected of [
    'removeNode(id): was string, is number',
    'why: was removed',
    'minIndex: was removed',
    'flush: is new and required',
    'node.left: was removed',
    'timeoutMs: is now required',
    '@raft/wire/transport hostAndPort: was removed',
    '@raft/testing/linearizability: was removed',
  ]) {
    expect(problems).toContain(expected);
  }
});
