import type { RaftEvent } from '@raft/core';

/** The stream of every release begins with this comment. */
export const greeting = ': events of this node';

/** The events in a member's stream of server-sent events. Throws for any other stream, and for one that ends within an event. */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<RaftEvent> {
  const decoder = new TextDecoder();
  let text = '';
  let isGreeted = false;
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true });
    const parts = text.split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      isGreeted ||= part === greeting;
      const { id, data } = Object.fromEntries(part.split('\n').map(fieldOf));
      if (data === undefined) continue;
      if (!isGreeted) throw new Error('the stream is not from the admin API; check the URL, and any proxy');
      if (id !== undefined) yield JSON.parse(data);
    }
  }
  if (!isGreeted || text !== '') throw new Error('the stream of events was cut off');
}

/** `name: value`; a comment has no name. */
function fieldOf(line: string): [string, string] {
  const colon = line.indexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1).trimStart()];
}
