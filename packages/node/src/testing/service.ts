import { callMethod } from '@raft/base/client-protocol';
import type { RaftEvent, RaftEventType } from '@raft/core';
import type { Instrumentation } from '@raft/observability';
import type { ServiceSource } from '../service/api.js';
import type { Member } from './member.js';
import type { VirtualTime } from './virtual-time.js';

/** The service of a test cluster's member. A call advances virtual time as far as it needs. */
export function testService(member: Member, time: VirtualTime): ServiceSource {
  let instrumentation: Promise<Instrumentation> | undefined;
  return {
    status() {
      const { nodeId, clusterId, role, term, leader, isLeader, state, failure } = member;
      const { lastApplied: index, quorumSize, nodes } = member.clusterInfo();
      const routing = { index, quorumSize, leaderNode: nodes.find(({ id }) => id === leader) };
      return { nodeId, clusterId, role, term, leader, isLeader, state, failure, routing };
    },
    async call(name, args, options) {
      if (name === 'metrics') {
        instrumentation ??= import('@raft/observability').then(({ instrument }) => instrument(member));
        return (await (await instrumentation).metrics()).body;
      }
      const result = callMethod(member, name, args, options);
      // These calls wait for a new member, which never responds in a test cluster. Advance virtual time until they end.
      if (/^(add|promote|replace)Node/.test(name)) await time.through(result);
      return result;
    },
    backup: (options) => member.backup(options),
    listen: (how, type: RaftEventType, listener: (event: RaftEvent) => unknown) => void member[how](type, listener),
    events: () => member.events(),
  };
}
