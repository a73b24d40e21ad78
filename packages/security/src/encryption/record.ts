/*
 * An encrypted record:
 *   0    4  id of the master key
 *   4   16  salt of the subkey
 *  20    4  number of the record under that subkey, big-endian: the nonce, with eight zeros before it
 *  24    …  the ciphertext, as long as the value
 *   …   16  authentication tag over the value and the record's key
 */
export const saltAt = 4;
export const counterAt = 20;
export const bodyAt = 24;
export const tagBytes = 16;

/** The bytes that encryption adds to a value. */
export const overheadBytes = bodyAt + tagBytes;

export const algorithm = 'aes-256-gcm';
export const nonceBytes = 12;
/** The offset of the record's number in the nonce. */
export const nonceCounterAt = 8;
