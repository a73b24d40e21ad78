import { deepStrictEqual } from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { versionIn } from '../../compat/checkout.mjs';
import { exportedFile, packages } from '../../scripts/lib/packages.mjs';

/** Where a range admits the released version, that version must export what is imported. @param {string} checkout */
export async function checkLowestVersions(checkout) {
  const missing = [];
  for (const { path, manifest } of packages.values()) {
    const ranges = { ...manifest.dependencies, ...manifest.peerDependencies };
    const scripts = readdirSync(join(path, 'dist'), { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.js'),
    );
    const code = scripts.map((name) => readFileSync(join(path, 'dist', name), 'utf8')).join('\n');
    const imports = code.matchAll(/^(?:im|ex)port \{([^}]*)\} from ['"](@raft\/([\w-]+)[^'"]*)/gm);
    for (const [, list = '', specifier = '', folder = ''] of imports) {
      const lowest = ranges[`@raft/${folder}`]?.split('>=')[1];
      const isReleased = existsSync(join(checkout, 'packages', folder));
      if (lowest === undefined || !isReleased) continue;
      if (lowest.localeCompare(versionIn(checkout, folder), 'en', { numeric: true }) > 0) continue;
      const file = pathToFileURL(join(checkout, 'packages', exportedFile(specifier) ?? ''));
      const exported = await import(file.href).catch(() => ({}));
      const names = list.match(/(?<=^\s*|,\s*)\w+/g) ?? [];
      missing.push(
        ...names.filter((name) => !(name in exported)).map((name) => `${manifest.name}: ${name} of ${specifier}`),
      );
    }
  }
  deepStrictEqual(missing, [], `these imports need the range workspace:^ or workspace:~\n${missing.join('\n')}`);
}
