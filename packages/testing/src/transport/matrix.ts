import type { Transport } from '@raft/core';
import { withoutLeftOut } from '../kit/left-out.js';
import { nodeTestRunner, type TestRunner } from '../storage/runner.js';
import { type CertificateTools, makeCertificates } from './certificates.js';
import { transportConformance } from './conformance.js';
import type { TransportSettings } from './fixture.js';

/** The options of a transport that these tests vary, besides those of the kit. */
export interface MatrixSettings extends TransportSettings {
  readonly compression: { readonly enabled: boolean; readonly thresholdBytes: number };
}

export interface TransportMatrix {
  /** The transport's name, for test titles. */
  readonly name: string;
  create(settings: MatrixSettings): Transport;
  /** The module `@raft/security`. */
  readonly security: CertificateTools;
  /** Every combination instead of a sample. Default false. */
  readonly all?: boolean;
  /** See `TransportConformance`. */
  readonly effort?: number;
}

type Protection = 'plain' | 'with a cluster secret' | 'with mutual TLS';

const sample: readonly (readonly [Protection, boolean])[] = [
  ['plain', false],
  ['with a cluster secret', true],
  ['with mutual TLS', false],
];
const everything = sample.flatMap(([protection]) => [[protection, false] as const, [protection, true] as const]);

/** Runs the kit with each option that changes the bytes on the wire: TLS, a cluster secret, compression. */
export function transportMatrix(options: TransportMatrix, runner: TestRunner = nodeTestRunner): void {
  const { name, create, security, all = false, effort = 1 } = options;
  let made: ReturnType<typeof makeCertificates> | undefined;
  const certificates = () => {
    made ??= makeCertificates(security);
    return made;
  };
  for (const [protection, enabled] of all ? everything : sample) {
    const compression = { enabled, thresholdBytes: 100 };
    const setup = async () => {
      const protect = await protections[protection](certificates);
      return { create: (settings: TransportSettings) => create({ compression, ...protect(settings), ...settings }) };
    };
    const title = `${name} ${protection}${enabled ? ', with compression' : ''}`;
    // The TLS and secret cases set their own options, so they run only once, and the matrix leaves nothing out.
    const isFirst = protection === 'plain' && !enabled;
    const capabilities = { clusterSecret: isFirst, completeFlush: !enabled };
    transportConformance(
      { name: title, setup, capabilities, effort, ...(isFirst && { certificates }) },
      withoutLeftOut(runner),
    );
  }
}

type Protect = (settings: TransportSettings) => Pick<TransportSettings, 'tls' | 'clusterSecret'>;

const protections: Readonly<
  Record<Protection, (certificates: () => ReturnType<typeof makeCertificates>) => Promise<Protect>>
> = {
  plain: async () => () => ({}),
  'with a cluster secret': async () => () => ({ clusterSecret: 'known to every node of the test' }),
  'with mutual TLS': async (certificates) => {
    const { trusted } = await certificates();
    return ({ nodeId }) => {
      const credentials = trusted[nodeId];
      if (credentials === undefined) throw new Error(`the tests have no certificate for ${nodeId}`);
      return { tls: { credentials } };
    };
  },
};
