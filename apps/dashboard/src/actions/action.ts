import type { MembershipResult } from '@raft/base';
import { Refusal } from '../refusal.js';

/** The members are no longer those for which a plan was made. */
export class MembersChanged extends Refusal {
  constructor() {
    super('The members have changed since this dialog was opened. Nothing was done.');
  }
}

export type Values = Readonly<Record<string, string>>;

export interface Field {
  readonly name: string;
  readonly label: string;
  readonly initial: string;
  /** With choices, the field is a list. */
  readonly choices?: readonly string[];
  readonly isPort?: boolean;
  /** What is wrong with a value, as a sentence. */
  problem?(value: string): string | undefined;
}

/** What only the leader knows of a node that is to be added. */
export type Forecast = Pick<MembershipResult, 'zone' | 'waitsForVacancy'>;

/** What an action would do. */
export interface Plan {
  readonly effect: string;
  /** The voters afterwards. Default: the same. */
  readonly voters?: readonly string[];
  /** Has the leader check the change without making it. */
  check?(): Promise<Forecast>;
  /** Returns the result in a sentence. */
  run(): Promise<string>;
}

export interface Action {
  readonly label: string;
  readonly title: string;
  /** Why it is disabled. */
  readonly blocked: string | null;
  readonly fields?: readonly Field[];
  /** What must be typed, for a change that is hard to undo. */
  readonly confirmWord?: string;
  /** For a change of the members: it differs whenever the plan may. */
  readonly basis?: string;
  plan(values: Values): Plan;
}
