/** The records that the map and the definition hold. */

/** @typedef {{ id: string, version: number, note: string }} StoredRecord */
/** @typedef {{ from: number, to: number, bytes: number }} Range of records, by their numbers */

/** The JSON of a record besides its note. */
const frameBytes = 50;

/** About `bytes` as JSON. @param {number} number @param {number} version @param {number} bytes @returns {StoredRecord} */
export const recordOf = (number, version, bytes) => ({
  id: `record/${String(number).padStart(8, '0')}`,
  version,
  note: String(number).padEnd(bytes - frameBytes, 'x'),
});

/** @param {Range} range */
export const recordsIn = ({ from, to, bytes }) =>
  Array.from({ length: to - from }, (_, at) => recordOf(from + at, 0, bytes));

/** Returns a function that gives the next record to write. It visits all records, out of order. @param {number} count */
export function changesOf(count) {
  let turn = 0;
  // A prime that is larger than any count, so no record is left out.
  const stride = 179_424_673 % count;
  let number = 0;
  return (/** @type {number} */ bytes) => {
    number = (number + stride) % count;
    return recordOf(number, ++turn, bytes);
  };
}
