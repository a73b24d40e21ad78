/** The diagram of docs/internals/queue.md, as a list of jobs with no indexes. Every job has a constant backoff. */
export class QueueModel {
  now = 0;
  jobs = [];
  paused = false;
  concurrency = null;
  maxCounts = { completed: Infinity, dead: Infinity };
  scheduled;

  in(...states) {
    return this.jobs.filter(({ state }) => states.includes(state));
  }

  find(id) {
    return this.in('waiting', 'delayed', 'active', 'dead', 'completed').find((job) => job.id === id);
  }

  twinOf({ dedupeKey }) {
    return dedupeKey && this.in('waiting', 'delayed', 'active').find((job) => job.dedupeKey === dedupeKey);
  }

  isHead(job) {
    const line = [...this.in('active', 'aborting'), ...this.in('waiting', 'delayed')];
    return job.group === undefined || line.find(({ group }) => group === job.group) === job;
  }

  push(options, generatedId) {
    const existing = this.find(options.id) ?? this.twinOf(options);
    if (existing) return existing.id;
    const job = { ...options, id: options.id ?? generatedId, attempt: 0, failures: 0, stalls: 0, nacks: 0, ended: 0 };
    this.jobs.push(job);
    this.dueIn(job, options.delayMs ?? 0);
    return job.id;
  }

  dueIn(job, delayMs) {
    Object.assign(job, { state: delayMs > 0 ? 'delayed' : 'waiting', dueAt: this.now + delayMs });
  }

  finish(job, state) {
    Object.assign(job, { state, finishedAt: this.now });
  }

  claim(count, ttlMs, stalled) {
    const room = this.paused ? 0 : Math.max(0, (this.concurrency ?? Infinity) - this.in('active').length);
    const ready = this.in('waiting').filter((job) => this.isHead(job));
    const next = ready.sort((a, b) => (b.priority ?? 0) - (a.priority ?? 0)).slice(0, Math.min(count, room));
    const at = stalled === undefined ? -1 : next.findIndex(({ hasStalled }) => hasStalled);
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
    else if (action === 'excuse') job.isExcused = true;
    else if (action === 'progress') job.progress = value;
    else this.requeue(job, action, rest);
    return true;
  }

  requeue(job, action, { delayMs = 0, isFinal }) {
    Object.assign(job, { ended: job.attempt, hasStalled: false, nacks: action === 'nack' ? job.nacks + 1 : 0 });
    if (action === 'fail' || (action === 'nack' && job.attempts !== undefined)) job.failures++;
    if (isFinal || job.failures >= (job.attempts ?? 5)) this.finish(job, 'dead');
    else if (action === 'release') this.dueIn(job, delayMs);
    else this.dueIn(job, job.backoff || (job.nacks < 2 ? 0 : 100 * 2 ** (job.nacks - 2)));
  }

  retry(job) {
    if (job?.state === 'dead' && !this.twinOf(job)) Object.assign(job, { failures: 0, stalls: 0, nacks: 0 });
    else if (job?.state !== 'delayed') return false;
    job.state = 'waiting';
    return true;
  }

  remove(job) {
    if (job !== undefined) job.state = job.state === 'active' && job.group !== undefined ? 'aborting' : 'gone';
    return job !== undefined;
  }

  /** Does what is due. */
  wake() {
    for (const job of this.in('active', 'aborting').filter(({ expiresAt }) => expiresAt <= this.now)) {
      job.state = job.state === 'aborting' ? 'gone' : 'waiting';
      if (job.state === 'gone' || job.isExcused) continue;
      job.hasStalled = true;
      if (++job.stalls > (job.maxStalls ?? (job.attempts === 1 ? 0 : 4))) this.finish(job, 'dead');
    }
    for (const job of this.in('delayed')) if (job.dueAt <= this.now) job.state = 'waiting';
    for (const [state, maxCount] of Object.entries(this.maxCounts)) {
      const oldest = this.in(state)
        .sort((a, b) => a.finishedAt - b.finishedAt)
        .slice(0, -maxCount);
      for (const job of oldest) if (job.finishedAt < this.now) job.state = 'gone';
    }
  }
}
