/** The simulator on the command line. */
import { writeSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { pathToFileURL } from 'node:url';
import { type Arguments, listOf, readArguments, usage } from './cli-arguments.js';
import { loadApplication, loadEngine, loadWire } from './load-engine.js';
import type { PlanOverrides } from './plan.js';
import { runPool } from './pool.js';
import { describeFailure } from './report/failure.js';
import { type SeedReport, summarise } from './report/summary.js';
import { runSeed, type SeedOptions, type SeedResult } from './run-seed.js';
import { shrink } from './shrink.js';

const values = argumentsOrExit();

/** Synchronous, so that nothing is lost when the process ends. */
function say(text: string): void {
  const bytes = Buffer.from(`${text}\n`);
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(1, bytes, at);
    } catch (error) {
      // A pipe that is full.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
  }
}

function argumentsOrExit(): Arguments {
  try {
    const read = readArguments(process.argv.slice(2));
    if (!read.help) return read;
    say(usage);
    return process.exit(0);
  } catch (error) {
    writeSync(2, `${(error as Error).message}\n${usage}\n`);
    return process.exit(2);
  }
}

function numberOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text);
}

const applicationUrl = values.application === undefined ? undefined : pathToFileURL(values.application).href;
const { application, without } = await loadApplication(applicationUrl);

const plan: PlanOverrides = {
  only: listOf(values.only),
  with: listOf(values.with),
  without: without === undefined ? listOf(values.without) : [...without, ...(listOf(values.without) ?? [])],
  safetyMs: numberOf(values.safety),
  nodes: numberOf(values.nodes),
  beyondBudget: values['beyond-budget'],
};

async function optionsOf(): Promise<SeedOptions> {
  return { engine: await loadEngine(), wire: await loadWire(), plan, application };
}

async function explain(result: SeedResult, options: SeedOptions): Promise<void> {
  // The replay command needs every option that changes a run.
  const flags = [
    values.application === undefined ? '' : `--application ${values.application} `,
    values.nodes === undefined ? '' : `--nodes ${values.nodes} `,
    values['beyond-budget'] ? '--beyond-budget ' : '',
  ].join('');
  say(describeFailure(await shrink(result, options)).replace('sim -- ', `sim -- ${flags}`));
}

/** One seed: with its trace, or shrunk if it fails. */
async function one(seed: number): Promise<boolean> {
  const options = await optionsOf();
  const result = await runSeed(seed, { ...options, trace: values.trace });
  if (values.trace) for (const line of result.trace) say(line);
  const { violation, rejected, steps, calls, traceHash } = result;
  if (violation === null) {
    say(`seed ${seed}: ${rejected ?? 'ok'}, ${steps} steps, ${calls} calls, trace ${traceHash}`);
    return true;
  }
  if (values.trace) say(`seed ${seed} breaks "${violation.invariant}": ${violation.message}\ntrace ${traceHash}`);
  else await explain(result, options);
  return false;
}

async function many(): Promise<boolean> {
  const from = Number(values.from);
  const until = values.minutes === undefined ? Number.POSITIVE_INFINITY : Date.now() + Number(values.minutes) * 60_000;
  const count = Number(values.seeds ?? (values.minutes === undefined ? 100 : 1e9));
  const reports: SeedReport[] = [];
  // With --json, report findings on stderr at once, since a run may take hours.
  const tell = values.json ? (text: string) => process.stderr.write(`${text}\n`) : say;
  let given = 0;
  await runPool({
    workers: numberOf(values.workers) ?? availableParallelism(),
    // A new process needs dozens of seeds to warm up the JIT.
    seedsPerProcess: 1_000,
    // A busy seed of a large cluster, or of an application such as the map, takes minutes on a slow machine.
    longestRunMs: 600_000,
    next: () => {
      if (given >= count || Date.now() > until) return undefined;
      return { seed: from + given++, plan, countAssertions: true, application: applicationUrl };
    },
    onReport: (report) => {
      reports.push(report);
      const { seed, violation, rejected, steps, traceHash } = report;
      if (violation !== null) tell(`seed ${seed}: ${violation.invariant}: ${violation.message}`);
      else if (rejected !== null) tell(`seed ${seed}: does not count, ${rejected}`);
      else if (reports.length % 100 === 0) {
        tell(`${reports.length} seeds; seed ${seed}: ${steps} steps, trace ${traceHash}`);
      }
    },
  });
  const summary = summarise(reports);
  const first = reports.filter(({ violation }) => violation !== null).sort((a, b) => a.seed - b.seed)[0];
  if (first !== undefined && !values.json) {
    const options = await optionsOf();
    await explain(await runSeed(first.seed, options), options);
  }
  say(JSON.stringify(summary, null, values.json ? 0 : 2));
  return first === undefined;
}

process.exitCode = (await (values.seed === undefined ? many() : one(Number(values.seed)))) ? 0 : 1;
