import type { Dial } from '../../../packages/client/src/link.ts';
import { ClientServer } from '../../../packages/client-server/src/index.ts';
import { holdTimeWhile } from '../../vitest/virtual-clock.ts';

/** What has happened at the two ends of one connection. */
class Link {
  /** Frames that were sent and have not been received. */
  toServer = 0;
  toClient = 0;
  /** The server reads nothing until its node has made progress. */
  isPaused = false;
  isClosing = false;
}

/** The client's ends that are open. One has no link until the server's first frame names it. */
const ends = new Set<{ link?: Link }>();
const links: Link[] = [];

const isBusy = ({ link }) =>
  link === undefined || link.isClosing || link.toClient > 0 || (link.toServer > 0 && !link.isPaused);

/** Holds virtual time still while a frame is on its way or a connection opens or closes, however long that really takes. */
export function countFramesInFlight(): void {
  holdTimeWhile(() => [...ends].some(isBusy));
  const { accept } = ClientServer.prototype;
  ClientServer.prototype.accept = function (carrier, options) {
    this.checkRoom();
    const link = new Link();
    const noting = (name, change) => () => {
      Object.assign(link, change);
      carrier[name]();
    };
    carrier.send(`[${links.push(link) - 1}]`, () => {});
    const counting = {
      send(frame, sent) {
        link.toClient++;
        carrier.send(frame, sent);
      },
      pause: noting('pause', { isPaused: true }),
      resume: noting('resume', { isPaused: false }),
      close: noting('close', { isClosing: true }),
      terminate: noting('terminate', { isClosing: true }),
    };
    const connection = accept.call(this, counting, options);
    const receive = (frame) => {
      link.toServer--;
      connection.receive(frame);
    };
    return { ...connection, receive };
  };
}

/** The client's side of `countFramesInFlight`. */
export function counted(dial: Dial): Dial {
  return (url, settings, events) => {
    const end: { link?: Link } = {};
    ends.add(end);
    const wire = dial(url, settings, {
      frame(text) {
        if (end.link === undefined) end.link = links[JSON.parse(text)[0]];
        else {
          end.link.toClient--;
          events.frame(text);
        }
      },
      failed(error) {
        ends.delete(end);
        events.failed(error);
      },
    });
    return {
      get bytesRead() {
        return wire.bytesRead;
      },
      send(frame) {
        end.link.toServer++;
        wire.send(frame);
      },
      sendBytes(frame) {
        end.link.toServer++;
        wire.sendBytes(frame);
      },
      terminate() {
        ends.delete(end);
        wire.terminate();
      },
    };
  };
}
