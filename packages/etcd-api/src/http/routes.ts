import type { Requests } from '../protocol/messages.js';

/** A method as the JSON gateway offers it. */
export interface Route {
  /** As in `Methods`. */
  readonly method: string;
  readonly request: keyof Requests;
  readonly response: string;
  readonly streams: 'responses' | 'both' | undefined;
}

type Row = readonly [method: string, request: keyof Requests, response: string, streams?: Route['streams']];

const leases = {
  'lease/revoke': ['Lease/LeaseRevoke', 'LeaseRequest', 'HeaderResponse'],
  'lease/timetolive': ['Lease/LeaseTimeToLive', 'LeaseRequest', 'LeaseTimeToLiveResponse'],
  'lease/leases': ['Lease/LeaseLeases', 'Empty', 'LeaseLeasesResponse'],
} as const;

const rows: Readonly<Record<string, Row>> = {
  'kv/range': ['KV/Range', 'RangeRequest', 'RangeResponse'],
  'kv/put': ['KV/Put', 'PutRequest', 'PutResponse'],
  'kv/deleterange': ['KV/DeleteRange', 'DeleteRangeRequest', 'DeleteRangeResponse'],
  'kv/txn': ['KV/Txn', 'TxnRequest', 'TxnResponse'],
  'kv/compaction': ['KV/Compact', 'CompactionRequest', 'HeaderResponse'],
  watch: ['Watch/Watch', 'WatchRequest', 'WatchResponse', 'both'],
  'lease/grant': ['Lease/LeaseGrant', 'LeaseGrantRequest', 'LeaseResponse'],
  'lease/keepalive': ['Lease/LeaseKeepAlive', 'LeaseRequest', 'LeaseResponse', 'both'],
  ...leases,
  // Their paths before etcd 3.3.
  ...Object.fromEntries(Object.entries(leases).map(([path, row]) => [`kv/${path}`, row])),
  'cluster/member/list': ['Cluster/MemberList', 'MemberListRequest', 'MemberListResponse'],
  'maintenance/status': ['Maintenance/Status', 'Empty', 'StatusResponse'],
  'maintenance/alarm': ['Maintenance/Alarm', 'AlarmRequest', 'AlarmResponse'],
  'maintenance/defragment': ['Maintenance/Defragment', 'Empty', 'Empty'],
  'maintenance/hash': ['Maintenance/Hash', 'Empty', 'HashResponse'],
  'maintenance/hashkv': ['Maintenance/HashKV', 'HashKVRequest', 'HashResponse'],
  'maintenance/snapshot': ['Maintenance/Snapshot', 'Empty', 'SnapshotResponse', 'responses'],
  'maintenance/transfer-leadership': ['Maintenance/MoveLeader', 'MoveLeaderRequest', 'Empty'],
  'lock/lock': ['v3lockpb.Lock/Lock', 'LockRequest', 'LockResponse'],
  'lock/unlock': ['v3lockpb.Lock/Unlock', 'UnlockRequest', 'HeaderResponse'],
  'election/campaign': ['v3electionpb.Election/Campaign', 'CampaignRequest', 'CampaignResponse'],
  'election/proclaim': ['v3electionpb.Election/Proclaim', 'ProclaimRequest', 'HeaderResponse'],
  'election/leader': ['v3electionpb.Election/Leader', 'LeaderRequest', 'LeaderResponse'],
  'election/observe': ['v3electionpb.Election/Observe', 'LeaderRequest', 'LeaderResponse', 'responses'],
  'election/resign': ['v3electionpb.Election/Resign', 'ProclaimRequest', 'HeaderResponse'],
  'auth/authenticate': ['Auth/Authenticate', 'AuthUserAddRequest', 'AuthenticateResponse'],
  'auth/enable': ['Auth/AuthEnable', 'Empty', 'HeaderResponse'],
  'auth/disable': ['Auth/AuthDisable', 'Empty', 'HeaderResponse'],
  'auth/status': ['Auth/AuthStatus', 'Empty', 'AuthStatusResponse'],
  'auth/user/add': ['Auth/UserAdd', 'AuthUserAddRequest', 'HeaderResponse'],
  'auth/user/changepw': ['Auth/UserChangePassword', 'AuthPasswordRequest', 'HeaderResponse'],
  'auth/user/delete': ['Auth/UserDelete', 'AuthUserRequest', 'HeaderResponse'],
  'auth/user/grant': ['Auth/UserGrantRole', 'AuthUserGrantRequest', 'HeaderResponse'],
  'auth/user/revoke': ['Auth/UserRevokeRole', 'AuthUserRequest', 'HeaderResponse'],
  'auth/user/list': ['Auth/UserList', 'Empty', 'AuthUsersResponse'],
  'auth/user/get': ['Auth/UserGet', 'AuthUserRequest', 'AuthRolesResponse'],
  'auth/role/add': ['Auth/RoleAdd', 'AuthUserRequest', 'HeaderResponse'],
  'auth/role/delete': ['Auth/RoleDelete', 'AuthRoleRequest', 'HeaderResponse'],
  'auth/role/grant': ['Auth/RoleGrantPermission', 'AuthGrantRequest', 'HeaderResponse'],
  'auth/role/revoke': ['Auth/RoleRevokePermission', 'AuthRoleRequest', 'HeaderResponse'],
  'auth/role/list': ['Auth/RoleList', 'Empty', 'AuthRolesResponse'],
  'auth/role/get': ['Auth/RoleGet', 'AuthRoleRequest', 'AuthRoleResponse'],
};

/** By their path after `/v3/` or `/v3beta/`. */
export const routes: ReadonlyMap<string, Route> = new Map(
  Object.entries(rows).map(([path, [method, request, response, streams]]) => [
    path,
    { method, request, response, streams },
  ]),
);
