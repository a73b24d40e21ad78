import { describe, test } from 'vitest';
import { releasesWith } from '../../compat/releases.mjs';
import { storageOf, storeKinds } from '../../compat/stores.mjs';
import { runPostgresTool, startService, whyNoService } from '../../services/index.mjs';
import { expectComplete, goldenStores, load } from './golden-stores.ts';

const noPostgres = await whyNoService('postgres');

describe.skipIf(noPostgres !== undefined).each(releasesWith('stores.tar.gz'))(
  'what release %s stored in PostgreSQL',
  (release) => {
    const { pathOf, expectedOf } = goldenStores(release);

    test.each(storeKinds.filter(({ engine }) => engine === 'postgres'))(
      'opens complete and takes writes: $name',
      async (kind) => {
        await using server = await startService('postgres');
        await runPostgresTool('psql', [server.url, '-Xv', 'ON_ERROR_STOP=1', '-f', pathOf(kind.name, 'dump.sql')]);
        await expectComplete(() => storageOf(load, kind, server.url), expectedOf(kind.name));
      },
      120_000,
    );
  },
);
