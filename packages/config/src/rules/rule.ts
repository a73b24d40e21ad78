import type { ResolvedConfig } from '../schema/config.js';

/** A condition between keys: required, or advised. */
export interface Rule {
  /** The key under which it is reported and documented. */
  readonly key: string;
  /** Completes "must …", or "should …" for advice. Messages add the value of each key named in backquotes. */
  readonly must: string;
  readonly holds: (config: ResolvedConfig) => boolean;
  /** It only asks for a registry, so a discovery that is given in code satisfies it. */
  readonly needsRegistry?: true;
  /** A command that only opens the store, perhaps in an emergency, need not meet it. */
  readonly concernsRunningNode?: true;
  /** For advice that needs no action. */
  readonly severity?: 'note';
}

const mentioned = /`([a-z_.]+)`/g;

/** The other keys that the rule depends on. */
export const keysIn = ({ must }: Rule): string[] => [...must.matchAll(mentioned)].map(([, path = '']) => path);

/** Whether the members' port has certificates. */
export const usesTls = ({ security }: ResolvedConfig): boolean => security.enable_tls || security.enable_mtls;
