/** Runs the auction of docs/guides/state-machine-class.md, and its stream for browsers, as they are printed. */
import { EventEmitter } from 'node:events';
import { Readable } from 'node:stream';
import { memoryStorage, RaftError, RaftNode } from '@raft/core';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { after } from '../../../packages/core/test/node/support/clock.js';
import { addressOf, TestCluster, until } from '../../../packages/core/test/node/support/cluster.js';
import { printedProgram } from '../../verify/install/manual.mjs';
import { classIn } from './classes.ts';

const printed = (name) => printedProgram(name, 'state-machine-class.md', 'ts');
const Auction = classIn(printed('auction.mts'), 'Auction');
const live = ts.transpile(printed('live.mts').replace(/^import .*|^export /gm, ''), { target: ts.ScriptTarget.ES2025 });
const sendEvents = new Function('RaftError', `${live}; return sendEvents;`)(RaftError);

/** Does what an `EventSource` does, with one connection at a time. */
class Browser {
  events = [];
  lastId = '';
  isConnected = false;

  connect(node) {
    const response = Object.assign(new EventEmitter(), {
      writeHead: () => response,
      write: (message) => {
        const { event, id, data } = Object.fromEntries(
          [...message.matchAll(/^(\w+): ?(.*)$/gm)].map((line) => line.slice(1)),
        );
        this.lastId = id;
        if (data) this.events = [...(event === 'all' ? [] : this.events), ...JSON.parse(data)];
      },
      end: () => (this.isConnected = false),
    });
    this.isConnected = true;
    void sendEvents(node, { headers: this.lastId ? { 'last-event-id': this.lastId } : {} }, response);
  }

  get bids() {
    return this.events.map(({ cents, isSold }) => (isSold ? `sold for ${cents}` : cents));
  }
}

async function startAuction() {
  const cluster = new TestCluster(['a', 'b', 'c']);
  await Promise.all([...'abc'].map((id) => cluster.start(id, { stateMachine: new Auction() })));
  const leader = await cluster.leader();
  await until(() => leader.clusterInfo().applicationVersion === 2);
  return { cluster, leader, followers: [...cluster.nodes.values()].filter((node) => node !== leader) };
}

it('a browser gets every event once, through the death of its member, which is the leader', async () => {
  const { cluster, leader, followers } = await startAuction();
  await using _ = cluster;
  await leader.apply(100);
  const browser = new Browser();
  browser.connect(leader);
  await followers[0].apply(200);
  await expect(leader.apply(299)).rejects.toThrow('bid at least 300');
  await until(() => browser.bids.length === 2);
  await leader.stop({ graceful: false });
  await until(() => !browser.isConnected && followers.some(({ isLeader }) => isLeader));
  await followers[0].apply(300);
  await followers[1].catchUp();
  browser.connect(followers[1]);
  await followers[1].apply(400);
  await after(62_000);
  expect(browser.bids).toEqual([100, 200, 300, 400, 'sold for 400']);
  await expect(followers[0].apply(900)).rejects.toThrow('has ended');
});

it('the stream ends without a quorum', async () => {
  const { cluster, leader, followers } = await startAuction();
  await using _ = cluster;
  const browser = new Browser();
  browser.connect(followers[0]);
  await after(3_000);
  expect(browser.isConnected).toBe(true);
  await Promise.all([leader, followers[1]].map((node) => node.stop({ graceful: false })));
  await after(5_000);
  expect(browser.isConnected).toBe(false);
});

it('after a restore, a browser starts over, and loses the bids that the cluster has lost', async () => {
  const { cluster, leader } = await startAuction();
  await using _ = cluster;
  const browser = new Browser();
  browser.connect(leader);
  await leader.apply(100);
  const backup = [];
  for await (const chunk of leader.backup()) backup.push(chunk);
  await leader.apply(200);
  await until(() => browser.bids.length === 2);
  await Promise.all([...cluster.nodes.values()].map((node) => node.stop()));
  await using restored = new TestCluster(['z']);
  const storage = memoryStorage();
  const { address, port } = addressOf('z');
  await RaftNode.restore(Readable.from(backup), storage, { address, port, nodeId: 'z', alone: true });
  const node = await restored.start('z', { storage, stateMachine: new Auction() });
  await node.barrier();
  browser.connect(node);
  await until(() => !browser.isConnected);
  browser.connect(node);
  await after(100);
  // Cluster time jumps forward at a restore, which ends the auction.
  expect(browser.bids).toEqual([100, 'sold for 100']);
});
