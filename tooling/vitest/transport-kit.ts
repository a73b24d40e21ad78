import * as security from '@raft/security';
import { type TransportMatrix, transportMatrix } from '@raft/testing/transport';
import { describe, it } from 'vitest';

/** The transport kit over a plain wire, which includes the cases of TLS and secrets, or again over the other wires. */
export function transportKit(name: string, create: TransportMatrix['create'], part: 'quick' | 'slow'): void {
  const effort = Number(process.env.RAFT_TRANSPORT_EFFORT ?? 1);
  const isWanted = (title: string) =>
    !title.startsWith(`${name} `) || title.startsWith(`${name} plain conforms`) === (part === 'quick');
  const runner = { it, describe: (title: string, define: () => void) => isWanted(title) && describe(title, define) };
  transportMatrix({ name, create, security, effort, all: effort > 1 }, runner);
}
