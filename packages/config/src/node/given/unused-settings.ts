import type { Logger } from '@raft/core';
import type { ResolvedConfig } from '../../schema/config.js';
import { valueIn } from '../changes.js';
import { type GivenParts, type UnusedKey, unusedKeys } from './unused-keys.js';

export interface Audience {
  readonly logger: Logger;
  /** Whether the logger leads anywhere. */
  readonly hasLog: boolean;
  /** Whether the log level lets warnings through. */
  logsWarnings(): boolean;
}

const guide = 'docs/guides/own-parts.md#settings';

/** Without a log, it becomes a warning of the process. An urgent one also does if the log level would hide it. */
export function warn(audience: Audience, key: string, message: string, isUrgent = false): void {
  if (audience.hasLog && (audience.logsWarnings() || !isUrgent)) audience.logger.warn({ key }, message);
  else process.emitWarning(message, 'RaftOptionWarning');
}

/** Reports the keys that do not reach a part that is given in code, each once for as long as it is set. */
export class UnusedSettings {
  readonly #given: GivenParts;
  readonly #presets: Readonly<Record<string, unknown>>;
  readonly #audience: Audience;
  #reported: readonly UnusedKey[] = [];

  constructor(given: GivenParts, presets: Readonly<Record<string, unknown>>, audience: Audience) {
    this.#given = given;
    this.#presets = presets;
    this.#audience = audience;
  }

  review(config: ResolvedConfig): void {
    const found = unusedKeys(config, this.#given).filter(({ key }) => this.#presets[key] !== valueIn(config, key));
    for (const one of found) {
      if (!this.#reported.some(({ key }) => key === one.key)) this.#tell(one);
    }
    this.#reported = found;
  }

  #tell({ key, part }: UnusedKey): void {
    const next = `Configure the ${part} where it is created, and remove the setting: see ${guide}`;
    warn(this.#audience, key, `${key} has no effect on the ${part} that is given in code. ${next}`);
  }
}
