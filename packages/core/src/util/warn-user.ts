import { type Logger, silentLogger } from '@raft/base';

/**
 * Logs a mistake in the user's own code. A node is silent without a logger, so the message then becomes a process
 * warning.
 */
export function warnUser(logger: Logger, message: string): void {
  if (logger === silentLogger) process.emitWarning(message, 'RaftStateMachineWarning');
  else logger.warn({}, message);
}
