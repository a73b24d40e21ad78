import { stripVTControlCharacters } from 'node:util';
import { runCaptured } from '../../processes/command.mjs';

const reportEveryMs = 15_000;
const maxDetailLength = 80;

/**
 * Like `runCaptured`, for a command that can take minutes. It reports the time so far on stderr, with the command's
 * latest line if that is new.
 * @param {string} activity such as "installing"
 * @param {import('../../processes/command.mjs').Command} command
 */
export async function runWithProgress(activity, command) {
  let seconds = 0;
  let latest = '';
  const timer = setInterval(() => {
    seconds += reportEveryMs / 1_000;
    process.stderr.write(`still ${activity} (${seconds} s)${latest && `: ${latest}`}\n`);
    latest = '';
  }, reportEveryMs);
  try {
    return await runCaptured(command, (chunk) => {
      const lines = stripVTControlCharacters(chunk.toString())
        .trim()
        .split(/[\r\n]+/);
      latest = lines.at(-1)?.trim().slice(0, maxDetailLength) || latest;
    });
  } finally {
    clearInterval(timer);
  }
}
