import {
  type Fields,
  integerProblem,
  isObject,
  keyProblem,
  optionalIntegerProblem,
  optionalTextProblem,
  type Problem,
  ttlProblem,
  unknownFieldProblem,
  wireValueProblem,
} from '../../checks/fields.js';
import { namespaceProblem } from '../layout.js';
import { isJobId } from './layout.js';

export const maxPriority = 1_000_000_000;
export const maxErrorLength = 2_000;
/** The most jobs of one claim, page or bulk step. */
export const maxJobsPerStep = 1_000;
const maxNameLength = 1_000;
/** About 30 years, which keeps due times among the safe integers. */
const maxDelayMs = 1e12;
const states: readonly unknown[] = ['waiting', 'delayed', 'active', 'dead'];

export const jobOptionNames = ['delayMs', 'priority', 'dedupeKey', 'group', 'attempts', 'backoff'] as const;

export function pushProblem(step: Fields): Problem {
  return (
    unknownFieldProblem('push', step, ['type', 'queue', 'namespace', 'value', 'encoding', ...jobOptionNames]) ??
    queueProblem(step) ??
    wireValueProblem(step) ??
    jobOptionsProblem(step)
  );
}

/** @internal */
export function jobOptionsProblem({ delayMs, priority, dedupeKey, group, attempts, backoff }: Fields): Problem {
  return (
    optionalIntegerProblem('delayMs', delayMs, 0, maxDelayMs) ??
    optionalIntegerProblem('priority', priority, -maxPriority, maxPriority) ??
    (dedupeKey === undefined ? undefined : nameProblem('dedupeKey', dedupeKey)) ??
    (group === undefined ? undefined : nameProblem('group', group)) ??
    optionalIntegerProblem('attempts', attempts, 1) ??
    (backoff === undefined ? undefined : backoffProblem(backoff))
  );
}

function backoffProblem(backoff: unknown): Problem {
  if (!isObject(backoff)) return 'backoff must be a delay in milliseconds, or { delayMs, factor, maxDelayMs, jitter }';
  const within = (name: string, min: number, max: number): Problem => {
    const { [name]: value = min } = backoff;
    const isValid = typeof value === 'number' && value >= min && value <= max;
    return isValid ? undefined : `backoff.${name} must be a number from ${min} to ${max}`;
  };
  return (
    unknownFieldProblem('backoff', backoff, ['delayMs', 'factor', 'maxDelayMs', 'jitter']) ??
    integerProblem('backoff.delayMs', backoff.delayMs, 0, maxDelayMs) ??
    optionalIntegerProblem('backoff.maxDelayMs', backoff.maxDelayMs, backoff.delayMs as number, maxDelayMs) ??
    within('factor', 1, 100) ??
    within('jitter', 0, 1)
  );
}

export function queueStepProblem(step: Fields): Problem {
  const only = (...known: readonly string[]): Problem =>
    unknownFieldProblem('this step', step, ['type', 'queue', 'namespace', 'action', ...known]) ?? queueProblem(step);
  switch (step.action) {
    case 'claim':
      return (
        only('count', 'ttlMs', 'worker', 'waiter') ??
        waitProblem({ ...step, waiter: step.waiter ?? 'new' }, 1) ??
        ttlProblem(step.ttlMs) ??
        nameProblem('worker', step.worker)
      );
    case 'wait':
      return only('count', 'waiter') ?? waitProblem(step, 0);
    case 'ack':
      return only('id', 'token', 'keepMs', 'value', 'encoding', 'dropped') ?? deliveryProblem(step) ?? ackProblem(step);
    case 'fail':
    case 'nack':
    case 'release':
      return (
        only('id', 'token', 'delayMs', 'error') ??
        deliveryProblem(step) ??
        optionalIntegerProblem('delayMs', step.delayMs, 0, 10 * maxDelayMs) ??
        noteProblem('error', step.error)
      );
    case 'extend':
      return only('id', 'token', 'ttlMs') ?? deliveryProblem(step) ?? ttlProblem(step.ttlMs);
    case 'retry':
    case 'remove':
      return only('id') ?? idProblem(step.id);
    case 'retryAll':
      return only();
    case 'removeAll':
      return only('state') ?? stateProblem(step.state);
    case 'configure':
      return only('paused', 'concurrency', 'rate') ?? queueSettingsProblem(step);
    default:
      return 'the type queue is reserved for the queues of @raft/coordination';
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
  const { read, namespace = '', now, id, state, limit, after } = query;
  const date = Number.isFinite(now) ? undefined : 'now must be a number';
  switch (read) {
    case 'version':
    case 'time':
      return undefined;
    case 'queues':
      return date ?? namespaceProblem(namespace) ?? optionalTextProblem('after', after);
    case 'status':
      return date ?? queueProblem(query);
    case 'job':
    case 'trace':
      return queueProblem(query) ?? idProblem(id);
    case 'jobs':
      return (
        queueProblem(query) ??
        stateProblem(state) ??
        integerProblem('limit', limit, 1, maxJobsPerStep) ??
        optionalTextProblem('after', after)
      );
    default:
      return 'the type queue is reserved for the queues of @raft/coordination';
  }
}

function ackProblem(step: Fields): Problem {
  return (
    optionalIntegerProblem('keepMs', step.keepMs, 1, maxDelayMs) ??
    noteProblem('dropped', step.dropped) ??
    (step.value === undefined ? undefined : wireValueProblem(step))
  );
}

function waitProblem({ waiter, count }: Fields, least: number): Problem {
  const isValid = typeof waiter === 'string' && /^[\w-]{1,64}$/.test(waiter);
  return isValid ? integerProblem('count', count, least, maxJobsPerStep) : 'waiter must be a short word';
}

function deliveryProblem({ id, token }: Fields): Problem {
  return idProblem(id) ?? integerProblem('token', token, 1);
}

function idProblem(id: unknown): Problem {
  return isJobId(id) ? undefined : 'the id of a job must be a string of 16 digits';
}

function stateProblem(state: unknown): Problem {
  return states.includes(state) ? undefined : `the state must be one of ${states.join(', ')}`;
}

function noteProblem(name: string, note: unknown): Problem {
  const isValid = note === undefined || (typeof note === 'string' && note.length <= maxErrorLength);
  return isValid ? undefined : `${name} must be a string of at most ${maxErrorLength} characters`;
}

function queueProblem({ queue, namespace = '' }: Fields): Problem {
  return nameProblem('the name of a queue', queue) ?? keyProblem(queue) ?? namespaceProblem(namespace);
}

function nameProblem(what: string, name: unknown): Problem {
  const isValid = typeof name === 'string' && name !== '' && name.length <= maxNameLength;
  return isValid ? undefined : `${what} must be a string of 1 to ${maxNameLength} characters`;
}
