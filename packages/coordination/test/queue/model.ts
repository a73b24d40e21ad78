import { backoffOf } from '../../../kv/src/recipes/queue/editor.ts';

const maxStallsOf = ({ maxStalls, attempts }) => maxStalls ?? (attempts === 1 ? 0 : 4);
const stopBackoff = { delayMs: 1_000, maxDelayMs: 60_000, jitter: 0.5 };
const placeOf = ({ behind, number }) => (behind === undefined ? number : behind + 0.5);
const inDeliveryOrder = (a, b) =>
  (b.priority ?? 0) - (a.priority ?? 0) || placeOf(a) - placeOf(b) || a.number - b.number;

/** The diagram of docs/internals/queue.md, as a list of jobs with no indexes. Every job has a constant backoff. */
export class QueueModel {
  version = 8;
  now = 0;
  jobs = [];
  paused = false;
  concurrency = null;
  skipsDeadLetters = false;
  maxCounts = { completed: Infinity, dead: Infinity };
  scheduled;
  pushed = 0;

  in(...states) {
    return this.jobs.filter(({ state }) => states.includes(state));
  }

  find(id) {
    return this.in('waiting', 'delayed', 'active', 'dead', 'completed', 'dead id', 'completed id').find(
      (job) => job.id === id,
    );
  }

  twinOf({ dedupeKey }) {
    return dedupeKey && this.in('waiting', 'delayed', 'active').find((job) => job.dedupeKey === dedupeKey);
  }

  isHead(job) {
    const line = [
      ...this.in('active', 'aborting'),
      ...this.in('waiting', 'delayed', 'dead').filter((one) => one.state !== 'dead' || one.holdsGroup),
    ];
    return job.group === undefined || line.find(({ group }) => group === job.group) === job;
  }

  held() {
    const holders = this.in('dead').filter(({ holdsGroup }) => holdsGroup);
    const isHeld = (job) => holders.some(({ group, number }) => group === job.group && number < job.number);
    return this.in('waiting', 'delayed').filter(isHeld);
  }

  push(options, generatedId) {
    const existing = this.find(options.id) ?? this.twinOf(options);
    if (existing) return existing.id;
    const job = { ...options, id: options.id ?? generatedId, attempt: 0, failures: 0, stalls: 0, nacks: 0, ended: 0 };
    Object.assign(job, { number: ++this.pushed, points: 0, hasOwnId: options.id !== undefined });
    this.jobs.push(job);
    this.dueIn(job, options.delayMs ?? 0);
    return job.id;
  }

  dueIn(job, delayMs) {
    Object.assign(job, { state: delayMs > 0 ? 'delayed' : 'waiting', dueAt: this.now + delayMs });
  }

  finish(job, state) {
    const holdsGroup = state === 'dead' && this.version >= 10 && job.group !== undefined && !this.skipsDeadLetters;
    Object.assign(job, { state, finishedAt: this.now, holdsGroup });
  }

  ready() {
    return this.in('waiting')
      .filter((job) => this.isHead(job))
      .sort(inDeliveryOrder);
  }

  giveWay(job) {
    const passes = (other) => !other.isSuspect && other.priority === job.priority && inDeliveryOrder(job, other) < 0;
    const last = this.ready().findLast(passes);
    if (last !== undefined) job.behind = last.behind ?? last.number;
  }

  /** Returns whether the job is still alive. */
  stall(job) {
    if (++job.stalls > maxStallsOf(job)) this.finish(job, 'dead');
    return job.state !== 'dead';
  }

  interrupt(job, { isEarly, isCrash }) {
    if (this.version === 5) return this.addPoints(job, isEarly);
    if (this.version >= 7) return this.useFreeStops(job, isCrash);
    const before = job.points++;
    job.state = 'waiting';
    if (before > 0) this.giveWay(job);
    if (isCrash && job.isSuspect) this.stall(job);
    else if (before > 0) this.dueIn(job, backoffOf({ id: job.sequence }, stopBackoff, before));
    job.isSuspect ||= isCrash || job.points >= 10;
  }

  /** No job of a seeded run uses half of its free stops, so the later rules are left to `jobs/stops.slow.test.ts`. */
  useFreeStops(job, isCrash) {
    const { points: used, hasCrashed, maxStalls } = job;
    Object.assign(job, { state: 'waiting', points: used + (isCrash ? 5 : 1), hasCrashed: hasCrashed || isCrash });
    const isStrict = isCrash && maxStalls !== undefined;
    if (isStrict && hasCrashed) this.stall(job);
    else if (used > 0) this.dueIn(job, backoffOf({ id: job.sequence }, stopBackoff, used));
    const isSuspect = isStrict && job.stalls >= Math.min(2, maxStalls);
    if (used >= 5 || isSuspect) this.giveWay(job);
    job.isSuspect ||= isSuspect;
  }

  addPoints(job, isEarly) {
    const isFree = job.points < 25;
    job.state = 'waiting';
    job.points += isEarly ? 5 : 1;
    if (job.points > 5) this.giveWay(job);
    job.isSuspect ||= job.points >= 25;
    if (!isFree && this.stall(job)) this.dueIn(job, 1_000 * 2 ** (job.stalls - 1));
  }

  claim(count, ttlMs, stalled) {
    const room = this.paused ? 0 : Math.max(0, (this.concurrency ?? Infinity) - this.in('active').length);
    const ready = this.ready();
    const suspect = ready.find(({ isSuspect }) => isSuspect);
    const isPassed = (job) => job.isSuspect && (stalled === 'pass' || (stalled === 'one' && job !== suspect));
    const next = ready.filter((job) => !isPassed(job)).slice(0, Math.min(count, room));
    const at = stalled === 'stop' || stalled === 'alone' ? next.indexOf(suspect) : -1;
    if (at >= 0) next.length = at === 0 && stalled === 'alone' ? 1 : at;
    return next.map((job) => {
      Object.assign(job, { state: 'active', expiresAt: this.now + ttlMs, isExcused: false });
      return { job, attempt: ++job.attempt };
    });
  }

  /** Returns whether the delivery was valid for the step. */
  step({ job, attempt }, { action, ttlMs, value, ...rest }) {
    const isLatest = job.attempt === attempt;
    const isCurrent = job.state === 'active' && isLatest;
    if (job.state === 'aborting' && isLatest && !['extend', 'excuse', 'progress'].includes(action)) job.state = 'gone';
    const isLate = ['waiting', 'delayed', 'dead'].includes(job.state) && attempt > job.ended && this.isHead(job);
    if (action === 'ack' && (isCurrent || isLate)) this.finish(job, 'completed');
    else if (!isCurrent) return false;
    else if (action === 'extend') job.expiresAt = this.now + ttlMs;
    else if (action === 'excuse') Object.assign(job, { isExcused: true, stop: rest });
    else if (action === 'progress') job.progress = value;
    else this.requeue(job, action, rest);
    return true;
  }

  requeue(job, action, { delayMs, isFinal, ...stop }) {
    job.ended = job.attempt;
    if (action === 'release' && delayMs === undefined) return this.interrupt(job, stop);
    Object.assign(job, { nacks: action === 'nack' ? job.nacks + 1 : 0 });
    if (action === 'fail' || (action === 'nack' && job.attempts !== undefined)) job.failures++;
    if (isFinal || job.failures >= (job.attempts ?? 5)) this.finish(job, 'dead');
    else if (action === 'release') this.dueIn(job, delayMs);
    else this.dueIn(job, job.backoff || (job.nacks < 2 ? 0 : 100 * 2 ** (job.nacks - 2)));
  }

  retry(job) {
    if (job?.state === 'dead' && (job.holdsGroup || !this.twinOf(job))) {
      Object.assign(job, {
        failures: 0,
        stalls: 0,
        nacks: 0,
        points: 0,
        hasCrashed: false,
        isSuspect: false,
        behind: undefined,
      });
    } else if (job?.state !== 'delayed') return false;
    job.state = 'waiting';
    return true;
  }

  remove(job) {
    if (job !== undefined) job.state = job.state === 'active' && job.group !== undefined ? 'aborting' : 'gone';
    return job !== undefined;
  }

  /** Does what is due. */
  wake() {
    const expired = this.in('active', 'aborting').filter(({ expiresAt }) => expiresAt <= this.now);
    for (const job of expired) job.state = job.state === 'aborting' ? 'gone' : 'waiting';
    for (const job of expired.filter(({ state }) => state !== 'gone')) {
      if (job.isExcused) this.interrupt(job, job.stop);
      else if (this.stall(job) && job.stalls >= Math.min(2, maxStallsOf(job))) {
        this.giveWay(job);
        job.isSuspect = true;
      }
    }
    for (const job of this.in('delayed')) if (job.dueAt <= this.now) job.state = 'waiting';
    for (const [state, maxCount] of Object.entries(this.maxCounts)) {
      const oldest = this.in(state)
        .filter(({ holdsGroup }) => !holdsGroup)
        .sort((a, b) => a.finishedAt - b.finishedAt)
        .slice(0, -maxCount);
      for (const job of oldest.filter(({ finishedAt }) => finishedAt < this.now)) {
        job.state = this.version >= 10 && job.hasOwnId ? `${state} id` : 'gone';
      }
    }
  }
}
