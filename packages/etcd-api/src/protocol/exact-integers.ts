/**
 * Lease and member ids need all 64 bits. protobufjs rounds them to doubles if the application has unset its global
 * `util.Long`, so they are read and written here without it.
 */
import protobuf, { type Field, type Long, type Type } from 'protobufjs';

/** An integer beyond the safe ones. `low` and `high` are what protobufjs reads of a `Long`. */
class LargeInteger implements Long {
  readonly low: number;
  readonly high: number;
  readonly unsigned = false;
  readonly #value: bigint;

  constructor(value: bigint) {
    this.#value = value;
    this.low = Number(BigInt.asIntN(32, value));
    this.high = Number(BigInt.asIntN(32, value >> 32n));
  }

  toNumber(): number {
    return Number(this.#value);
  }

  toString(): string {
    return String(this.#value);
  }
}

/** The declared type is that of protobufjs, whose generated code also takes a number. */
function integerOf(value: bigint): Long {
  const number = Number(value);
  return Number.isSafeInteger(number) ? (number as unknown as Long) : new LargeInteger(value);
}

class ExactReader extends protobuf.BufferReader {
  override int64(): Long {
    return integerOf(BigInt.asIntN(64, this.#varint()));
  }

  override uint64(): Long {
    return integerOf(BigInt.asUintN(64, this.#varint()));
  }

  #varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n && this.pos < this.len; shift += 7n) {
      const byte = this.buf[this.pos++]!;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return value;
    }
    throw new RangeError('a number is truncated or too long');
  }
}

class ExactWriter extends protobuf.BufferWriter {
  override int64(value: Long | number | string): protobuf.Writer {
    return this.uint64(value);
  }

  override uint64(value: Long | number | string): protobuf.Writer {
    return super.uint64(typeof value === 'string' ? new LargeInteger(BigInt(value)) : value);
  }
}

export const decodeExactly = (type: Type, bytes: Buffer): ReturnType<Type['decode']> =>
  type.decode(new ExactReader(bytes));

/** A 64-bit integer may be given as a number or as its digits. */
export const encodeExactly = (type: Type, message: object): Uint8Array =>
  type.encode(message, new ExactWriter()).finish();

/** `field.long` is false without `util.Long`. */
export const isInt64 = ({ type }: Field): boolean => type === 'int64' || type === 'uint64';
