import type { Frame } from './carrier.js';

/** Splits a byte stream into frames. */
export interface FrameSource {
  /** The largest payload to accept. */
  maxPayloadBytes: number;
  /** Takes bytes as they arrive. They must not change afterwards. */
  push(bytes: Buffer): void;
  /** The next frame, or undefined if more bytes are needed. Throws on invalid framing. */
  next(): Frame | undefined;
}

/** Delivers frames one by one. Can be paused. */
export class FramePump {
  private paused = false;
  private stopped = false;

  /** @param onBroken called once on invalid framing; no frames follow */
  constructor(
    readonly source: FrameSource,
    private readonly onFrame: (frame: Frame) => void,
    private readonly onBroken: (error: Error) => void,
  ) {}

  push(bytes: Buffer): void {
    this.source.push(bytes);
    this.run();
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
    this.run();
  }

  /** Discards the remaining frames. */
  stop(): void {
    this.stopped = true;
  }

  private run(): void {
    while (!this.paused && !this.stopped) {
      const frame = this.nextFrame();
      if (frame === undefined) return;
      this.onFrame(frame);
    }
  }

  private nextFrame(): Frame | undefined {
    try {
      return this.source.next();
    } catch (error) {
      this.stop();
      this.onBroken(error as Error);
      return undefined;
    }
  }
}
