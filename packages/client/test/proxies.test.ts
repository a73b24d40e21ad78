// @module-tag variant

import { once } from 'node:events';
import { createServer, ServerResponse } from 'node:http';
import { RaftError } from '@raft/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { foreignAnswers } from '../../../tooling/vitest/gateway.ts';
import { connect } from '../src/index.js';
import { settingsOf } from '../src/options.js';
import { Router } from '../src/router.js';
import { ScriptedNode } from './support/scripted-node.js';

/** Answers the next handshakes as `kinds` says, and passes later ones to the node. */
async function gatewayTo(node: ScriptedNode, kinds: string[]) {
  const server = createServer().on('upgrade', (message, socket, head) => {
    socket.on('error', () => {});
    if (kinds.length === 0) {
      return node.server.handleUpgrade(message, socket, head, (ws) => node.server.emit('connection', ws));
    }
    const response = new ServerResponse(message).on('finish', () => socket.end());
    response.assignSocket(socket);
    foreignAnswers[kinds.shift()](response, message);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${server.address().port}`;
}

describe("a gateway's response to the handshake", () => {
  it.each(Object.keys(foreignAnswers))('fails no call of a client that has been connected: %s', async (kind) => {
    const node = await ScriptedNode.start();
    const kinds = [];
    const remote = await connect({ endpoints: await gatewayTo(node, kinds), readTimeoutMs: 60_000 });
    onTestFinished(() => remote.close({ timeoutMs: 0 }));
    const failed = vi.fn();
    remote.read('count').catch(failed);
    await expect.poll(() => node.got('read')).toHaveLength(1);
    kinds.push(kind);
    node.cut();
    await expect.poll(() => node.got('read').length + failed.mock.calls.length).toBe(2);
    expect(failed).not.toHaveBeenCalled();
  });

  it.each(['200 with HTML', '401 with JSON', '404 with a problem', 'a redirect to a login page'])(
    'fails the first connection at once: %s',
    async (kind) => {
      const endpoints = await gatewayTo(await ScriptedNode.start(), [kind]);
      await expect(connect({ endpoints })).rejects.toMatchObject({ code: 'RAFT_INVALID_CONFIG' });
    },
  );

  it('is waited out at the first connection if it says that the gateway is busy', async () => {
    const kinds = ['429 with JSON', '503 with a problem'];
    const remote = await connect({
      endpoints: await gatewayTo(await ScriptedNode.start(), kinds),
      connectTimeoutMs: 60_000,
    });
    await remote.close();
    expect(kinds).toEqual([]);
  });
});

describe('attempts that get no response', () => {
  const balancer = 'http://balancer.test';

  /** A router in virtual time, whose attempts are silent until the test ends them. */
  function routerTo(endpoints, attempts = []) {
    if (!vi.isFakeTimers()) vi.useFakeTimers();
    const dial = (url, _, { frame, failed }) => {
      const status = {
        nodeId: 'a',
        clusterId: 'c',
        term: 1,
        leader: 'a',
        index: 0,
        members: 3,
        urls: endpoints,
        release: 14,
      };
      const attempt = { url, isOpen: true, failed, answer: () => frame(JSON.stringify([['status', status]])) };
      attempt.isExtra = attempts.some(({ isOpen }) => isOpen);
      attempts.push(attempt);
      return { bytesRead: 0, send() {}, terminate: () => Object.assign(attempt, { isOpen: false }) };
    };
    const listener = { moved() {}, status() {}, rejected: vi.fn(), searched: vi.fn() };
    const router = new Router(settingsOf({ endpoints }), dial, listener);
    onTestFinished(() => {
      router.close();
      vi.useRealTimers();
    });
    router.search();
    return { router, listener, attempts, open: () => attempts.filter(({ isOpen }) => isOpen) };
  }

  it('are joined by another every half second, of which the oldest and the two newest stay open', () => {
    const { router, attempts, open } = routerTo([balancer]);
    vi.advanceTimersByTime(3_000);
    expect(attempts).toHaveLength(7);
    expect(open()).toEqual([attempts[0], attempts[5], attempts[6]]);
    attempts[6].answer();
    expect(open()).toEqual([attempts[6]]);
    expect(router.link.isLeader).toBe(true);
  });

  it('are joined by only six at first, and then by one every 30 s', () => {
    const { attempts } = routerTo([balancer]);
    const extra = () => attempts.filter(({ isExtra }) => isExtra).length;
    vi.advanceTimersByTime(30_000);
    expect(extra()).toBe(6);
    vi.advanceTimersByTime(60_000);
    expect(extra()).toBe(8);
  });

  it('are joined by six again, spread over a longer time, when a member hangs after an outage', () => {
    const { attempts, open } = routerTo([balancer]);
    vi.advanceTimersByTime(8_000);
    open()[0].answer();
    attempts.length = 0;
    vi.advanceTimersByTime(5_000);
    expect(attempts.length).toBeLessThan(7);
    vi.advanceTimersByTime(10_000);
    expect(attempts.filter(({ isExtra }) => isExtra).length).toBeGreaterThanOrEqual(6);
  });

  it('let a member that accepts 50 connections a second serve 60 clients again after a pause', () => {
    const backlog = [];
    const routers = Array.from({ length: 60 }, () => routerTo([balancer], backlog).router);
    vi.advanceTimersByTime(8_000);
    for (let ms = 0; ms < 20_000; ms += 20) {
      backlog.shift()?.answer();
      for (const router of routers) if (router.link !== null) router.close();
      vi.advanceTimersByTime(20);
    }
    expect(backlog).toHaveLength(0);
    expect(routers.every(({ knowsCluster }) => knowsCluster)).toBe(true);
  });

  it('do not end because a later one fails, so that a slow network still connects', () => {
    const { router, attempts } = routerTo([balancer]);
    vi.advanceTimersByTime(500);
    attempts[1].failed(new RaftError('RAFT_CONNECTION_FAILED', 'HTTP 503'));
    attempts[0].answer();
    expect(router.link).not.toBeNull();
  });

  it('end when a later one has its token rejected', () => {
    const { router, listener, attempts, open } = routerTo([balancer]);
    vi.advanceTimersByTime(500);
    attempts[1].failed(new RaftError('RAFT_UNAUTHENTICATED', 'wrong token'));
    expect(open()).toEqual([]);
    expect(listener.searched).toHaveBeenCalled();
    expect(router.rejection().code).toBe('RAFT_UNAUTHENTICATED');
  });

  it("stay single at a member's own URL", () => {
    const urls = ['a', 'b', 'c'].map((id) => `http://${id}.test`);
    const { attempts, open } = routerTo(urls);
    for (const attempt of [...attempts]) attempt.answer();
    vi.advanceTimersByTime(4_000);
    expect(open().map(({ url }) => url)).toEqual([urls[0], ...urls]);
  });
});
