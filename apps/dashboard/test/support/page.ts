import { adminServer } from '@raft/admin-http';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { KvStateMachine } from '@raft/kv';
import type { Locator, Page } from 'playwright-core';
import { onTestFinished } from 'vitest';

/** A member with the map on an in-process network, which is stopped after the test. */
export function newMember(nodeId = 'n1', port = 1, options = {}, network = new MemoryNetwork()) {
  const node = new RaftNode({
    nodeId,
    peers: [{ id: nodeId, address: 'memory', port }],
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: memoryTransport({ network, port }),
    ...options,
  });
  onTestFinished(() => node.stop({ graceful: false }));
  return node;
}

export async function serve(node, options = {}) {
  const server = adminServer(node, { port: 0, ...options });
  onTestFinished(() => server.stop());
  await server.start();
  return server;
}

/** What an operator does on a page. */
export function operate(page: Page) {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  return {
    page,
    button,
    dialog: page.locator('dialog[open]'),
    notice: page.locator('.notice'),
    go: (route: string) => page.evaluate(`location.hash = '#/${route}'`),
    press: (name: string | RegExp) => button(name).click(),
    fill: (label: string | RegExp, text: string) => page.getByLabel(label).fill(text),
    sees: (text: string | RegExp) => page.getByText(text).first().waitFor(),

    /**
     * Two clicks at one place, whatever is there by then. They are 300 ms apart by the page's clock, however busy the
     * machine is, and do not say that they are a double click.
     */
    async clickTwice(target: Locator) {
      await target.click({ trial: true });
      await target.evaluate(async (element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        element.click();
        await new Promise((resolve) => setTimeout(resolve, 300));
        document.elementFromPoint(x + width / 2, y + height / 2).click();
      });
    },

    /** The next write takes effect, and its response is lost. */
    loseResponse: () => page.route('**/apply', (route) => route.fetch().then(() => route.abort()), { times: 1 }),

    /** Whether all of an element is inside the window. */
    isInWindow: (target: Locator) =>
      target.evaluate((element) => {
        const { top, bottom } = element.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight;
      }),

    /** Holds back the answers to the page's writes, which take effect at once, until `release`. */
    async slowLink() {
      let release: () => void;
      const released = new Promise<void>((resolve) => (release = resolve));
      const link = { writes: 0, release };
      await page.route('**/apply', async (route) => {
        const response = await route.fetch();
        link.writes++;
        await released;
        await route.fulfill({ response });
      });
      return link;
    },
  };
}
