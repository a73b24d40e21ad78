import { Session } from 'node:inspector/promises';

/** @typedef {(method: string, params?: object) => Promise<unknown>} Post sends a command of the inspector's protocol to one thread */

/** Connects to the main thread of this process and to its worker threads. @returns {Promise<{ posts: Post[], disconnect(): void }>} */
export async function inspectThreads() {
  const session = new Session();
  session.connect();
  /** @type {Post[]} */
  const posts = [(method, params) => session.post(method, params)];
  /** @type {Map<number, (result: unknown) => void>} */
  const pending = new Map();
  let lastId = 0;
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId } }) => {
    posts.push(
      (method, params) =>
        new Promise((resolve, reject) => {
          pending.set(++lastId, resolve);
          const message = JSON.stringify({ id: lastId, method, params });
          session.post('NodeWorker.sendMessageToWorker', { sessionId, message }).catch(reject);
        }),
    );
  });
  session.on('NodeWorker.receivedMessageFromWorker', ({ params }) => {
    const { id, result } = JSON.parse(params.message);
    pending.get(id)?.(result);
    pending.delete(id);
  });
  await session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  return { posts, disconnect: () => session.disconnect() };
}
