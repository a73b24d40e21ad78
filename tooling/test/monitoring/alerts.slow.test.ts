import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readRecording } from '../../monitoring/recording.mjs';
import { whyNoService } from '../../services/index.mjs';
import { example, expectFired } from './promtool.ts';
import { scraped, seriesOf, setUps, standing } from './series.ts';

const missing = await whyNoService('prometheus');
const read = (path) => parse(readFileSync(example(path), 'utf8'));
const named = (...names) => names.map((alertname) => ({ alertname }));

it('every alert fires in a test of alerts.test.yml', () => {
  const alerts = read('prometheus/alerts.yml').groups.flatMap(({ rules }) => rules.map(({ alert }) => alert));
  const checks = read('prometheus/alerts.test.yml').tests.flatMap(({ alert_rule_test }) => alert_rule_test);
  const firing = checks.filter(({ exp_alerts }) => exp_alerts.length > 0).map(({ alertname }) => alertname);
  expect(new Set(firing)).toEqual(new Set(alerts));
});

/** Three members that are up, with one more metric. */
const withMetric = (metricOf) => seriesOf('abc', (node, at) => [...standing(node), ...metricOf(node, at)]);

/** From the fourth scrape on, the members of `order` are down in turn, each for two scrapes out of three. */
function restarting(order, voters, metricsOf) {
  const turnAt = (at) => Math.floor(at / 3) - 1;
  return seriesOf(voters, (node, at) => {
    const turn = Math.min(turnAt(at), order.length - 1);
    const down = at % 3 < 2 ? (order[turnAt(at)] ?? '') : '';
    if (node === down) return null;
    const reached = voters.replace(down, '');
    const lastRestart = turn < 0 ? -1 : order.lastIndexOf(node, turn);
    const metrics = metricsOf({ turnsSinceStart: turn - lastRestart, hasJustStarted: order[turnAt(at)] === node });
    return [...standing(node, { voters, reached, leader: reached[0] }), ...metrics];
  });
}

/** The worst case: every restart hits the leader. */
const leaderChanges = ({ turnsSinceStart }) => [['leader_changes_total', 1 + turnsSinceStart]];

const rejecting = (perScrape) =>
  withMetric((_, at) => [
    ['operations_total', 1_000 * at],
    ['proposals_rejected_total', perScrape * at, { reason: 'RAFT_TIMEOUT' }],
  ]);

const situations = [
  ['the recorded deploy and rollback', readRecording(), []],
  ['a deploy and rollback in which every restart moves the leader', restarting('abccba', 'abc', leaderChanges), []],
  ['such a deploy of seven members', restarting('abcdefg', 'abcdefg', leaderChanges), []],
  ['leaders that crash in turn', restarting('abc'.repeat(8), 'abc', leaderChanges), ['RaftFrequentElections']],
  [
    'a deploy in which members count old failures again as they catch up',
    restarting('abccba', 'abc', ({ hasJustStarted }) => {
      const count = hasJustStarted ? 400 : 700;
      return [
        ['cron_failures_total', count, { schedule: 'report' }],
        ['cron_missed_ticks_total', count, { schedule: 'report' }],
        ['queue_failures_total', count, { queue: 'mails' }],
        ['queue_evictions_total', count, { queue: 'mails', part: 'ids' }],
      ];
    }),
    [],
  ],
  [
    'a restart of all members, which then count old failures again',
    seriesOf('abc', (node, at) =>
      at >= 8 && at < 12
        ? null
        : [...standing(node), ['cron_failures_total', at === 12 ? 4 : 7, { schedule: 'report' }]],
    ),
    [],
  ],
  [
    'a new failure',
    withMetric((_, at) => [['cron_failures_total', at < 8 ? 7 : 8, { schedule: 'report' }]]),
    ['RaftCronFailing'],
  ],
  [
    'a scale-down whose removed members run on for five minutes',
    seriesOf('abcde', (node, at) => {
      if (at >= 28 && 'de'.includes(node)) return null;
      return standing(node, { voters: at < 8 ? 'abcde' : 'abc' });
    }),
    [],
  ],
  [
    'a member that is down',
    seriesOf('abc', (node, at) => (at < 8 ? standing(node) : node === 'c' ? null : standing(node, { reached: 'ab' }))),
    ['RaftQuorumAtRisk'],
  ],
  ['a member that is cut off', seriesOf('abc', (node) => standing(node, { reached: 'ab' })), ['RaftQuorumAtRisk']],
  ['a lost quorum', lostQuorum(), ['RaftNoLeader']],
  ['the loss of all members', allDown('abc'), ['RaftClusterUnreachable']],
  ['the loss of the only member', allDown('a'), ['RaftClusterUnreachable']],
  ['3 % of writes failing', rejecting(10), []],
  ['8 % of writes failing, spread over the members', rejecting(30), ['RaftHighErrorRate']],
];

function lostQuorum() {
  return seriesOf('abc', (node, at) =>
    at < 8 ? standing(node) : node === 'c' ? standing(node, { reached: '' }) : null,
  );
}

function allDown(voters) {
  return seriesOf(voters, (node, at) => (at < 8 ? standing(node, { voters }) : null));
}

describe.skipIf(missing !== undefined)('the alerts', () => {
  describe.each(setUps)('with %s', (_, scrape) => {
    it.each(situations.map(([what, all, alerts]) => [alerts.join() || 'none', what, all, alerts]))(
      '%s fires for %s',
      (_name, _what, all, alerts) => expectFired(scrape(all), named(...alerts)),
    );
  });

  it("none fires if a rollback revives a revision's label on a member that needs 45 s to catch up", () => {
    const isNew = (node, at) => at >= 10 && (node !== 'c' || at < 50);
    const all = seriesOf('abc', (node, at) =>
      standing(node, { reached: node === 'c' && at >= 50 && at < 53 ? 'ab' : 'abc' }).map(([name, value, labels]) => [
        name,
        value,
        { ...labels, revision: isNew(node, at) ? '2' : '1' },
      ]),
    );
    return expectFired(
      scraped(all, () => ({ job: 'raft' })),
      [],
    );
  });

  describe.each(['job', 'namespace', 'env'])('beside a healthy cluster of the same name, in another %s', (label) => {
    const healthy = withMetric(() => [['queue_jobs', 0, { queue: 'mails', state: 'dead' }]]);
    const expectInShop = (all, alerts) => {
      const of = (series, name) =>
        scraped(series, (node) => ({ job: 'raft', instance: `${name}-${node}`, [label]: name }));
      const expected = alerts.map((alertname) => ({ alertname, [label]: 'shop' }));
      return expectFired([...of(all, 'shop'), ...of(healthy, 'mail')], expected, [label]);
    };

    it('name the one without a leader', () => expectInShop(lostQuorum(), ['RaftNoLeader']));

    it('name the one that is at risk', () =>
      expectInShop(
        seriesOf('ab', (node) => standing(node, { reached: 'ab' })),
        ['RaftQuorumAtRisk'],
      ));

    it('do not take the old figures of a follower that has the id of the other leader', () =>
      expectInShop(
        seriesOf('abc', (node) => [
          ...standing(node, { leader: 'b' }),
          ['queue_jobs', Number(node === 'a'), { queue: 'mails', state: 'dead' }],
        ]),
        [],
      ));

    if (label !== 'env') {
      it('name the one that is gone', () => expectInShop(allDown('abc'), ['RaftClusterUnreachable']));
    }
  });
});
