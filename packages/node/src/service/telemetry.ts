import type { Logger } from '@raft/core';
import type { Telemetry } from '../thread/protocol.js';
import { recordSpans } from './tracing.js';

/** Passes a line or spans of the member's thread to the application. It never rejects. */
export async function deliver(message: Telemetry, logger: Logger | undefined): Promise<void> {
  try {
    if (message.type === 'spans') await recordSpans(message);
    else if (message.type === 'stderr') process.stderr.write(message.line);
    else logger?.[message.level](JSON.parse(message.fields), message.message);
  } catch {
    // Ignore errors of the application's logger or SDK, since the application could not catch them here.
  }
}
