/** @param {number} value */
export const whole = (value) => (Number.isFinite(value) ? Math.round(value).toLocaleString('en-US') : '–');

/**
 * Three significant digits.
 * @param {number} value
 */
export function short(value) {
  if (!Number.isFinite(value)) return '–';
  return Math.abs(value) >= 100 ? whole(value) : String(Number(value.toPrecision(3)));
}

/** @param {number} micros */
export const milliseconds = (micros) => short(micros / 1_000);

/** @param {number} bytes */
export const mebibytes = (bytes) => whole(bytes / 2 ** 20);
