/** The subcommands of `raft queue` for the settings of a queue and of its workers. */
import { Option } from 'commander';
import { numberFromZero, wholeMilliseconds, wholeNumber } from '../arguments.js';
import { span } from '../output/times.js';
import { type AddSubcommand, type QueueUse, wrong } from './queue-use.js';

const finishedStates = ['completed', 'dead'] as const;
const defaultRules = { completed: 'the last 10,000, each for keepResultsMs', dead: 'all' };

interface RetentionFlags {
  readonly state?: (typeof finishedStates)[number];
  readonly maxAge?: number;
  readonly maxCount?: number;
  readonly default?: boolean;
}

async function retain(use: QueueUse, { state, ...flags }: RetentionFlags): Promise<undefined> {
  const { name, queue, call, invocation } = use;
  if ((state === undefined) === Object.keys(flags).length > 0) {
    throw wrong('to change the retention, give --state together with --max-age, --max-count or --default');
  }
  if (state !== undefined) {
    const what = `replace the retention of queue '${name}', and delete the ${state} jobs that exceed it`;
    if ((await use.isDryWrite(what)) || !(await invocation.confirms(what))) return;
    const { maxAge, maxCount } = flags;
    const rule = { ...(maxAge && { maxAgeMs: maxAge }), ...(maxCount !== undefined && { maxCount }) };
    await queue.setRetention({ [state]: flags.default ? null : rule }, call);
  }
  const { retention } = await queue.status(call);
  const lines = finishedStates.map((one) => {
    if (retention[one] === null) return `${one}: ${defaultRules[one]} (default)`;
    const { maxAgeMs, maxCount } = retention[one];
    const age = maxAgeMs === undefined ? '' : `, for ${span(maxAgeMs)}`;
    return `${one}: ${maxCount === undefined ? 'all' : `the last ${maxCount}`}${age}`;
  });
  invocation.print.one('retention', retention, lines);
}

async function listWorkers({ queue, call, invocation }: QueueUse): Promise<undefined> {
  invocation.print.rows('workers', await queue.workers(call), {
    columns: {
      id: ({ id }) => id,
      process: ({ process }) => process,
      state: ({ paused }) => (paused ? 'paused' : 'running'),
      concurrency: ({ concurrency }) => concurrency,
    },
  });
}

async function configureWorker(
  use: QueueUse,
  id: string,
  { pause, resume, concurrency }: { pause?: true; resume?: true; concurrency?: number },
): Promise<undefined> {
  const { name, queue, call, invocation } = use;
  const settings = { ...((pause ?? resume) && { paused: pause === true }), ...(concurrency && { concurrency }) };
  if (Object.keys(settings).length === 0) throw wrong('give --pause, --resume or --concurrency');
  const missing = wrong(`queue '${name}' has no worker ${id}. raft queue workers shows the ids`);
  if (!(await queue.workers(call)).some((worker) => worker.id === id)) throw missing;
  if (await use.isDryWrite(`change worker ${id} of queue '${name}'`)) return;
  if (!(await queue.configureWorker(id, settings, call))) throw missing;
  invocation.print.one('worker-configured', { name, id, ...settings }, 'requested; its running jobs go on');
}

export function addSettingsCommands(add: AddSubcommand): void {
  add('retention', 'show or replace the rules for keeping finished jobs', retain)
    .addOption(new Option('--state <state>', 'the jobs whose rule is replaced').choices(finishedStates))
    .option('--max-age <duration>', 'keep them for this time', wholeMilliseconds)
    .option('--max-count <count>', 'keep this many', numberFromZero)
    .addOption(new Option('--default', 'return to the default rule').conflicts(['maxAge', 'maxCount']));
  add('workers', 'list the workers of a queue', listWorkers);
  add('worker', 'pause or resume one worker, or change its concurrency', configureWorker)
    .argument('<id>')
    .addOption(new Option('--pause', 'start no more jobs').conflicts('resume'))
    .option('--resume', 'start jobs again')
    .option('--concurrency <count>', 'the most jobs at once', wholeNumber);
}
