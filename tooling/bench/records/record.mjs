/** The records that the map and the definition hold. */

/** @typedef {{ id: string, version: number, note: string }} StoredRecord */
/** @typedef {{ from: number, to: number, bytes: number }} Range of records, by their numbers */

/** The JSON of a record besides its note. */
const frameBytes = 50;

/** @param {number} number */
export const idOf = (number) => `record/${String(number).padStart(8, '0')}`;

/** About `bytes` as JSON. @param {number} number @param {number} version @param {number} bytes @returns {StoredRecord} */
const recordOf = (number, version, bytes) => ({
  id: idOf(number),
  version,
  note: String(number).padEnd(bytes - frameBytes, 'x'),
});

/** @param {Range} range */
export const recordsIn = ({ from, to, bytes }) =>
  Array.from({ length: to - from }, (_, at) => recordOf(from + at, 0, bytes));

/** Returns a function that gives the number of one record after the other, out of order. @param {number} count */
export function visitsOf(count) {
  // A prime that is larger than any count, so no record is left out.
  const stride = 179_424_673;
  let number = 0;
  return () => {
    number = (number + stride) % count;
    return number;
  };
}

/** Returns a function that gives the next record to write. @param {number} count */
export function changesOf(count) {
  const next = visitsOf(count);
  let version = 0;
  return (/** @type {number} */ bytes) => recordOf(next(), ++version, bytes);
}
