import { runInherited } from '../../processes/command.mjs';
import { rejectArguments } from '../../scripts/lib/arguments.mjs';
import { localTool } from '../../scripts/lib/targets.mjs';

/**
 * Whether tests pass with variables that make them larger than in `npm test`. The servers that they need must be available.
 * @param {string} path selects the test files
 * @param {Record<string, string>} [variables]
 */
export async function passes(path, variables) {
  const command = localTool('vitest/vitest.mjs', ['run', path, '--testTimeout=600000']);
  return (await runInherited({ ...command, env: { RAFT_REQUIRE_SERVICES: '1', ...variables } })) === 0;
}

/**
 * Runs the parts of a check that `names` select, or all of them. A part passes if all of its results are true.
 * @param {Record<string, () => AsyncIterable<boolean>>} parts
 * @param {string[]} names
 */
export async function runParts(parts, names) {
  const unknown = names.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    rejectArguments(`unknown part "${unknown}"`, `usage: npm run verify -- NAME [${Object.keys(parts).join(' ')}]`);
  }
  const failed = new Set();
  for (const [name, part] of Object.entries(parts)) {
    if (names.length > 0 && !names.includes(name)) continue;
    for await (const hasPassed of part()) if (!hasPassed) failed.add(name);
  }
  return { passed: failed.size === 0, failed: [...failed] };
}
