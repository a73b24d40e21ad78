import { base64 } from './frames.mjs';

/**
 * The elements of a gRPC stream with checksums, in base64: each frame alone, and then all of them in one element.
 * @param {import('./checkout.mjs').Loader} load
 * @param {readonly import('./frames.mjs').GoldenFrame[]} golden
 * @returns {Promise<string[]>}
 */
export async function writeGrpcElements(load, golden) {
  const { Checksums } = await load('transport-grpc/checksums');
  const checksums = new Checksums();
  // A side goes on sending checksums only once it has received one.
  checksums.verify(Buffer.concat(new Checksums().seal([])));
  const frames = golden.map(({ grpc }) => Buffer.from(grpc, 'base64'));
  const elements = [...frames.map((frame) => [frame]), frames];
  return elements.map((element) => base64(Buffer.concat(checksums.seal(element))));
}
