import protobuf from 'protobufjs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { protobufOf } from '../src/http/json-requests.js';
import { jsonOf } from '../src/http/json-responses.js';
import { leaseOf, Messages } from '../src/protocol/messages.js';

const { Long } = protobuf.util;
function setLong(value): void {
  protobuf.util.Long = value;
  protobuf.configure();
}

describe.each([
  ['as it is', Long],
  ['unset by the application', undefined],
])("with protobufjs's Long %s", (_, setting) => {
  beforeAll(() => setLong(setting));
  afterAll(() => setLong(Long));

  it.each(['1', '-1', '9007199254740993', '7587883469874563081', '9223372036854775807', '-9223372036854775808'])(
    'the lease id %s keeps its digits',
    (id) => {
      const messages = new Messages();
      const bytes = Buffer.from(messages.encoder('LeaseRequest')({ ID: id }));
      expect(leaseOf(messages.decoder('LeaseRequest')(bytes).ID)).toBe(id);
      expect([...jsonOf(messages.type('LeaseRequest'), [bytes])].join('')).toBe(`{"ID":"${id}"}`);

      const json = Buffer.from(`{"success":[{"requestRange":{}},{"requestPut":{"key":"YQ==","lease":${id}}}]}`);
      const { success } = messages.decoder('TxnRequest')(protobufOf(messages.type('TxnRequest'), json));
      expect(leaseOf(success[1].request_put.lease)).toBe(id);
    },
  );

  it('a member id keeps its digits, and a truncated one is rejected', () => {
    const messages = new Messages();
    const id = '18446744073709551615';
    const bytes = Buffer.from(messages.encoder('MoveLeaderRequest')({ targetID: id }));
    expect(bytes.toString('hex')).toBe('08ffffffffffffffffff01');
    expect(String(messages.decoder('MoveLeaderRequest')(bytes).targetID)).toBe(id);
    expect(() => messages.decoder('MoveLeaderRequest')(bytes.subarray(0, -1))).toThrow('error unmarshalling');
  });
});
