import type { Transport } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { anyNode } from '../handshake/handshake.js';
import type { Environment } from './environment.js';
import { Outbound } from './outbound.js';

function failureOf(reason: RaftError, { hasTlsFailed }: Outbound): RaftError {
  // Every supported release accepts this target.
  if (reason.details.reason === 'target') return release15.tooOldError('it');
  if (reason.code !== 'RAFT_CONNECTION_FAILED' || !hasTlsFailed) return reason;
  // Somebody runs there, so the caller must not take the address for unused.
  const next = 'check that both nodes have the same TLS settings, and valid certificates from the same authority';
  return new RaftError('RAFT_UNAUTHENTICATED', `TLS fails: ${reason.message.trim()}; ${next}`, { cause: reason });
}

/**
 * Finds out who listens at an address, with a handshake for `anyNode`. The connection is in `open` until it ends, so
 * that a stop can close it.
 */
export function identify(
  { address, port }: { readonly address: string; readonly port: number },
  environment: Environment,
  open: Set<() => void>,
): ReturnType<NonNullable<Transport['identify']>> {
  return new Promise((resolve, reject) => {
    const end = (): void => {
      open.delete(abort);
      outbound.close();
    };
    const abort = (): void => {
      end();
      reject(new RaftError('RAFT_STOPPED', 'this transport was stopped'));
    };
    const ignore = (): void => {};
    const outbound = new Outbound({ id: anyNode, address, port }, { lane: 'control', channel: '' }, environment, {
      onUp(_, { nodeId, description }) {
        end();
        // A node without `describe` expects only the id.
        resolve(description && environment.context.describe ? { id: nodeId, ...description } : nodeId);
      },
      onDown(reason) {
        end();
        reject(failureOf(reason, outbound));
      },
      onIdle: ignore,
      onRenew: ignore,
      onNameFailed: ignore,
      onMoved: ignore,
    });
    open.add(abort);
  });
}
