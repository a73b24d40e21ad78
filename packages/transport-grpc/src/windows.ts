import type { Settings } from 'node:http2';

/**
 * The flow-control window. With HTTP/2's default of 64 KiB, a snapshot between regions would be very slow, and every
 * large batch of entries would wait for a round trip.
 */
export const windowBytes = 4 * 1024 * 1024;

/** Larger frames mean fewer events for the same bytes. */
export const streamSettings: Settings = { initialWindowSize: windowBytes, maxFrameSize: 1024 * 1024 };
