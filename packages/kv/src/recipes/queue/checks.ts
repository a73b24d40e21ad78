import {
  type Fields,
  integerProblem,
  isObject,
  keyProblem,
  leaseProblem,
  maxTtlMs,
  optionalIntegerProblem,
  optionalTextProblem,
  type Problem,
  ttlProblem,
  unknownFieldProblem,
  unknownKindProblem,
  valueProblem,
  wireValueProblem,
} from '../../checks/fields.js';
import { latestVersion, since } from '../../versions.js';
import { listedKinds } from '../directories.js';
import { namespaceProblem } from '../layout.js';
import {
  jobOptionsProblem,
  maxDelayMs,
  nameProblem,
  optionNamesAt,
  ownIdProblem,
  scheduledOptionNamesAt,
} from './job-options.js';
import { scheduleRuleProblem } from './schedule-rule.js';
import type { KvQueueAction, KvQueueQuery } from './types.js';
import { isJobId, pushVersionOf, queueVersionOf } from './version.js';

export const maxErrorLength = 2_000;
/** The most jobs of one claim, page or bulk step. */
export const maxJobsPerStep = 1_000;
const maxProgressLength = 16 * 1024;
const states: readonly unknown[] = ['waiting', 'delayed', 'active', 'dead'];

/** By version. A rejection's message lists them and is a replicated result, so a released version's list never changes. */
const fieldsOfPush = Array.from({ length: latestVersion + 1 }, (_, version) => [
  ...['type', 'queue', 'namespace', 'value', 'encoding'],
  ...optionNamesAt(version),
  ...(version >= since.independentPushes ? ['isIndependent'] : []),
]);

export function pushProblem(step: Fields): Problem {
  return (
    unknownFieldProblem('push', step, fieldsOfPush[pushVersionOf(step)]!) ??
    queueProblem(step) ??
    wireValueProblem(step) ??
    jobOptionsProblem(step)
  );
}

export function scheduleProblem({ rule, job }: Fields, version: number): Problem {
  if (!isObject(job)) return 'job must be an object';
  return (
    scheduleRuleProblem(rule) ??
    unknownFieldProblem('job', job, scheduledOptionNamesAt(version)) ??
    jobOptionsProblem(job)
  );
}

export function retentionProblem(retention: Fields): Problem {
  const problemOf = (state: string): Problem => {
    const rule = retention[state] ?? {};
    if (!isObject(rule)) return `${state} must be { maxAgeMs, maxCount }, or null for the default`;
    return (
      unknownFieldProblem(state, rule, ['maxAgeMs', 'maxCount']) ??
      optionalIntegerProblem(`${state}.maxAgeMs`, rule.maxAgeMs, 0, maxDelayMs) ??
      optionalIntegerProblem(`${state}.maxCount`, rule.maxCount, 0)
    );
  };
  return problemOf('completed') ?? problemOf('dead');
}

export function progressProblem(value: unknown): Problem {
  const tooLong = `progress must have at most ${maxProgressLength} characters of JSON`;
  return valueProblem(value) ?? (JSON.stringify(value).length > maxProgressLength ? tooLong : undefined);
}

export function queueStepProblem(step: Fields): Problem {
  const only = (...known: readonly string[]): Problem =>
    unknownFieldProblem('this step', step, ['type', 'queue', 'namespace', 'action', ...known]) ?? queueProblem(step);
  const version = queueVersionOf(step);
  const newer = (...names: string[]): string[] => (version >= since.jobControls ? names : []);
  const ofStop = version >= since.crashReports ? ['isCrash'] : version === since.suspects ? ['isEarly'] : [];
  const ofContention = version >= since.contendedJobs ? ['isContended'] : [];
  const action = step.action as KvQueueAction['action'];
  switch (action) {
    case 'claim':
      return (
        only('count', 'ttlMs', 'worker', 'waiter', ...newer('idleMs', 'lease', 'stalled')) ??
        choiceProblem('stalled', step.stalled, version >= since.suspects ? ['pass', 'one'] : ['stop', 'alone']) ??
        waitProblem({ ...step, waiter: step.waiter ?? 'new' }, 1) ??
        ttlProblem(step.ttlMs) ??
        nameProblem('worker', step.worker)
      );
    case 'wait':
      return only('count', 'waiter', ...newer('idleMs', 'lease')) ?? waitProblem(step, 0);
    case 'ack':
      return only('id', 'token', 'keepMs', 'value', 'encoding', 'dropped') ?? deliveryProblem(step) ?? ackProblem(step);
    case 'fail':
    case 'nack':
    case 'release':
      return (
        only('id', 'token', 'delayMs', 'error', ...newer('isFinal'), ...ofStop, ...ofContention) ??
        choiceProblem('isFinal', step.isFinal, [true, false]) ??
        deliveryProblem(step) ??
        optionalIntegerProblem('delayMs', step.delayMs, 0, 10 * maxDelayMs) ??
        noteProblem('error', step.error)
      );
    case 'extend':
      return only('id', 'token', 'ttlMs') ?? deliveryProblem(step) ?? ttlProblem(step.ttlMs);
    case 'retry':
    case 'remove':
    case 'cancel':
    case 'unschedule':
      return only('id') ?? ownIdProblem(step.id);
    case 'excuse':
      return only('id', 'token', ...ofStop) ?? deliveryProblem(step);
    case 'progress':
      return only('id', 'token', 'value') ?? deliveryProblem(step) ?? progressProblem(step.value);
    case 'schedule':
      return (
        only('id', 'rule', 'job', 'value', 'encoding') ??
        ownIdProblem(step.id) ??
        scheduleProblem(step, version) ??
        wireValueProblem(step)
      );
    case 'retain':
      return only('completed', 'dead') ?? retentionProblem(step);
    case 'retryAll':
      return only(...newer('after')) ?? optionalTextProblem('after', step.after);
    case 'removeAll':
      return only('state') ?? stateProblem(step.state);
    case 'configure':
      return only('paused', 'concurrency', 'rate') ?? queueSettingsProblem(step);
    default:
      return unknownKindProblem(action, 'the type queue is reserved for the queues of @raft/coordination');
  }
}

export function deliveryConditionProblem(condition: Fields): Problem {
  return (
    unknownFieldProblem('this condition', condition, ['queue', 'namespace', 'id', 'token']) ??
    queueProblem(condition) ??
    deliveryProblem(condition)
  );
}

/** @internal */
export function queueSettingsProblem({ paused = false, concurrency, rate = null }: Fields): Problem {
  if (typeof paused !== 'boolean') return 'paused must be true or false';
  const problem = optionalIntegerProblem('concurrency', concurrency ?? undefined, 1);
  if (problem !== undefined || rate === null) return problem;
  if (!isObject(rate)) return 'rate must be { limit, windowMs }, or null for no limit';
  return (
    unknownFieldProblem('rate', rate, ['limit', 'windowMs']) ??
    integerProblem('rate.limit', rate.limit, 1) ??
    integerProblem('rate.windowMs', rate.windowMs, 1, maxDelayMs)
  );
}

export function queueQueryProblem(query: Fields): Problem {
  const { namespace = '', now, id, state, limit, after } = query;
  const date = Number.isFinite(now) ? undefined : 'now must be a number';
  const read = query.read as KvQueueQuery['read'];
  switch (read) {
    case 'version':
    case 'time':
    case 'sequence':
    case 'prefixes':
    case 'writable':
      return undefined;
    case 'expiries': {
      const { keys } = query;
      const isList =
        Array.isArray(keys) && keys.length <= maxJobsPerStep && keys.every((key) => typeof key === 'string');
      return isList ? undefined : `keys must be an array of at most ${maxJobsPerStep} strings`;
    }
    case 'recipes':
      if (!listedKinds.some((kind) => kind === query.kind)) return `kind must be one of ${listedKinds.join(', ')}`;
      return (
        namespaceProblem(namespace) ??
        integerProblem('limit', limit, 1, maxJobsPerStep) ??
        optionalTextProblem('name', query.name) ??
        optionalTextProblem('after', after)
      );
    case 'queues':
      return date ?? namespaceProblem(namespace) ?? optionalTextProblem('after', after);
    case 'status':
    case 'activity':
      return date ?? queueProblem(query);
    case 'job':
    case 'trace':
    case 'completed':
    case 'schedule':
      return queueProblem(query) ?? ownIdProblem(id);
    case 'newest':
      if (state !== 'dead' && state !== 'completed') return 'only dead and completed jobs can be listed newest first';
      return queueQueryProblem({ ...query, read: 'jobs' });
    case 'schedules':
    case 'jobs':
      return (
        queueProblem(query) ??
        (read === 'jobs' ? stateProblem(state) : undefined) ??
        integerProblem('limit', limit, 1, maxJobsPerStep) ??
        optionalTextProblem('after', after)
      );
    default:
      return unknownKindProblem(read, 'the type queue is reserved for the queues of @raft/coordination');
  }
}

function ackProblem(step: Fields): Problem {
  return (
    optionalIntegerProblem('keepMs', step.keepMs, 1, maxDelayMs) ??
    noteProblem('dropped', step.dropped) ??
    (step.value === undefined ? undefined : wireValueProblem(step))
  );
}

function waitProblem({ waiter, count, idleMs, lease }: Fields, least: number): Problem {
  const isValid = typeof waiter === 'string' && /^[\w-]{1,64}$/.test(waiter);
  if (!isValid) return 'waiter must be a short word';
  return (
    integerProblem('count', count, least, maxJobsPerStep) ??
    optionalIntegerProblem('idleMs', idleMs, 1, maxTtlMs) ??
    (lease === undefined ? undefined : leaseProblem(lease))
  );
}

function choiceProblem(name: string, value: unknown, choices: readonly unknown[]): Problem {
  return value === undefined || choices.includes(value) ? undefined : `${name} must be ${choices.join(' or ')}`;
}

function deliveryProblem({ id, token }: Fields): Problem {
  return idProblem(id) ?? integerProblem('token', token, 1);
}

function idProblem(id: unknown): Problem {
  return isJobId(id) ? undefined : 'the id of a job must be a string of 16 digits';
}

function stateProblem(state: unknown): Problem {
  return states.includes(state) || state === 'completed' ? undefined : `the state must be one of ${states.join(', ')}`;
}

function noteProblem(name: string, note: unknown): Problem {
  const isValid = note === undefined || (typeof note === 'string' && note.length <= maxErrorLength);
  return isValid ? undefined : `${name} must be a string of at most ${maxErrorLength} characters`;
}

function queueProblem({ queue, namespace = '' }: Fields): Problem {
  return nameProblem('the name of a queue', queue) ?? keyProblem(queue) ?? namespaceProblem(namespace);
}
