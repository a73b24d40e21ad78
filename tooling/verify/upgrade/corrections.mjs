/**
 * The tests of releases that do not hold today: by the last release that has the outdated expectation, and then by reason. Each is a
 * part of a test's full name. Add one only if its expected result was wrong, or was never promised: a call that gave a right result
 * must keep working.
 */

const corrected = {
  '0.11.0': {
    'The claim of a cron tick was too large to be urgent, so an overload cost ticks.': [
      'carries its options, and those of a read carry theirs',
    ],
  },
  '0.10.0': {
    'TRACE is a valid request, but failed with status 500.': [
      'a malformed request goes to the error handler',
      'a request that is none goes to the handler of errors',
    ],
  },
  '0.8.0': {
    'A leave gave up during a passing stall, and left a dead voter behind.': ['stops after 5 s without a quorum'],
  },
  '0.5.0': {
    'One uncaught exception made suspects of healthy jobs, and a second could kill them.': [
      'takes no neighbour with it, even one that may start only once',
    ],
    "Custom ids were evicted before another queue's results.": [
      'results, except the latest few',
      'that fills the map takes no results from a small queue',
    ],
    'A woken worker was not counted.': ['that does not claim its job is replaced by four others'],
    'Columns of a row, and settings that related calls share, were refused.': [
      'nothing is written: (kv, o) => kv.setMany([{',
      'nothing is written: (kv, o) => kv.range({}, o)',
      '(kv, "q").work(() => {}, o)',
      '(kv, "q").take(o)',
      '(kv, "q").list("dead", o)',
    ],
  },
  '0.4.0': {
    'A member that served reads was not ready during a burst.': [
      'a node is not ready while it lacks many committed entries',
    ],
    'Graceful stops made dead letters.': [
      'a job that makes its process stop gracefully',
      'a long job survives 25 deploys',
      'a queue behaves like the model of its diagram',
    ],
    'Records that can be evicted made the map look full.': ['the quota counts fixed sizes for the parts of a queue'],
    'An ignored limit on retries ran a job too often.': ['a name that is not dangerous gets a warning'],
  },
  '0.3.0': {
    'A waiting job counts less, and its claim and failure count when they happen.': [
      'never grow a full map',
      'long errors do not fill the room that is left',
      'names those that were added if one fails',
      'the quota counts fixed sizes for the parts of a queue',
    ],
    'One stall does not make a job run alone.': [
      'is the only one to die, also among the jobs of other queues',
      'has its worker alone for a limited time',
      'a worker waits for its long job once',
      'a queue behaves like the model of its diagram',
    ],
    'A run that hangs no longer holds up the next one.': ['releases a job whose previous handler hangs in it'],
    'A harmless argument gets a warning, and no error.': [
      'each number is accepted at its limit',
      'a queue rejects a wrong value for each option',
      '{"timeout":5}] at the call',
      'rejects a request for x with { timeout: 5 }',
      'refuses to start with what it would otherwise ignore',
      'stop rejects a wrong option, and stops nothing',
      'a wrong argument is rejected before anything is sent',
      'every method does, and what it belongs to goes on',
      'gets none after 32 others',
    ],
    'An unknown field is still rejected, without a guess at what it meant.': [
      'says what belongs to rateLimit',
      'wrong options {"dataDir"',
      '"token":"x"} is rejected',
      '"endpoints":"127.0.0.1:1"} is rejected',
      'a wrong argument {"startDate"',
      '{"nodes":3} of createTestCluster',
    ],
  },
  '0.2.0': {
    'A stop no longer releases a lock or a claim that may be in use.': [
      'aborts the signals first, and then releases everything',
      'takes no new work, and removes its waiters from the line',
      'that hangs to expire, and releases the rest',
      'gives a job back, but lets the body of a loop finish its own',
      'is bounded when the member is cut off',
      'drains when its node stops, and a job that is given back',
      'passes it on with its data and locks',
      'hands it over within a second when it stops',
    ],
    'A job pays for its failure in advance, so a quota holds fewer.': ['above the quota, pushes are refused'],
    'Every outcome of a job is recorded, so keys stay for a while, and the counts include completed jobs.': [
      'has no trace of a job after its acknowledgement',
      'across a change of leader, and ends empty',
      'orders jobs by priority and then by age',
      'tells an acknowledgement without a result from a removal',
      'share a queue, and nothing stays behind',
      'sees a delayed job when it is due',
      'runs every recipe in a namespace, apart from those of another',
    ],
    'An expired claim is a stall, and uses no attempt.': [
      'end a job that kills its workers after five deliveries',
      'the timeouts of a worker of the release end only',
    ],
    'Idle workers have a lease, so that dead ones are not counted.': ['and none while idle'],
    'A touch no longer rewrites the session.': ['writes once per touchAfterMs'],
    'A harmless argument gets a warning, and no error.': [
      'rejects a setting that it would ignore',
      'every function rejects a wrong client',
    ],
    'The history drops values before changes, and a watch keeps its own events.': [
      'a burst that outruns the history ends a watch',
      'keeps its history within the limit of bytes',
      'catches up from the history, and fails once that is compacted',
    ],
    'What was rejected now works.': [
      'can be opened after it was',
      'refuses too many counts between bytes',
      'is refused with all of its problems at once',
      'says what a number in the place of text lacks',
      'the file must have a part named consensus',
      '{ endpoints: "http://me:hunter2@host" }',
    ],
    "Enabling etcd's Auth no longer cancels a watch, or keeps a lease without keys from being renewed.": [
      'an open watch or observer ends when Auth is enabled',
      'reads, counts and changes nothing else: a user',
    ],
    'A dry run fails where the real command would.': ['--dry-run changes nothing, whatever the command'],
    'An asynchronous query no longer overlaps apply.': [
      'an answer comes with the index of the state that it was read from',
    ],
  },
};

const neverPromised = {
  '0.12.0': {
    'That a message gains no fields.': ['the status describes the node'],
  },
  '0.8.0': {
    'The exact moment of a renewal, which may come earlier to share a sync.': [
      'gives up at 95% of the TTL after the grant was sent',
      'or after the last renewal was sent',
      'renews first if the grant took half of the TTL',
      'renews itself is not revived by a late response',
      'renews itself ends at an error that will last',
      'renews itself tries again after an error with',
    ],
  },
  '0.7.0': {
    'That a class gains no internal members.': ['has every member of RaftNode, or lists it as left out'],
  },
  '0.4.0': {
    'That a stub of an internal method gives one client of a node another version.': [
      'the timeoutMs of a rate limit is for all its writes together',
    ],
  },
  '0.3.0': {
    'The number or order of internal steps.': [
      'every local read of a recipe names the revision',
      'do not keep out a slow caller',
      'are checked again if the semaphore changes hands',
      'a call that waits tries again after',
      'also while its place in the line is being written',
    ],
    'That no application version or metric is added.': [
      'a cluster at version 3 processes jobs and rejects newer calls',
      'the number of series is bounded',
      'has every metric, and no other',
      'the dashboard shows every metric, and no other',
    ],
    'That a restart replays the log, when it could restore a snapshot.': [
      'rejects new commands before the log until the last member has the version',
    ],
  },
  '0.2.0': {
    'The exact moment of a renewal, which may come earlier to share a sync.': ['renews four times per TTL'],
    'The wording of a message.': [
      'why() tells',
      'names what is invalid before it proposes anything',
      'rejects invalid options at the call',
      'a queue rejects a wrong value for each option',
      'them, and keeps the old ones',
    ],
    'The number or order of internal steps.': [
      'a write waits for a node that is starting',
      'with one entry for each time',
      'after the version has risen a backup has it',
      'knows of every member its version',
      'let a wake-up end no further lease',
      'a wake-up ends about a thousand leases',
    ],
  },
};

/** No release's version of these can run against a build. */
const needSources = {
  'The text of the sources, which a build does not have.': [
    'no message reaches an operator with the name',
    'every configuration key that a message names',
    'every code is used by something to say that it failed',
    'the API reference describes every option',
    'each recipe of coordination reaches compat/ from one file',
  ],
  'A second copy of a source module, which a build does not have.': [
    'of another installed copy',
    'two installed copies',
  ],
};

/**
 * A later release often has a test of the same name with the corrected expectation, and that one must run.
 * @param {string} version of the release's `@raft/core`
 * @returns {string[]}
 */
export function skippedTests(version) {
  const outdated = [...Object.entries(corrected), ...Object.entries(neverPromised)]
    .filter(([last]) => version.localeCompare(last, 'en', { numeric: true }) <= 0)
    .map(([, byReason]) => byReason);
  return [...outdated, needSources].flatMap((byReason) => Object.values(byReason).flat());
}
