import type { RaftEvent } from '@raft/core';

interface NumberedEvent {
  readonly id: string;
  readonly event: RaftEvent;
}

/** The events in a stream of server-sent events. */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<NumberedEvent> {
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true });
    const parts = text.split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      const { id, data } = Object.fromEntries(part.split('\n').map(fieldOf));
      if (id !== undefined && data !== undefined) yield { id, event: JSON.parse(data) };
    }
  }
}

/** `name: value`; a comment has no name. */
function fieldOf(line: string): [string, string] {
  const colon = line.indexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1).trimStart()];
}
