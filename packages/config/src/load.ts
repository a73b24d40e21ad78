import { fileURLToPath } from 'node:url';
import { RaftError } from '@raft/core';
import { withDerived, withMetricsPrefix } from './derived.js';
import { valueAt } from './path.js';
import { type ConfigProblem, maxProblems } from './problems.js';
import { describeFinding } from './rules/describe.js';
import { unreadableFiles } from './rules/files.js';
import { maskedSecrets } from './rules/masked.js';
import { unnamedCluster } from './rules/registry.js';
import { type ValidateOptions, validate } from './rules/validate.js';
import type { Config, ResolvedConfig } from './schema/config.js';
import { withPeerIds } from './sources/addresses.js';
import { withBindDefault } from './sources/bind-default.js';
import { environmentLayer, reportNearMisses } from './sources/environment.js';
import type { Environment } from './sources/expand.js';
import { fileSource, objectSource } from './sources/file.js';
import type { Finding, Report } from './sources/layer.js';
import { merged } from './sources/merge.js';
import { Normalizer } from './sources/normalize.js';
import { withSecretFiles } from './sources/secret-files.js';
import { readSections, type Sections, type SectionTypes } from './sources/sections.js';
import { printableFile } from './values/secret.js';

/** A file, or keys in code. Any of the sources, or the environment, may supply the `node_id`. */
export type ConfigSource = string | URL | Partial<Config>;

export interface LoadOptions extends ValidateOptions {
  /** The variables for `${NAME}` and `RAFT_…`. Default: `process.env`. */
  readonly env?: Environment;
  /** `false`: skip a missing file, unless `advanced.require_config` is set to true. Default: as that key says. */
  readonly requireConfig?: boolean;
  /** The application's own sections beside `consensus:`, to be read and checked with it. Default: none. */
  readonly sections?: SectionTypes;
  /** Check that certificate files can be read, and report those that cannot as notes or as errors. Default: no check. */
  readonly checkFiles?: 'note' | 'error';
}

export interface LoadedConfig {
  /** With every default filled in: durations are milliseconds, sizes bytes. */
  readonly config: ResolvedConfig;
  /** Settings that are valid, but inadvisable or probably not meant. */
  readonly warnings: readonly ConfigProblem[];
  /** The configuration files, including missing ones. */
  readonly files: readonly string[];
  /** Those of `files` that do not exist. */
  readonly missing: readonly string[];
  /** The files that secrets were read from. */
  readonly secretFiles?: readonly string[];
  /** The values of `LoadOptions.sections`. */
  readonly sections?: Sections;
}

/**
 * Reads one configuration or several. Later ones override earlier ones, and the environment overrides all. Rejects with
 * `RAFT_INVALID_CONFIG`, whose `details.problems` lists every `ConfigProblem`.
 */
export async function loadConfig(
  source: ConfigSource | readonly ConfigSource[],
  options?: LoadOptions,
): Promise<LoadedConfig> {
  const loaded = await readConfig(source, options, 'note');
  return { ...loaded, config: withDerived(loaded.config) };
}

/**
 * `loadConfig` for a node: without the derived defaults, which a node derives again after each change. `masked` is
 * the severity of a secret that is `***`.
 */
export async function readConfig(
  source: ConfigSource | readonly ConfigSource[],
  options: LoadOptions = {},
  masked: 'note' | 'error' = 'error',
): Promise<LoadedConfig> {
  const findings: Finding[] = [];
  const { given, ...read } = await readSources(isList(source) ? source : [source], options, (one) =>
    findings.push(one),
  );
  const { config, ...checked } = validate(given, findings.filter(isError), options);
  for (const found of maskedSecrets(config, given)) findings.push({ ...found, severity: masked });
  if (!options.hasOwnDiscovery && !options.opensStoreOnly) findings.push(...unnamedCluster(config, given));
  if (options.checkFiles !== undefined) {
    for (const found of await unreadableFiles(config, given)) findings.push({ ...found, severity: options.checkFiles });
  }
  const isKeySet = valueAt(given.values, ['advanced', 'require_config']) !== undefined;
  const isRequired =
    options.requireConfig || (isKeySet ? config.advanced.require_config : (options.requireConfig ?? true));
  const isByDefault = !isKeySet && options.requireConfig === undefined;
  const ifOptional = '. If it is optional, set advanced.require_config to false (CHANGELOG.md, 0.15.0, step 11)';
  const absent = isRequired ? read.missing.map((name) => missingFile(name, isByDefault ? ifOptional : '')) : [];
  const problems = [...findings.filter(isError).map(describeFinding), ...checked.problems];
  // A missing file is listed with other problems, because it is their likely cause.
  if (problems.length > 0 || absent.length > 0) throw invalidConfig([...absent, ...problems]);
  const doubts = findings.filter((finding) => !isError(finding)).slice(0, maxProblems);
  return { config, warnings: [...doubts.map(describeFinding), ...checked.warnings], ...read };
}

async function readSources(
  list: readonly ConfigSource[],
  { env = process.env, sections = {} }: LoadOptions,
  report: Report,
) {
  const names = Object.keys(sections);
  const found = await Promise.all(
    list.map(async (one) => {
      if (typeof one === 'object' && !(one instanceof URL)) {
        return { file: null, source: objectSource(one, names, report) };
      }
      const file = one instanceof URL ? fileURLToPath(one) : one;
      return { file, source: await fileSource(file, names, report) };
    }),
  );
  const sources = found.flatMap(({ source }) => source ?? []);
  const context = { environment: env, report, usedVariables: new Set<string>() };
  const layers = [...sources, { kind: 'variable', layer: environmentLayer(env) } as const].map(({ layer, kind }) =>
    new Normalizer(layer, context).normalized(kind),
  );
  const sectionValues = readSections(sources, sections, context);
  const named = withMetricsPrefix(withPeerIds(merged(layers), report));
  reportNearMisses(env, context.usedVariables, named, report);
  const given = await withSecretFiles(withBindDefault(named), report);
  return {
    given,
    files: found.flatMap(({ file }) => file ?? []),
    missing: found.flatMap(({ file, source }) => (source === null ? (file ?? []) : [])),
    secretFiles: given.files,
    sections: sectionValues,
  };
}

const isError = ({ severity = 'error' }: Finding): boolean => severity === 'error';

const isList = (source: ConfigSource | readonly ConfigSource[]): source is readonly ConfigSource[] =>
  Array.isArray(source);

export function missingFile(name: string, furtherAdvice = ''): ConfigProblem {
  const file = printableFile(name);
  const message = `${file}: the file does not exist, but must. Correct its name, or restore it${furtherAdvice}`;
  return { path: '', source: file, line: null, value: null, rule: 'exist', nearest: null, message };
}

/** One error for all problems, sorted by file and line. */
export function invalidConfig(found: readonly ConfigProblem[]): RaftError {
  const sorted = found.toSorted((a, b) => a.source.localeCompare(b.source) || (a.line ?? 0) - (b.line ?? 0));
  const problems = sorted.slice(0, maxProblems);
  const more = found.length > maxProblems ? 'more than ' : '';
  const count = problems.length === 1 ? 'a problem' : `${more}${problems.length} problems`;
  const message = [`the configuration has ${count}`, ...problems.map((problem) => problem.message)].join('\n  ');
  return new RaftError('RAFT_INVALID_CONFIG', message, { details: { problems } });
}
