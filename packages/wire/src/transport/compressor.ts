import { compressMessage } from '../compression.js';
import { type Carrier, FrameKind, frameOf } from './carrier.js';
import type { TransportSettings } from './options.js';

/** Compresses frames. Shared by the whole transport, so a message to several followers is compressed once. */
export class Compressor {
  private readonly results = new WeakMap<Buffer, Promise<Buffer>>();

  constructor(
    private readonly carrier: Carrier,
    private readonly settings: TransportSettings['compression'],
  ) {}

  /** Whether the frame is worth compressing. */
  suits(frame: Buffer): boolean {
    return this.settings.enabled && frame.length - this.carrier.headerBytes >= this.settings.thresholdBytes;
  }

  /** Returns the compressed frame, or the original if compression fails or saves nothing. */
  compress(frame: Buffer): Promise<Buffer> {
    const known = this.results.get(frame);
    if (known !== undefined) return known;
    const result = this.smaller(frame);
    this.results.set(frame, result);
    return result;
  }

  private async smaller(frame: Buffer): Promise<Buffer> {
    const { headerBytes } = this.carrier;
    try {
      const payload = await compressMessage(frame.subarray(headerBytes), this.settings.level);
      if (payload.length + headerBytes >= frame.length) return frame;
      return frameOf(this.carrier, FrameKind.message, payload, true);
    } catch {
      // The compressor ran out of memory: send the frame uncompressed.
      return frame;
    }
  }
}
