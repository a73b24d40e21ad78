import { expect, test } from 'vitest';
import { LineProgram } from '../../processes/line-program.mjs';

const echo = `
  require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { method, value } = JSON.parse(line);
    if (method === 'end') process.exit(3);
    console.log(JSON.stringify(value));
  });`;

test('answers come in the order of the requests, and the end of the program fails those that are left', async () => {
  const program = new LineProgram(process.execPath, ['-e', echo]);
  const answers = [1, 'two', { three: 3 }].map((value) => program.ask({ method: 'echo', value }));
  expect(await Promise.all(answers)).toEqual([1, 'two', { three: 3 }]);
  await expect(program.ask({ method: 'end' })).rejects.toThrow('ended with code 3');
});
