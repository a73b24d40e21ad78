import { Server } from 'node:tls';
import { onTestFinished } from 'vitest';

/** For the rest of the test, every TLS server drops the intermediates that a client has sent, as those of Node 24.21 and 26.8 do. */
export function hideChains(): void {
  const { emit } = Server.prototype;
  Server.prototype.emit = function (event, ...args) {
    if (event === 'secureConnection') {
      const [socket] = args;
      const ownOnly = socket.getPeerX509Certificate();
      // That call empties the chain on most Nodes. On the others, both views of it are cut.
      if (socket.getPeerX509Certificate()?.issuerCertificate !== undefined) {
        const { getPeerCertificate } = socket;
        socket.getPeerCertificate = () => getPeerCertificate.call(socket);
        socket.getPeerX509Certificate = () => Object.defineProperty(ownOnly, 'issuerCertificate', { value: undefined });
      }
    }
    return emit.call(this, event, ...args);
  };
  onTestFinished(() => void Reflect.deleteProperty(Server.prototype, 'emit'));
}

/** For `describe.each`: a name, and a hook for `beforeEach`. */
export const chainViews = [
  ['as Node shows them', (): void => {}],
  ['hidden', hideChains],
] as const;
