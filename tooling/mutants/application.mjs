const deploys = ['deploys', 'crashes', 'snapshot-calls'];

/** Application versions and wake-ups. @type {import('./mutant.mjs').Mutant[]} */
export const application = [
  {
    name: "the application version rises to the leader's",
    fast: true,
    file: 'node/control/control-proposer.ts',
    find: '[replica.id, ...replica.others()].map((id) => versionOf(id) ?? 1)',
    replace: '[replica.id].map((id) => versionOf(id) ?? 1)',
    only: deploys,
  },
  {
    name: 'a command above the application version is proposed',
    file: 'node/writes/version-gate.ts',
    find: 'if (this.held.length === 0 && this.isMet(call.needs) && !this.awaitsEdition(call.needs)) return false;',
    replace: 'if (this.held.length === 0) return false;',
    only: deploys,
  },
  {
    name: 'snapshots are taken without the application version',
    file: 'node/apply/capturer.ts',
    find: 'sessions.keepsEvicted, runner.version);',
    replace: 'sessions.keepsEvicted);',
    only: deploys,
  },
  {
    name: 'old code applies entries of a newer application version',
    file: 'node/config/application-version.ts',
    find: 'if (needed <= own) return;',
    replace: 'if (needed <= own + 9) return;',
    only: deploys,
  },
  {
    name: 'a persistent state machine loses the application version at a restart',
    file: 'node/apply/recover-state.ts',
    find: 'if (entry.type === EntryType.control) runner.replayControl(entry);',
    replace: 'void runner;',
    plan: { only: ['deploys', 'crashes'], settings: { durableMachines: true }, tuning: { snapshotThreshold: 100_000 } },
  },
  {
    name: 'a wake-up is applied when it is not due',
    fast: true,
    file: 'node/apply/machine-runner.ts',
    find: 'if (!((this.wakeTime ?? Number.POSITIVE_INFINITY) <= entry.clusterTime)) return undefined;',
    replace: '',
    also: [
      {
        file: 'node/control/control-proposer.ts',
        find: 'wakeTime - replica.leadership!.clusterTime(now)',
        replace: 'wakeTime - now',
      },
    ],
    only: ['timers'],
  },
  {
    name: 'the wake time is not read after a command',
    file: 'node/apply/applier.ts',
    find: '    this.parts.runner.readWakeTime();\n    const recorded',
    replace: '    const recorded',
    test: 'node/apply/time.test.ts',
  },
  {
    name: 'a new leader loses the idle time',
    file: 'consensus/rules/roles.ts',
    find: 'Math.max(log.clusterTime, replica.clusterClock.knownSince(log.lastTerm))',
    replace: 'log.clusterTime',
    test: 'node/apply/time.test.ts',
  },
];
