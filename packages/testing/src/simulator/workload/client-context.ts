import type { Host } from '../model.js';
import type { Histories } from './histories.js';
import type { Command } from './objects.js';

/** What clients with sessions share with the plain clients. */
export interface ClientContext {
  readonly histories: Histories;
  someHost(): Host | null;
  command(plain: boolean): Command;
  begin(host: Host, then: () => void, lost: () => void): { settle(outcome: () => void): void };
  checkResult(command: Command, index: number): void;
  acknowledge(index: number): void;
}
