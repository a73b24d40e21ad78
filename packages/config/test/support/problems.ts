import { type ConfigProblem, type ConfigSource, type LoadOptions, loadConfig } from '@raft/config';
import { RaftError } from '@raft/core';
import { expect } from 'vitest';

/** The error that loading ends in. */
export async function rejectionOf(
  source: ConfigSource | ConfigSource[],
  options: LoadOptions = {},
): Promise<RaftError> {
  const error: unknown = await loadConfig(source, { env: {}, ...options }).then(
    () => expect.fail('the configuration was accepted'),
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(RaftError);
  expect(error).toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
  return error as RaftError;
}

export async function problemsOf(
  source: ConfigSource | ConfigSource[],
  options?: LoadOptions,
): Promise<readonly ConfigProblem[]> {
  return (await rejectionOf(source, options)).details.problems as readonly ConfigProblem[];
}
