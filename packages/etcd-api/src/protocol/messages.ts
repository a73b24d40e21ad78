import protobuf from 'protobufjs';
import { GrpcError, Status } from '../grpc/status.js';
import { decodeExactly, encodeExactly } from './exact-integers.js';
import { proto } from './proto.js';

/** A decoded `int64`; `String` gives its exact digits. */
export type Int64 = number | { toString(): string; toNumber(): number };
/** An absent `bytes` field is decoded as an empty array. */
export type Bytes = Buffer | readonly never[];

type Fields<Names extends string, T> = { readonly [Name in Names]: T };
export type Keys = Fields<'key' | 'range_end', Bytes>;

export type RangeRequest = Keys &
  Fields<'limit' | 'revision' | `${'min' | 'max'}_${'mod' | 'create'}_revision`, Int64> &
  Fields<'sort_order' | 'sort_target', number> &
  Fields<'serializable' | 'keys_only' | 'count_only', boolean>;
export type PutRequest = Fields<'key' | 'value', Bytes> &
  Fields<'lease', Int64> &
  Fields<'prev_kv' | 'ignore_value' | 'ignore_lease', boolean>;
export type DeleteRangeRequest = Keys & Fields<'prev_kv', boolean>;
export type Compare = Keys &
  Fields<'result' | 'target', number> &
  Fields<'version' | 'create_revision' | 'mod_revision' | 'lease', Int64> &
  Fields<'value', Bytes>;

export interface RequestOp {
  readonly request_range: RangeRequest | null;
  readonly request_put: PutRequest | null;
  readonly request_delete_range: DeleteRangeRequest | null;
  readonly request_txn: TxnRequest | null;
}

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

export type WatchCreateRequest = Keys &
  Fields<'start_revision' | 'watch_id', Int64> &
  Fields<'progress_notify' | 'prev_kv' | 'fragment', boolean> &
  Fields<'filters', readonly number[]>;

export interface Requests {
  readonly Empty: object;
  readonly RangeRequest: RangeRequest;
  readonly PutRequest: PutRequest;
  readonly DeleteRangeRequest: DeleteRangeRequest;
  readonly TxnRequest: TxnRequest;
  readonly CompactionRequest: { readonly revision: Int64 };
  readonly WatchRequest: {
    readonly create_request: WatchCreateRequest | null;
    readonly cancel_request: { readonly watch_id: Int64 } | null;
    readonly progress_request: object | null;
  };
  readonly LeaseGrantRequest: Fields<'ID' | 'TTL', Int64>;
  readonly LeaseRequest: { readonly ID: Int64; readonly keys: boolean };
  readonly MemberListRequest: { readonly linearizable: boolean };
  readonly AlarmRequest: Fields<'action' | 'alarm', number>;
  readonly HashKVRequest: Fields<'revision', Int64>;
  readonly MoveLeaderRequest: Fields<'targetID', Int64>;
  readonly LockRequest: Fields<'name', Bytes> & Fields<'lease', Int64>;
  readonly UnlockRequest: Fields<'key', Bytes>;
  readonly CampaignRequest: Fields<'name' | 'value', Bytes> & Fields<'lease', Int64>;
  readonly ProclaimRequest: Fields<'leader', (Fields<'key', Bytes> & Fields<'rev' | 'lease', Int64>) | null> &
    Fields<'value', Bytes>;
  readonly LeaderRequest: Fields<'name', Bytes>;
  readonly AuthUserAddRequest: Requests['AuthPasswordRequest'] &
    Fields<'options', Fields<'no_password', boolean> | null>;
  readonly AuthPasswordRequest: Fields<'name' | 'password' | 'hashedPassword', string>;
  readonly AuthUserRequest: Fields<'name' | 'role', string>;
  readonly AuthUserGrantRequest: Fields<'user' | 'role', string>;
  readonly AuthRoleRequest: Keys & Fields<'role', string>;
  readonly AuthGrantRequest: Fields<'name', string> & Fields<'perm', (Keys & Fields<'permType', number>) | null>;
  readonly HealthRequest: Fields<'service', string>;
}

export class Messages {
  readonly #root = protobuf.parse(proto, { keepCase: true }).root.resolveAll();

  type(name: string): protobuf.Type {
    return this.#root.lookupType(name);
  }

  decoder<Name extends keyof Requests>(name: Name): (bytes: Buffer) => Requests[Name] {
    const type = this.type(name);
    return (bytes) => {
      try {
        const message: object = decodeExactly(type, bytes);
        // `Requests` mirrors the schema.
        return message as Requests[Name];
      } catch (error) {
        throw new GrpcError(Status.internal, `grpc: error unmarshalling request: ${String(error)}`);
      }
    };
  }

  /** An `int64` may be given as a number or as its digits. */
  encoder(name: string): (message: object) => Uint8Array {
    const type = this.type(name);
    return (message) => encodeExactly(type, message);
  }
}

/** No revision, count or limit reaches the end of the safe integers, so a larger one can stand at that end. */
export function numberOf(value: Int64): number {
  const number = typeof value === 'number' ? value : value.toNumber();
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, number));
}

export const bufferOf = (bytes: Bytes): Buffer => (Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes));
export const byteStringOf = (bytes: Bytes): string => (bytes.length === 0 ? '' : bufferOf(bytes).toString('latin1'));
export const leaseOf = (id: Int64): string => (numberOf(id) === 0 ? '' : String(id));
