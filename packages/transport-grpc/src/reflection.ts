import { fileURLToPath } from 'node:url';
import type { Server } from '@grpc/grpc-js';
import { RaftError } from '@raft/core';
import { protoFile } from '@raft/wire';

/**
 * Lets tools such as grpcurl ask for the services. Throws `RAFT_INVALID_CONFIG` when the packages that only this needs are not
 * installed.
 */
export async function addReflection(server: Server): Promise<void> {
  const { ReflectionService, loadSync } = await load();
  new ReflectionService(loadSync(fileURLToPath(protoFile), { keepCase: true })).addToServer(server);
}

async function load() {
  try {
    // Each awaited directly: only then does a bundler see that it may be missing.
    const { ReflectionService } = await import('@grpc/reflection');
    const { loadSync } = await import('@grpc/proto-loader');
    return { ReflectionService, loadSync };
  } catch (cause) {
    const message = 'reflection needs two more packages: npm install @grpc/reflection @grpc/proto-loader';
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
}
