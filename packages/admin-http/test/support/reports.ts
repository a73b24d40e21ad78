import { RaftError } from '@raft/core';
import { viewOf } from '../../src/cluster/view.js';

/**
 * The reports of a healthy cluster that `a` leads, for a test to change. A member's id is one letter, and `view` is that of `b`
 * unless it is given another id.
 */
export function reportsOf(voters = 'abc', learners = '') {
  const ids = [...voters, ...learners];
  const reportOf = (nodeId) => ({
    at: 1_000,
    why: `${nodeId} explains itself`,
    stats: { nodeId, term: 2, role: nodeId === 'a' ? 'leader' : 'follower', syncWrites: true },
    health: { checks: [] },
    links: ids.filter((id) => id !== nodeId).map((id) => ({ id, lost: null })),
    cluster: {
      leader: 'a',
      hasQuorum: true,
      clusterSize: voters.length,
      quorumSize: Math.floor(voters.length / 2) + 1,
      configurationIndex: 1,
      nodes: ids.map((id) => ({
        id,
        suffrage: voters.includes(id) ? 'voter' : 'learner',
        status: [id, 'a'].includes(nodeId) || id === 'a' ? 'active' : null,
        ...(nodeId === 'a' && { matchIndex: 9, lag: 0, lagMs: 0, lastContactMs: 20 }),
      })),
    },
  });
  const reports = Object.fromEntries(ids.map((id) => [id, reportOf(id)]));
  const answers = new Map(ids.map((id) => [id, { error: null, report: reports[id], ageMs: 0 }]));
  const cluster = {
    reports,
    answers,
    view: (own = 'b') => viewOf(reports[own], answers, (text) => text),
    member: (id) => cluster.view().members.find((member) => member.id === id),
    /** What `witness` reports about `id`. */
    info: (witness, id) => reports[witness].cluster.nodes.find((member) => member.id === id),
    cut(from, to, forMs = 3_000) {
      reports[from].links.find(({ id }) => id === to).lost = { reason: 'connect ECONNREFUSED', forMs };
    },
    silence(id, code = 'RAFT_TIMEOUT') {
      answers.set(id, { error: new RaftError(code, 'no report'), report: null, ageMs: null });
    },
    kill(dead) {
      for (const id of dead) {
        cluster.silence(id);
        for (const other of ids) if (other !== id) cluster.cut(other, id);
      }
    },
    check(members, name, level = 'degraded', message = 'a finding') {
      for (const id of members) {
        reports[id].health.checks.push({ name, level, healthy: level !== 'unhealthy', message, nextStep: 'a step' });
      }
    },
  };
  return cluster;
}
