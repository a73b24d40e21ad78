import { describe, expect, it } from 'vitest';
import { spoilEachField } from '../../../../tooling/vitest/spoil.ts';
import { TwinMaps } from './twin-maps.ts';
import { commandsFor, step, storedKeysFor } from './valid-requests.ts';

const { ids } = new TwinMaps();
const [commands, storedKeys] = [commandsFor(ids), storedKeysFor(ids)];
const write = (path, value, more = {}) => step({ type: 'set', key: `t/_coordination/${path}`, value, ...more });

async function survives(command): Promise<void> {
  const maps = new TwinMaps();
  if (maps.apply(command).rejected === undefined) await maps.goOn();
}

describe('with one wrong field, the map does not throw, and a restored copy continues like the original', () => {
  it.each(Object.entries(commands))('in the command %s', async (_, command) => {
    expect(new TwinMaps().apply(command).rejected ?? '').not.toContain('not valid');
    await spoilEachField([command], (spoil) => survives(spoil([command])[0]), { draws: 1 });
  });

  it.each(Object.entries(storedKeys))('in the key %s', (path, value) =>
    spoilEachField([value], (spoil) => survives(write(path, spoil([value])[0])), { draws: 1 }),
  );
});
