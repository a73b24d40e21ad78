import { fileURLToPath } from 'node:url';
import { RaftError } from '@raft/core';
import { withDerived } from './derived.js';
import type { ConfigProblem } from './problems.js';
import { validate } from './rules/validate.js';
import type { Config, ResolvedConfig } from './schema/config.js';
import { environmentLayer } from './sources/environment.js';
import type { Environment } from './sources/expand.js';
import { fileLayer, objectLayer } from './sources/file.js';
import { type EarlyProblem, expanded, type Layer } from './sources/layer.js';
import { merged } from './sources/merge.js';

/** A file, or a configuration in code. */
export type ConfigSource = string | URL | Config;

export interface LoadOptions {
  /** The variables that `${NAME}` and `RAFT_…` stand for. Default: `process.env`. */
  readonly env?: Environment;
  /** Refuse a file that is missing, as `advanced.require_config` does. Default false: the environment may say it all. */
  readonly requireConfig?: boolean;
}

export interface LoadedConfig {
  /** With every default filled in: durations are milliseconds, sizes bytes. */
  readonly config: ResolvedConfig;
  /** What is allowed, and had better be otherwise. */
  readonly warnings: readonly ConfigProblem[];
  /** The files that it was read from, or would have been. */
  readonly files: readonly string[];
  /** Those of `files` that there are not. */
  readonly missing: readonly string[];
}

interface Sources {
  readonly layers: readonly Layer[];
  readonly files: readonly string[];
  /** Those of `files` that there are not. */
  readonly missing: readonly string[];
}

/**
 * Reads a configuration, or several, each of which overrides those before it; the environment overrides them all. Rejects
 * with `RAFT_INVALID_CONFIG`, whose `details.problems` are all problems there are (`ConfigProblem`).
 */
export async function loadConfig(
  source: ConfigSource | readonly ConfigSource[],
  options?: LoadOptions,
): Promise<LoadedConfig> {
  const loaded = await readConfig(source, options);
  return { ...loaded, config: withDerived(loaded.config) };
}

/** The same without the defaults that follow from other keys: a node derives them again whenever one of those changes. */
export async function readConfig(
  source: ConfigSource | readonly ConfigSource[],
  { env = process.env, requireConfig = false }: LoadOptions = {},
): Promise<LoadedConfig> {
  const early: EarlyProblem[] = [];
  const { layers, files, missing } = await read(isList(source) ? source : [source], env, early);
  const { config, problems, warnings } = validate(merged([...layers, environmentLayer(env)]), early);
  const isRequired = requireConfig || config.advanced.require_config;
  const absent = missing.map((file) => missingFile(file, isRequired ? 'must' : 'should'));
  // A file that is missing is also the likely reason of whatever else is.
  if (problems.length > 0 || (isRequired && absent.length > 0)) throw invalidConfig([...absent, ...problems]);
  return { config, warnings: [...absent, ...warnings], files, missing };
}

async function read(sources: readonly ConfigSource[], env: Environment, early: EarlyProblem[]): Promise<Sources> {
  const report = (problem: EarlyProblem): void => void early.push(problem);
  const found = await Promise.all(
    sources.map(async (source) => {
      if (typeof source === 'object' && !(source instanceof URL)) return { file: null, layer: objectLayer(source) };
      const file = source instanceof URL ? fileURLToPath(source) : source;
      return { file, layer: await fileLayer(file, report) };
    }),
  );
  return {
    layers: found.flatMap(({ layer }) => (layer === null ? [] : [expanded(layer, env, report)])),
    files: found.flatMap(({ file }) => file ?? []),
    missing: found.flatMap(({ file, layer }) => (layer === null ? (file ?? []) : [])),
  };
}

const isList = (source: ConfigSource | readonly ConfigSource[]): source is readonly ConfigSource[] =>
  Array.isArray(source);

export function missingFile(file: string, verb: 'must' | 'should'): ConfigProblem {
  const message = `${file}: the file does not exist, but ${verb}; only the environment and the defaults apply`;
  return { path: '', source: file, line: null, value: null, rule: 'exist', nearest: null, message };
}

/** The error that tells all problems, file by file and line by line. */
export function invalidConfig(found: readonly ConfigProblem[]): RaftError {
  const problems = found.toSorted((a, b) => a.source.localeCompare(b.source) || (a.line ?? 0) - (b.line ?? 0));
  const count = problems.length === 1 ? 'a problem' : `${problems.length} problems`;
  const message = [`the configuration has ${count}`, ...problems.map((problem) => problem.message)].join('\n  ');
  return new RaftError('RAFT_INVALID_CONFIG', message, { details: { problems } });
}
