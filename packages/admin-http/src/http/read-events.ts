import type { RaftEvent } from '@raft/core';

/** The stream of every release begins with this comment. */
export const greeting = ': events of this node';

/**
 * The events in a stream of server-sent events. Throws unless it begins with the greeting or a well-formed event, and if it
 * ends within an event.
 */
export async function* readEvents(body: ReadableStream<Uint8Array>): AsyncGenerator<RaftEvent> {
  const decoder = new TextDecoder();
  let text = '';
  let isRecognized = false;
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true });
    const parts = text.split('\n\n');
    text = parts.pop() ?? '';
    for (const part of parts) {
      isRecognized ||= part === greeting;
      const { id, data } = Object.fromEntries(part.split('\n').map(fieldOf));
      if (data === undefined) continue;
      isRecognized ||= id !== undefined && isEvent(data);
      if (!isRecognized) throw foreign('its first event lacks an id, or JSON data with a "type"');
      if (id !== undefined) yield JSON.parse(data);
    }
  }
  if (text !== '') throw new Error('the stream of events was cut off: it does not end with an empty line');
  if (!isRecognized) throw foreign(`it has neither an event nor the comment "${greeting}"`);
}

function foreign(reason: string): Error {
  return new Error(`the stream is not from the admin API (${reason}); check the URL, and any proxy`);
}

function isEvent(data: string): boolean {
  try {
    return typeof JSON.parse(data).type === 'string';
  } catch {
    return false;
  }
}

/** `name: value`; a comment has no name. */
function fieldOf(line: string): [string, string] {
  const colon = line.indexOf(':');
  return [line.slice(0, colon), line.slice(colon + 1).trimStart()];
}
