import type { RaftEvent } from '@raft/core';
import { events } from './api.js';
import { byId, element } from './dom.js';
import { clock } from './format.js';

const shown = 50;
const pauseMs = 2_000;

/** Fields that the line already shows. */
const leftOut = ['before', 'after'];

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.join(', ');
  if (typeof value === 'number') return String(Math.round(value));
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** The name of an event, as in logs and documents, and its values. */
function sentence({ type, data }: RaftEvent): (Node | string)[] {
  const values = Object.entries(data).filter(([name, value]) => value !== null && !leftOut.includes(name));
  return [element('b', {}, [type]), ...values.map(([name, value]) => ` · ${name} ${textOf(value)}`)];
}

/** Shows new events, newest first, while the page is open. */
export async function followEvents(onEvent: () => void): Promise<never> {
  const list = byId('events');
  let last: string | undefined;
  for (;;) {
    try {
      for await (const { id, event } of events(last)) {
        last = id;
        const at = new Date(event.timestamp);
        const time = element('time', { dateTime: at.toISOString(), title: at.toLocaleString() }, [
          clock(event.timestamp),
        ]);
        list.prepend(element('li', {}, [time, element('span', {}, sentence(event))]));
        while (list.children.length > shown) list.lastElementChild?.remove();
        onEvent();
      }
    } catch {
      // The status poll reports an unreachable node.
    }
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}
