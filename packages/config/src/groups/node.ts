import * as z from 'zod';
import { groupError, key, optionalKey, requiredKey } from '../schema/key.js';
import { address, count, list, listeningPort, listOfObjects, port, text, word } from '../schema/value-type.js';

const id = word('1 to 128 letters, digits, dots, underscores or hyphens', /^[A-Za-z0-9._-]{1,128}$/);

/** An initial member. */
const peer = z.strictObject(
  {
    id: requiredKey('The `node_id` of that node.', id),
    address: requiredKey('The host name or IP address at which the other nodes reach the peer.', address()),
    port: requiredKey('The port at which the other nodes reach the peer.', port()),
  },
  groupError,
);

/** The top-level keys. */
export const nodeKeys = {
  node_id: requiredKey('The name of this node: unique in the cluster, and the same at every start.', id),
  cluster_id: key('The name of the cluster. Nodes of other clusters are rejected.', text(), 'default'),
  bind_addr: key(
    "The address to listen on for other nodes; `0.0.0.0` is every IPv4 address, and `::` adds IPv6. If the node's own address, or else all of `join`, is on loopback, that is the default. If `peers` and `advertise_addr` have only IPv6 addresses, the default is `::`.",
    address(),
    '0.0.0.0',
  ),
  bind_port: optionalKey('The port to listen on for other nodes; 0 is any free one.', listeningPort(), {
    otherwise: "this node's entry in `peers`, else 7000",
  }),
  advertise_addr: optionalKey('The address at which other nodes reach this node.', address(), {
    otherwise: "this node's entry in `peers`, else `bind_addr`",
  }),
  advertise_port: optionalKey('The port at which other nodes reach this node.', port(), {
    otherwise: "this node's entry in `peers`, else `bind_port`",
  }),
  app_url: optionalKey(
    "The origin at which the other members reach this node's application. `@raft/middleware` routes requests to this origin.",
    word('a URL without a path, such as http://node-1.example:3000', /^https?:\/\/[^\s/?#@]+\/?$/),
  ),
  zone: optionalKey(
    'The availability zone, site or rack of this node. The cluster reports a zone whose loss would end its quorum. With `autopilot.max_voters`, the leader also spreads the votes over the zones.',
    id,
  ),
  peers: key(
    'The initial members, including this node; the same list on every node. Later edits add or remove no member, but ' +
      'their addresses are still used to reach members that have moved. Empty: `join` an existing cluster, or wait to be added to one.',
    listOfObjects('members', 'id, address and port', peer),
    [],
  ),
  join: key(
    "The members' addresses, the same list on all; or a name or load balancer that leads to them. A node with empty storage then never bootstraps a cluster, but asks to be added to that one. A node that has only ever run alone serves only if its own address is among them, and stops if another cluster answers at one.",
    list(word('HOST:PORT, such as 10.0.0.1:7000 or [fd00::1]:7000', /^(?:\[[\w:.%]+\]|[\w.-]+):\d{1,5}$/)),
    [],
  ),
  bootstrap_expect: optionalKey(
    'Instead of `peers`: bootstrap the cluster once exactly this many nodes have registered with discovery.',
    count({ min: 1 }),
  ),
};
