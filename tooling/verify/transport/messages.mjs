import { laneOf } from '@raft/core';
import * as security from '@raft/security';
import { planFor, runSeed } from '@raft/testing/simulator';
import { makeCertificates, TestNode } from '@raft/testing/transport';
import { grpcTransport } from '@raft/transport-grpc';
import { tcpTransport } from '@raft/transport-tcp';
import * as wire from '@raft/wire';

/** Messages in flight at a time; fewer than a transport's queue holds. */
const batch = 500;

/**
 * The encoded messages that simulated nodes exchange under faults.
 * @param {number} seeds how many of those runs in which messages travel as bytes
 */
export async function simulatedMessages(seeds) {
  /** @type {Uint8Array[]} */
  const messages = [];
  const engine = await import('@raft/core');
  const recorder = {
    ...wire,
    /** @param {import('@raft/core').Message} message */
    encodeMessage(message) {
      const bytes = wire.encodeMessage(message);
      messages.push(bytes);
      return bytes;
    },
  };
  for (let seed = 1, run = 0; run < seeds; seed++) {
    if (!planFor(seed).encoded) continue;
    const { violation } = await runSeed(seed, { engine, wire: recorder });
    if (violation !== null) throw new Error(`seed ${seed}: ${violation.message}`);
    run++;
  }
  return messages;
}

/**
 * Sends the messages from one node to another over `name`, which is a transport with `+tls` and `+deflate` where wanted.
 * Throws unless each arrives as it was sent, and in the order of its lane.
 * @param {string} name
 * @param {readonly Uint8Array[]} messages
 */
export async function carry(name, messages) {
  const [a, b] = await pair(name);
  try {
    const began = performance.now();
    for (let from = 0; from < messages.length; from += batch) {
      const sent = messages
        .slice(from, from + batch)
        .map((bytes) => /** @type {Message} */ (wire.decodeMessage(bytes)));
      b.received.length = 0;
      for (const message of sent) a.transport.send('b', message);
      const received = await b.receives(sent.length);
      compare(
        sent,
        received.map(({ message }) => message),
      );
    }
    const lost = a.reachability.find(({ reachable }) => !reachable);
    if (lost !== undefined) throw new Error(`something was lost: ${lost.reason}`);
    return { messages: messages.length, seconds: (performance.now() - began) / 1_000 };
  } finally {
    await Promise.all([a.stop(), b.stop()]);
  }
}

/** @typedef {import('@raft/core').Message} Message */

/** @type {ReturnType<typeof makeCertificates> | undefined} */
let certificates;

/** @param {string} name @returns {Promise<[TestNode, TestNode]>} two nodes that know each other */
async function pair(name) {
  const [type, ...features] = name.split('+');
  const create = type === 'grpc' ? grpcTransport : tcpTransport;
  certificates ??= makeCertificates(security);
  const { trusted } = await certificates;
  /** @param {string} nodeId */
  const start = async (nodeId) => {
    const credentials = trusted[nodeId];
    const transport = create({
      host: '127.0.0.1',
      port: 0,
      compression: { enabled: features.includes('deflate'), thresholdBytes: 64 },
      ...(features.includes('tls') && credentials !== undefined && { tls: { credentials } }),
    });
    const node = new TestNode({ clusterId: 'carried', nodeId, incarnation: nodeId }, transport);
    await node.start();
    return node;
  };
  const [a, b] = [await start('a'), await start('b')];
  a.knows(b);
  b.knows(a);
  return [a, b];
}

/** @param {readonly Message[]} sent @param {readonly Message[]} received */
function compare(sent, received) {
  for (const lane of /** @type {const} */ (['control', 'log', 'snapshot'])) {
    const [expected, actual] = [sent, received].map((all) =>
      all.filter((message) => laneOf(message) === lane).map((message) => Buffer.from(wire.encodeMessage(message))),
    );
    const isSame = expected?.length === actual?.length && expected?.every((bytes, i) => actual?.[i]?.equals(bytes));
    if (!isSame) throw new Error(`lane ${lane} changed or reordered its messages`);
  }
}
