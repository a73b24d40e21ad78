/** Packages of the last release together with today's, as the ranges allow. */
import { deepStrictEqual } from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { versionIn } from '../../compat/checkout.mjs';
import { outputOf } from '../../processes/command.mjs';
import { exportedFile, packages } from '../../scripts/lib/packages.mjs';
import { tarballName } from '../../scripts/lib/tarballs.mjs';
import { runReadme } from '../install/readmes.mjs';
import { thisNode } from '../install/site.mjs';

/**
 * Runs the quick start of each released store, transport and discovery package with today's core.
 * @param {import('../install/site.mjs').OpenSite} site
 * @param {string} checkout of the release
 * @param {(line: string) => void} log
 */
export async function runReleasedBackends(site, checkout, log) {
  const [released, vendor] = [join(site.folder, 'released'), join(site.folder, 'mixed')];
  await outputOf(process.execPath, ['tooling/scripts/pack.mjs', released], { cwd: checkout });
  cpSync(site.vendor, vendor, { recursive: true });
  const backends = [...packages.values()].filter(({ folder }) => /^(storage|transport|discovery)-/.test(folder));
  for (const source of backends) {
    const name = `raft-${source.folder}-${versionIn(checkout, source.folder)}.tgz`;
    cpSync(join(released, name), join(vendor, tarballName(source)));
  }
  for (const source of backends) {
    // pnpm only warns about the narrow range for the core that version 0.2.0 has.
    await runReadme({ site: { ...site, vendor }, node: thisNode, manager: 'pnpm' }, source);
    log(`the released ${source.manifest.name} runs with today's core`);
  }
}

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
      if (lowest === undefined || lowest.localeCompare(versionIn(checkout, folder), 'en', { numeric: true }) > 0)
        continue;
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
