import * as security from '@raft/security';
import { type TransportMatrix, transportMatrix } from '@raft/testing/transport';
import { describe, it } from 'vitest';

/** The groups of the kit that flood a connection. */
const floods = ['pressure', 'hostile bytes'];

/** The transport kit over a plain wire, which includes the cases of TLS and secrets; or its floods and the other wires. */
export function transportKit(name: string, create: TransportMatrix['create'], part: 'quick' | 'slow'): void {
  const effort = Number(process.env.RAFT_TRANSPORT_EFFORT ?? 1);
  const run = (isPlain: boolean, hasGroup: (title: string) => boolean) => {
    const isWanted = (title: string) =>
      title.startsWith(`${name} `) ? title.startsWith(`${name} plain conforms`) === isPlain : hasGroup(title);
    const runner = { it, describe: (title: string, define: () => void) => isWanted(title) && describe(title, define) };
    transportMatrix({ name, create, security, effort, all: effort > 1 }, runner);
  };
  run(true, (title) => floods.includes(title) === (part === 'slow'));
  if (part === 'slow') run(false, () => true);
}
