import { expect, it } from 'vitest';
import { attemptsText, errorLine } from '../../src/client/job-display.js';

const issues = JSON.stringify([{ code: 'invalid', message: '"to" is missing' }, { message: 'other' }], null, 2);

it.each([
  ['Error: refused\r\nby the server', 'Error: refused'],
  [`Error: ${issues}`, 'Error: "to" is missing'],
  [issues.slice(0, -12), '"to" is missing'],
  ['Error: {\n  "status": 503\n}', 'Error: { "status": 503 }'],
  ['Error: \nInvalid query:\n\n  no such table', 'Error: Invalid query: no such table'],
  ['Error: <html>\n<title>Bad gateway</title>', 'Error: <html> <title>Bad gateway</title>'],
  ['\n\nrefused', 'refused'],
  ['', ''],
])('the error %j is listed as %j', (error, line) => {
  expect(errorLine(error)).toBe(line);
  expect(errorLine(`${error}\n    at send (mail.js:1:1)`)).toBe(line);
});

it.each([
  [{ state: 'waiting', attempt: 0, failures: 0, attempts: 2 }, '0 of 2'],
  [{ state: 'active', attempt: 2, failures: 1, attempts: 2 }, '2 of 2'],
  [{ state: 'active', attempt: 4, failures: 0, attempts: 2 }, '1 of 2 (4 deliveries)'],
  [{ state: 'dead', attempt: 1, failures: 0, attempts: 1 }, '0 of 1 (1 delivery)'],
  [{ state: 'completed', attempt: 3 }, '3'],
  [{ state: 'completed' }, undefined],
])('the attempts of %j are listed as %j', (job, text) => {
  expect(attemptsText(job, ' of ')).toBe(text);
});
