import { connect } from 'node:net';

/**
 * Whether a server listens on its first port.
 * @param {import('../catalog.mjs').Place} place
 * @returns {Promise<boolean>}
 */
export function acceptsConnections({ ports: [port = 0] }) {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1').once('error', () => resolve(false));
    socket.once('connect', () => socket.end(() => resolve(true)));
  });
}
