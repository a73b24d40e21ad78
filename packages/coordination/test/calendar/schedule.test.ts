import { describe, expect, it } from 'vitest';
import { Schedule } from '../../src/calendar/schedule.ts';

describe('a schedule', () => {
  function ticksOf(expression, zone, from, count) {
    const schedule = new Schedule(expression, zone, 'job', 0);
    let time = Date.parse(from);
    return Array.from({ length: count }, () => {
      time = schedule.after(time);
      return new Date(time).toISOString().slice(5, 16);
    });
  }

  it('has one daily tick on the days when clocks change', () => {
    const daily = (from) => ticksOf('30 2 * * *', 'Europe/Berlin', from, 3);
    expect(daily('2026-03-28T00:00Z')).toEqual(['03-28T01:30', '03-29T01:30', '03-30T00:30']);
    expect(daily('2026-10-24T00:00Z')).toEqual(['10-24T00:30', '10-25T00:30', '10-26T01:30']);
  });

  it('has no second tick in an hour that a clock change repeats, wherever the search starts', () => {
    const schedule = new Schedule('30 2 * * *', 'Europe/Berlin', 'job', 0);
    const first = Date.parse('2026-10-25T00:30Z');
    for (let minutes = 0; minutes < 200; minutes += 13) {
      expect(schedule.latest(first, first + minutes * 60_000)).toBe(first);
    }
  });

  it('finds the latest due tick when the previous one was decades ago', () => {
    const schedule = new Schedule('*/5 * * * * *', 'UTC', 'job', 0);
    expect(schedule.latest(5_000, 1e12 + 7_000)).toBe(1e12 + 5_000);
  });

  it.each([
    ['0 7 * * *', 'Australia/Lord_Howe', '2027-04-02T00:00Z', '04-02T20:00 04-03T20:30 04-04T20:30'],
    ['15 2 * * *', 'Australia/Lord_Howe', '2027-10-01T00:00Z', '10-01T15:45 10-02T15:45 10-03T15:15'],
    ['30 2 * * *', 'Antarctica/Troll', '2027-10-30T00:00Z', '10-30T00:30 10-31T00:30 11-01T02:30'],
    ['30 23 * * *', 'America/Nuuk', '2027-03-27T00:00Z', '03-27T01:30 03-28T01:30 03-29T00:30'],
    ['0 0 * * *', 'America/Santiago', '2027-09-04T00:00Z', '09-04T04:00 09-05T04:00 09-06T03:00'],
    ['0 7 * * *', 'Pacific/Apia', '2011-12-29T00:00Z', '12-29T17:00 12-30T10:00 12-30T17:00'],
    ['30 * * * *', 'Europe/Berlin', '2026-10-25T00:00Z', '10-25T00:30 10-25T01:30 10-25T02:30'],
    ['0 0 L * *', 'UTC', '2028-01-01T00:00Z', '01-31T00:00 02-29T00:00 03-31T00:00'],
    ['0 0 * * 7L', 'UTC', '2027-01-01T00:00Z', '01-31T00:00 02-28T00:00 03-28T00:00'],
    ['0 0 * * MON#2', 'UTC', '2027-01-01T00:00Z', '01-11T00:00 02-08T00:00 03-08T00:00'],
    ['0 0 5 * MON', 'UTC', '2027-01-01T00:00Z', '01-04T00:00 01-05T00:00 01-11T00:00'],
  ])('%s in %s after %s has the ticks %s', (expression, zone, from, expected) => {
    expect(ticksOf(expression, zone, from, 3).join(' ')).toBe(expected);
  });

  it.each([
    ['0 0 * * MON-SUN', '0 0 * * 0-6'],
    ['0 0 * * fri-mon', '0 0 * * 0,1,5,6'],
    ['0 0 * * SAT-SUN,WED', '0 0 * * 0,3,6'],
    ['0 0 * * MON-SUN/2', '0 0 * * 0,1,3,5'],
    ['0 0 * * 0,7', '@weekly'],
    ['*/20,0-1 1,1 1,30,1 JAN-FEB,FEB 1-5,3', '0,1,20,40 1 1,30 1,2 1-5'],
    ['@midnight', '0 0 * * *'],
    [' @DAILY ', '0 0 0 * * ?'],
  ])('with the expression %s equals one with the expression %s in the same time zone', (expression, plain) => {
    const schedule = new Schedule(expression, 'Etc/UTC', 'job', 0);
    const equals = (other, zone) => schedule.equals(new Schedule(other, zone, 'job', 0));
    expect(equals(plain, 'utc')).toBe(true);
    expect(equals(plain, 'Asia/Tokyo')).toBe(false);
    expect(equals('@hourly', 'UTC')).toBe(false);
  });
});
