import { on, once } from 'node:events';
import { decodeValue, encodeValue } from '@raft/base/client-protocol';
import { connect } from '@raft/client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { loaderOf } from '../../compat/checkout.mjs';
import { type ClientFrames, converse, sampleValues, servingNode } from '../../compat/client-frames.mjs';
import { bytesOf, isBinary, parseFrame, textOf } from '../../compat/recorded-frame.mjs';
import { readPinned, releasesWith } from '../../compat/releases.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

type Message = [type: string, ...fields: unknown[]];

/** What of a node's message is the same in every run. The text of an error may be reworded. */
function lasting(message: Message): unknown[] {
  const [type, first, second] = message;
  if (type === 'error') return [type, first, { code: second.code }];
  if (type === 'closing') return [type, { code: first.code }];
  if (type !== 'status') return message;
  const { id, address, port } = first.service?.leaderNode ?? {};
  const service = first.service && { service: { ...first.service, leaderNode: { id, address, port } } };
  const varying = { release: expect.any(Number), clusterUuid: expect.any(String), urls: expect.any(Array) };
  // No client of 0.14.0 reads this field.
  const { keepsOrder: _, ...fields } = first;
  return [type, { ...fields, ...service, ...varying }];
}

describe.each(releasesWith('client-frames.json'))('the client protocol of release %s', (release) => {
  const { protocol, values, frames, outcomes } = readPinned(release, 'client-frames.json') as ClientFrames;
  const messagesFrom = (side: string): Message[] =>
    frames.filter(({ from }) => from === side).flatMap(({ text }) => parseFrame(text));
  const typesIn = (messages: Message[]): string[] => [...new Set(messages.map(([type]) => type))].sort();

  test('has a sample of every message type', () => {
    expect(typesIn(messagesFrom('client')).join(' ')).toBe('cancel commands credit index ping read session watch');
    expect(typesIn(messagesFrom('node')).join(' ')).toBe('batch closing error index result status');
  });

  test('has values that decode to the same, and encode to the same text', () => {
    for (const [i, text] of values.entries()) {
      const { value, codec } = sampleValues[i]!;
      expect(decodeValue(JSON.parse(text), codec)).toEqual(value);
      expect(encodeValue('value', value, codec)).toBe(text);
    }
  });

  test("gets the release's responses from today's node", async () => {
    const { node, server } = await servingNode(loaderOf(root, 'src'));
    onTestFinished(() => server.stop().then(() => node.stop()));
    const ws = new WebSocket(`${server.url}/client`, protocol);
    onTestFinished(() => ws.terminate());
    const incoming = on(ws, 'message');
    let received: Message[] = [];
    for (const { from, text } of frames) {
      if (from === 'client') {
        // A status that the node sent unasked is no response to the ping.
        if (text.includes('"ping"')) received = received.filter(([type]) => type !== 'status');
        ws.send(isBinary(text) ? bytesOf(text) : text);
        continue;
      }
      for (const message of JSON.parse(text) as Message[]) {
        if (message[0] === 'closing') void server.stop();
        // A result and the batch of the same command may come in either order.
        const position = (): number => received.findIndex(([type]) => type === message[0]);
        while (position() < 0) {
          expect(received.filter(([type]) => type === 'error' || type === 'closing')).toEqual([]);
          received.push(...JSON.parse((await incoming.next()).value[0]));
        }
        expect(received.splice(position(), 1)[0]).toMatchObject(lasting(message));
      }
    }
  });

  test("gives today's client the same outcomes, and is all that it sends to such a node", async () => {
    const requests = messagesFrom('client');
    const responses = messagesFrom('node');
    const sent: Message[] = [];
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0, handleProtocols: () => protocol });
    onTestFinished(() => server.close());
    server.on('connection', (ws) => {
      ws.send(JSON.stringify([responses[0]]));
      ws.on('message', (text) => {
        for (const message of parseFrame(textOf(text)) as Message[]) {
          const [type, id] = message;
          const nth = sent.filter(([earlier]) => earlier === type).length;
          sent.push(message);
          if (type === 'ping') ws.send(JSON.stringify([responses[0]]));
          if (!['apply', 'commands', 'read', 'watch', 'index'].includes(type)) continue;
          const recordedId = requests.filter(([one]) => one === type)[nth]![1];
          const own = responses.filter(([, one]) => one === recordedId);
          ws.send(JSON.stringify(own.map(([kind, , ...fields]) => [kind, id, ...fields])));
        }
      });
    });
    await once(server, 'listening');
    await using remote = await connect({ endpoints: `127.0.0.1:${server.address().port}` });
    expect(await converse(remote)).toMatchObject(outcomes);

    // Without the numbers and the session id, which differ from run to run.
    const shapeOf = (message: Message): string =>
      JSON.stringify(message[0] === 'session' ? message.map((field) => typeof field) : message, (_, field) =>
        typeof field === 'number' ? 0 : field,
      );
    expect(requests.map(shapeOf)).toEqual(expect.arrayContaining(sent.map(shapeOf)));
  });
});
