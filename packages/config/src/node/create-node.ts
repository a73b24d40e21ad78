import { silentLogger, toLogger } from '@raft/core';
import { type ConfigSource, type LoadOptions, readConfig } from '../load.js';
import type { Companion } from './companion.js';
import { ConfiguredNode } from './configured-node.js';
import { LogThreshold, levelLogger } from './level-logger.js';
import { type LineSink, lineLogger } from './line-logger.js';
import { type FromCode, nodeOptions } from './node-options.js';
import { Observation } from './observation.js';
import { checkPackages } from './packages.js';
import { scheduledBackups } from './scheduled-backups.js';

/** How a configuration is read, and what a node needs that no file can say. */
export interface CreateNodeOptions<C = unknown, R = unknown, Q = unknown, A = unknown>
  extends LoadOptions,
    FromCode<C, R, Q, A> {
  /** Where the node writes what it does, without a `logger`: `process.stderr`. Default: nowhere. */
  readonly logTo?: LineSink;
}

/**
 * A node as a file, the environment or an object describes it; start it with `start()`. Only the packages that the
 * configuration names are imported; a `storage`, `transport` or `discovery` in the options takes the place of the named one.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`, which says everything that is wrong, or what to install.
 */
export async function createNode<C = unknown, R = unknown, Q = unknown, A = unknown>(
  source: ConfigSource | readonly ConfigSource[],
  { env, requireConfig, logTo, ...fromCode }: CreateNodeOptions<C, R, Q, A>,
): Promise<ConfiguredNode<C, R, Q, A>> {
  const reading = { ...(env && { env }), ...(requireConfig !== undefined && { requireConfig }) };
  const load = () => readConfig(source, reading);
  const loaded = await load();
  const { config, warnings } = loaded;
  const threshold = new LogThreshold(config);
  const lines = logTo === undefined ? undefined : await lineLogger(config, logTo);
  const logger = levelLogger(toLogger(fromCode.logger ?? lines?.logger ?? silentLogger), threshold);
  for (const { path, message } of warnings) logger.warn({ key: path }, message);
  await checkPackages(config, fromCode);
  const observation = new Observation();
  const check: NonNullable<Companion['check']> = (next) => checkPackages(next, fromCode);
  const companions: Companion[] = [{ check, refresh: check }, threshold, observation];
  if (lines !== undefined) companions.push(lines.companion);
  companions.push(...scheduledBackups(config, logger));
  try {
    const options = await nodeOptions(config, { ...fromCode, logger }, companions);
    return new ConfiguredNode({ options, companions, observation, loaded, load });
  } catch (error) {
    for (const companion of companions) await companion.stop?.();
    throw error;
  }
}
