import type { Lane } from '@raft/base/helpers';
import type { Timer, TransportContext } from '@raft/core';
import { reportCertificateProblems } from './certificate-check.js';
import type { TransportSettings } from './options.js';
import { onCredentialsChange } from './tls.js';

/** Bulk lanes first: if the new certificates are bad, votes and heartbeats are affected last. */
const order: readonly Lane[] = ['snapshot', 'log', 'control'];

/** Renews the open connections after a certificate change, one lane at a time, so that peers stay connected. */
export class Rotation {
  private readonly stopListening: () => void;
  private timer: Timer | undefined;

  /** @param renew replaces the connections of a lane */
  constructor(
    { tls }: TransportSettings,
    private readonly context: TransportContext,
    private readonly renew: (lane: Lane) => void,
  ) {
    const rotate = (): void => {
      reportCertificateProblems(tls, context);
      this.next(order);
    };
    this.stopListening = tls === undefined ? () => {} : onCredentialsChange(tls, rotate);
  }

  stop(): void {
    this.stopListening();
    this.timer?.cancel();
  }

  private next([lane, ...rest]: readonly Lane[]): void {
    this.timer?.cancel();
    if (lane === undefined) return;
    this.renew(lane);
    this.timer = this.context.clock.setTimer(() => this.next(rest), this.context.maxReconnectDelayMs);
  }
}
