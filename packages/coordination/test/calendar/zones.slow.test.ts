import { execFileSync } from 'node:child_process';
import { CronExpressionParser } from 'cron-parser';
import { expect, it } from 'vitest';
import { Schedule } from '../../src/calendar/schedule.ts';

const minuteMs = 60_000;
const hourMs = 3_600_000;
const dayMs = 86_400_000;

/** Gives the local time of an instant as if it were UTC. Unlike the schedule, it reads the date and not the offset. */
function localClock(timeZone) {
  const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
  return (time) => Date.parse(`${format.format(time).replace(' ', 'T')}Z`);
}

it('around every change of the clocks in every zone, a daily time has one tick a day, and an hourly one follows the clocks', () => {
  let changes = 0;
  for (const zone of Intl.supportedValuesOf('timeZone')) {
    const local = localClock(zone);
    const offsetAt = (time) => local(time) - time;
    for (let start = Date.UTC(2027, 0, 1); start < Date.UTC(2028, 0, 1); start += 7 * dayMs) {
      const shift = offsetAt(start + 7 * dayMs) - offsetAt(start);
      if (shift === 0) continue;
      changes++;
      const first = Math.floor(local(start) / dayMs) * dayMs - dayMs;
      for (const hour of [22, 23, 0, 1, 2, 3, 4, 12]) {
        for (const minute of [0, 15, 50]) {
          const wanted = (day) => first + day * dayMs + hour * hourMs + minute * minuteMs;
          const ticks = new Schedule(`${minute} ${hour} * * *`, zone, '', 0).list(first - offsetAt(start) - 1, 10);
          const delays = ticks.map((tick, day) => local(tick) - wanted(day)).filter((delay) => delay !== 0);
          const isMoved = delays.length === 1 && delays[0] > 0 && delays[0] <= shift;
          if (delays.length > 0 && !isMoved) expect.fail(`${zone}, ${hour}:${minute}: off by ${delays}`);
        }
      }
      const quarters = new Schedule('*/15 * * * *', zone, '', 0).list(start, 1_000, start + 7 * dayMs + 1);
      expect(quarters.length, zone).toBe(7 * 96);
    }
  }
  expect(changes).toBeGreaterThan(200);
});

it('the ticks are those that earlier releases get from cron-parser', () => {
  const times = ['0 0', '30 2', '*/20 *', '5 */6', 'H H', '10,40 0 12'];
  const days = ['* * *', 'L * *', '* * 5L', '* * 2#3', '1,15 * 1-5', '29 2 *', '*/2 * 7', 'H H *', '? 3,10 SUN'];
  for (const tz of ['UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kathmandu']) {
    for (const expression of times.flatMap((time) => days.map((day) => `${time} ${day}`))) {
      for (const from of ['2027-03-13', '2027-03-27', '2027-10-30', '2027-11-06'].map(Date.parse)) {
        const parsed = CronExpressionParser.parse(expression, { tz, hashSeed: 'job', currentDate: from });
        const expected = parsed.take(4).map((tick) => tick.getTime());
        expect(new Schedule(expression, tz, 'job', from).list(from, 4), `${expression} in ${tz}`).toEqual(expected);
      }
    }
  }
});

it('the parser is loaded by the first call of cron, and not by the import', () => {
  const program = `
    import { createRequire } from 'node:module';
    import { cron } from '${new URL('../../dist/index.js', import.meta.url)}';
    const isLoaded = () => Object.keys(createRequire(process.argv[0]).cache).some((path) => path.includes('cron-parser'));
    const before = isLoaded();
    try { cron({ txn() {}, clock: { wallNow: Date.now } }, 'job', '61 * * * *', () => {}); } catch (error) { console.log(before, isLoaded(), error.code); }`;
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8', env: {} });
  expect(output.trim()).toBe('false true RAFT_VALIDATION');
});
