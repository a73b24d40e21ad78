import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { builtUrl, newFolder } from '../../../tooling/vitest/member-setting.ts';
import { typeProblems } from '../../../tooling/vitest/type-problems.ts';

const from = (name) => JSON.stringify(fileURLToPath(builtUrl(name)));
const right = `import { joinCluster } from ${from('node')};
import { createTestCluster } from ${from('node').replace('index.js', 'testing/index.js')};
import { defineStateMachine } from ${from('state-machine')};
import { connect } from ${from('client')};
const seats = defineStateMachine({ initial: { sold: 0 }, commands: { sell: (state) => ++state.sold } });
const machines = { seats };
const connection = await connect({ endpoints: 'localhost' });
const sold: number = (await connection.machine<typeof seats>('seats').apply('sell')).value;
const inferred = await joinCluster({ dir: 'data', id: process.env.ID, peers: process.env.PEERS, machines });
(await inferred.machines.seats.apply('sell')).value satisfies number;
const typed = await joinCluster<{ isOn: boolean }, typeof machines>({ dir: 'data', machines });
(await typed.kv.get('flag'))?.value satisfies { isOn: boolean } | undefined;
(await typed.machines.seats.apply('sell')).value satisfies number;
const loose = await joinCluster<{ name: string }>({ dir: 'data', machines });
(await loose.kv.get('user'))?.value satisfies { name: string } | undefined;
await loose.machines.seats.apply('sell', undefined, { timeoutMs: 1 });
// @ts-expect-error there is no such command
await typed.machines.seats.apply('buy');
// @ts-expect-error one replaces the map, and the other runs beside it
await joinCluster({ dir: 'data', machines, stateMachine: seats });`;

const calls = ['joinCluster', 'joinCluster<{ isOn: boolean }>', 'joinCluster<{ isOn: boolean }, typeof machines>'];
const wrongOptions = {
  "dir: 'data', adminPort: '80'": /'string' is not assignable to type 'number'/,
  "dir: 'data', adminport: 80": /'adminport' does not exist/,
  "id: 'a'": /'dir' is missing/,
};
const wrong = [
  ...Object.entries(wrongOptions).flatMap(([options, cause]) => [
    ...calls.map((call) => [`${call}({ ${options}, machines });`, cause]),
    [`joinCluster({ ${options}, stateMachine: seats });`, cause],
    [`joinCluster({ ${options} });`, cause],
  ]),
  ["joinCluster({ dir: 'data', machines: { seats: 1 } });", /'number' is not assignable to type 'MachineSource'/],
  ["connection.machine<typeof seats>('seats').apply('buy');", /'"buy"' is not assignable/],
  ['createTestCluster({ machines, nwo: 0 });', /'nwo' does not exist/],
];

it('typed values compile together with machines, and the type error for a wrong option names that option', () => {
  const file = join(newFolder(), 'service.mts');
  writeFileSync(file, [...right.split('\n'), ...wrong.map(([call]) => call)].join('\n'));
  const problems = typeProblems(pathToFileURL(file), { exactOptionalPropertyTypes: true });
  const first = right.split('\n').length + 1;
  expect(problems.filter((problem) => Number.parseInt(problem, 10) < first)).toEqual([]);
  for (const [i, [call, cause]] of wrong.entries()) {
    const text = problems.filter((problem) => problem.startsWith(`${first + i}:`)).join('\n');
    expect.soft(text, call).toMatch(cause);
    expect.soft(text, call).not.toMatch(/'(machines|stateMachine)' does not exist/);
  }
});
