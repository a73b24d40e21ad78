import { fileURLToPath } from 'node:url';
import type { Server } from '@grpc/grpc-js';
import { checkLibrary } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { protoFile } from '@raft/wire/grpc';

/**
 * Adds server reflection, for tools such as grpcurl. Throws `RAFT_INVALID_CONFIG` if its optional packages are missing.
 */
export async function addReflection(server: Server): Promise<void> {
  const { ReflectionService, loadSync } = await load();
  const definition = loadSync(fileURLToPath(protoFile), { keepCase: true });
  const { withStandardMapEntries } = await import('./map-entries.js');
  // All types share one list of descriptors.
  const lists = new Set(Object.values(definition).map(({ fileDescriptorProtos }) => fileDescriptorProtos));
  for (const files of lists) {
    if (Array.isArray(files)) files.splice(0, files.length, ...files.map(withStandardMapEntries));
  }
  new ReflectionService(definition).addToServer(server);
}

async function load() {
  checkLibrary('@grpc/reflection', { from: 1, to: 1 }, import.meta.url);
  try {
    // Await each import directly, so that bundlers treat it as optional.
    const { ReflectionService } = await import('@grpc/reflection');
    const { loadSync } = await import('@grpc/proto-loader');
    return { ReflectionService, loadSync };
  } catch (cause) {
    const message = 'reflection needs two more packages: npm install @grpc/reflection @grpc/proto-loader';
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
}
