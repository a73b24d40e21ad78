/**
 * Samples of the formats that no golden store has: the record of a member that has diverged, and an export of the map.
 * @param {import('./checkout.mjs').Loader} load
 */
export async function writeRecords(load) {
  const { divergedKey } = await load('core/disk/keys');
  const { setRecord } = await load('core/disk/record');
  const { firstLine, pairLine, lastLine } = await load('cli/values/export-file');
  const { key, value } = /** @type {{ key: Uint8Array, value: Uint8Array }} */ (setRecord(divergedKey, true));
  const pair = pairLine(/** @type {never} */ ({ key: 'a', value: 1 }));
  return {
    diverged: { key: Buffer.from(key).toString('hex'), value: Buffer.from(value).toString('hex') },
    export: firstLine('', 7) + pair + lastLine(1, 1e12),
  };
}
