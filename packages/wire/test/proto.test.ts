import { readFileSync } from 'node:fs';
import { EntryBlock, EntryType } from '@raft/core';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { protoFile } from '../src/grpc/proto-file.js';
import {
  decodeHandshake,
  decodeHandshakeReply,
  encodeHandshake,
  encodeHandshakeReply,
} from '../src/handshake/codec.js';
import { decodeMessage, encodeMessage } from '../src/index.js';
import { codecs } from '../src/messages/codecs.js';

const proto = readFileSync(protoFile, 'utf8');
const root = protobuf.parse(proto).root.resolveAll();

describe('raft.proto', () => {
  it('gives each message the field of the envelope that its codec uses', () => {
    const envelope = root.lookupType('raft.v1.Envelope').fieldsArray.map(({ name, id }) => [name, id]);
    expect(envelope).toStrictEqual(Object.entries(codecs).map(([type, { field }]) => [type, field]));
  });

  it('describes each type of log entry', () => {
    const described = /u8 +type: (.*)/.exec(proto)![1]!.split(', ');
    expect(described.map((type) => Number.parseInt(type, 10))).toStrictEqual(Object.values(EntryType));
  });
});

describe('a codec', () => {
  const block = EntryBlock.encode(2, 1, { clusterTime: 1, wallTime: 1 }, [{ type: 0, data: Buffer.from('a') }]);
  /** The fields for which the usual sample of their type is not valid. */
  const special = { 'AppendRequest.blocks': block.bytes, 'SnapshotMetadata.size': 100 };
  const byType = { bool: true, string: 'a', bytes: Buffer.from('a') };

  /** No sample is the default of its type, which is what a dropped field would get. */
  function sampleOf(field) {
    const isMessage = field.resolvedType instanceof protobuf.Type;
    const usual = isMessage ? withEveryField(field.resolvedType) : (byType[field.type] ?? 1);
    const sample = special[`${field.parent.name}.${field.name}`] ?? usual;
    if (field.map) return { a: sample };
    return field.repeated ? [sample] : sample;
  }

  const withEveryField = (type) => Object.fromEntries(type.fieldsArray.map((field) => [field.name, sampleOf(field)]));

  function expectKept(type, sent, recode) {
    const bytes = type.encode(sent).finish();
    const fieldsIn = (encoded) => type.toObject(type.decode(encoded), { longs: Number, bytes: String });
    expect(fieldsIn(recode(bytes))).toEqual(fieldsIn(bytes));
  }

  const envelope = root.lookupType('raft.v1.Envelope');

  it.each(Object.keys(envelope.fields))('reads and writes every field that raft.proto gives %s', (name) => {
    expectKept(envelope, { [name]: sampleOf(envelope.fields[name]) }, (bytes) => encodeMessage(decodeMessage(bytes)));
  });

  it.each([
    ['Handshake', decodeHandshake, encodeHandshake],
    ['HandshakeReply', decodeHandshakeReply, encodeHandshakeReply],
  ])('reads and writes every field that raft.proto gives %s', (name, decode, encode) => {
    const type = root.lookupType(`raft.v1.${name}`);
    expectKept(type, withEveryField(type), (bytes) => encode(decode(bytes)));
  });
});
