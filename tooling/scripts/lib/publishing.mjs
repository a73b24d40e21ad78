import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCaptured, runStep } from '../../processes/command.mjs';
import { copyPackage, exportedFile, packages, publishedRange } from './packages.mjs';

/** @typedef {import('./packages.mjs').Package} Package */

/** Each package after those that it needs, so that all that an interrupted release has published can be installed. */
export function inPublishingOrder() {
  /** @type {(source: Package) => Package[]} */
  const withNeeded = (source) => {
    const names = Object.keys({ ...source.manifest.dependencies, ...source.manifest.peerDependencies });
    return [...names.flatMap((name) => packages.get(name) ?? []).flatMap(withNeeded), source];
  };
  return [...new Set([...packages.values()].flatMap(withNeeded))];
}

/** Where npm sends the packages of a scope. @param {string} scope */
export async function registryOf(scope) {
  const setting = async (/** @type {string} */ key) =>
    (await runCaptured({ file: 'npm', args: ['config', 'get', key, '--loglevel=silent'] })).output.trim();
  const own = await setting(`${scope}:registry`);
  return own === 'undefined' ? setting('registry') : own;
}

/** @param {string} name @param {string} version */
export async function isPublished(name, version) {
  const args = ['view', name, 'versions', '--json', '--prefer-online', '--loglevel=silent'];
  const { code, output } = await runCaptured({ file: 'npm', args });
  if (code === 0) return output.includes(`"${version}"`);
  if (output.includes('"E404"')) return false;
  throw new Error(`${output}Nothing was released: npm cannot look up ${name}. Check its registry and your login.`);
}

/** @param {Package} source @param {string} scope */
export async function publish(source, scope) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-release-'));
  try {
    stage(source, folder, scope);
    // With the terminal, where npm may ask for a one-time password.
    if ((await runStep({ file: 'npm', args: ['publish', folder, '--loglevel=warn'] })) !== 0) {
      throw new Error(`npm did not publish ${scope}/${source.folder}. Fix the cause and repeat the command to resume.`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Writes a package as the registry gets it.
 * @param {Package} source
 * @param {string} folder
 * @param {string} scope
 */
export function stage(source, folder, scope) {
  const { bin, dependencies, peerDependencies, peerDependenciesMeta, publishConfig } = source.manifest;
  copyPackage(source, folder, {
    bin,
    dependencies: withVersions(dependencies),
    peerDependencies: withVersions(peerDependencies),
    peerDependenciesMeta,
    publishConfig: { access: publishConfig.access },
  });
  if (scope === '@raft') return;
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = join(folder, name);
    if (/\.(?:js|ts|json|md)$/.test(name)) writeFileSync(file, inScope(scope, name, readFileSync(file, 'utf8')));
  }
}

/**
 * A file's text for another scope. In code only the names of modules change: other text, such as the name of PostgreSQL's
 * lock, must be the same in every build.
 * @param {string} scope
 * @param {string} file
 * @param {string} text
 */
export function inScope(scope, file, text) {
  if (file.endsWith('.md')) return text.replaceAll('@raft/', `${scope}/`);
  return text.replace(/(?<=['"])@raft(\/[\w./-]+)(?=['"])/g, (name, rest) =>
    exportedFile(name) === undefined ? name : scope + rest,
  );
}

/** @param {Record<string, string>} [ranges] */
function withVersions(ranges = {}) {
  return Object.fromEntries(Object.entries(ranges).map(([name, range]) => [name, publishedRange(name, range)]));
}
