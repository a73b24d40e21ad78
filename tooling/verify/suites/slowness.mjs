/**
 * Stages each cause of slowness on three processes, and checks what the runbook's first two commands blame.
 *
 *   npm run verify -- slowness [SITUATION...]
 */
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../../processes/cluster.mjs';
import { outputOf, runCaptured } from '../../processes/command.mjs';
import { rejectArguments } from '../../scripts/lib/arguments.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { situations } from '../slowness/situations.mjs';

const cli = join(root, 'packages/cli/dist/cli.js');
const logs = join(root, '.cache/slowness');
/** Health checks and round trips are repeated every 10 s, and a finding can need a second round. */
const defaultSettleMs = 22_000;

/** The lines of `raft health` and `raft check network` that blame something, and the exit code of the former. @param {string[]} raft */
async function findingsOf(raft) {
  const run = async (/** @type {string[]} */ ...words) => {
    const { code, output } = await runCaptured({ file: process.execPath, args: [...raft, ...words] });
    if (code !== 0 && code !== 2) return { code, lines: [`raft ${words.join(' ')} exited with ${code}: ${output}`] };
    return { code, lines: output.split('\n').filter((line) => /^(on |FAIL|all links)|Next: /.test(line)) };
  };
  const { code, lines } = await run('health');
  return { code, findings: [...lines, ...(await run('check', 'network')).lines] };
}

/** @param {import('../slowness/situations.mjs').Situation} situation @param {number} log */
async function drill(situation, log) {
  const { staged, isIdle = false, movesLeader = false, settleMs = defaultSettleMs } = situation;
  const { begin, blames, allows, exitCode } = situation;
  /** @type {import('../slowness/situations.mjs').Stage['cluster']} */
  const cluster = await Cluster.start(new URL('../slowness/member.mjs', import.meta.url), {
    settings: { staged },
    log,
  });
  try {
    const leader = await cluster.leader();
    const [follower, asked] = cluster.places.filter(({ id }) => id !== leader);
    if (follower === undefined || asked === undefined) throw new Error('the cluster needs two followers');
    const raft = [cli, '--endpoint', `127.0.0.1:${asked.adminPort}`];
    /** @type {import('../slowness/situations.mjs').Stage} */
    const stage = {
      cluster,
      leader,
      follower: follower.id,
      raft: (...words) => outputOf(process.execPath, [...raft, ...words]),
    };
    await stage.raft('wait', '--timeout', '1m');
    if (!isIdle) for (const id of cluster.ids) await cluster.member(id).call('write');
    await begin(stage);
    await sleep(settleMs);
    const { code, findings } = await findingsOf(raft);
    const judged = findings.filter((line) => !allows?.test(line));
    const cause = blames?.(stage);
    const isRight = cause ? judged.length > 0 && judged.every((line) => cause.test(line)) : judged.length === 0;
    const keptLeader = (await cluster.leader()) === leader;
    const passed = isRight && (keptLeader || movesLeader) && code === (exitCode ?? code);
    return { passed, leader, follower: follower.id, keptLeader, code, findings };
  } finally {
    await cluster.stop();
  }
}

/** @param {{ args: string[], log: (line: string) => void }} ctx */
export async function run({ args, log }) {
  const names = Object.keys(situations);
  const unknown = args.find((name) => !names.includes(name));
  if (unknown !== undefined) rejectArguments(`unknown situation "${unknown}"`, `situations: ${names.join(', ')}`);
  mkdirSync(logs, { recursive: true });
  const failed = [];
  for (const [name, situation] of Object.entries(situations)) {
    if (args.length > 0 && !args.includes(name)) continue;
    const file = openSync(join(logs, `${name}.log`), 'w');
    const { passed, findings, ...members } = await drill(situation, file).finally(() => closeSync(file));
    log(`${name}: ${passed ? 'passed' : 'FAILED'} ${JSON.stringify(members)}`);
    for (const line of findings) log(`  ${line}`);
    if (!passed) failed.push(name);
  }
  return { passed: failed.length === 0, failed };
}
