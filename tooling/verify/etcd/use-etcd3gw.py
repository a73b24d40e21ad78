"""Uses etcd3gw against the port in the first argument, and prints what held as JSON."""
import importlib.metadata
import json
import sys

import etcd3gw

client = etcd3gw.client(host='127.0.0.1', port=int(sys.argv[1]), timeout=30)
held = {'version': importlib.metadata.version('etcd3gw')}

held['status'] = int(client.status()['dbSize']) > 0 and len(client.members()) == 3
held['putAndGet'] = client.put('gw/a', '1') and client.get('gw/a') == [b'1']
held['transactions'] = (
    client.create('gw/b', '2') and not client.create('gw/b', '3') and client.replace('gw/b', '2', '4')
)
held['prefix'] = [value for value, _ in client.get_prefix('gw/', sort_order='descend')] == [b'4', b'1']

events, cancel = client.watch_prefix('gw/w', start_revision=1)
client.put('gw/w', 'x' * 300_000)
client.delete('gw/w')
put, deleted = next(events), next(events)
cancel()
held['watch'] = len(put['kv']['value']) == 300_000 and deleted['type'] == 'DELETE'

lease = client.lease(ttl=60)
client.put('gw/leased', '1', lease=lease)
held['lease'] = lease.refresh() == 60 and lease.ttl() > 0 and lease.keys() == [b'gw/leased']
held['revoke'] = lease.revoke() and client.get('gw/leased') == []

first, second = client.lock('gw', ttl=60), client.lock('gw', ttl=60)
held['lock'] = first.acquire() and not second.acquire() and first.release() and second.acquire()
print(json.dumps(held))
