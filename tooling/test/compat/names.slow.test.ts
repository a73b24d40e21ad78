import { describe, expect, test, vi } from 'vitest';
import { loaderOf } from '../../compat/checkout.mjs';
import { missingNames, publicNames } from '../../compat/names.mjs';
import { readPinned, releasesWith } from '../../compat/releases.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

vi.setConfig({ testTimeout: 300_000 });

const current = await publicNames(root, loaderOf(root, 'src'));

describe.each(releasesWith('names.json'))('a script written against release %s', (release) => {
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
