import { isIP } from 'node:net';
import type { V1EndpointSlice } from '@kubernetes/client-node';
import type { DiscoveredNode } from '@raft/core';
import { type RegistryView, registration } from '@raft/core/discovery';

export type AddressType = 'IPv4' | 'IPv6';

/** The family that a node is sure to listen on. A node on `::` advertises `::1`, and listens on both. */
export function addressTypeOf(address: string | undefined): AddressType {
  return address !== undefined && isIP(address) === 6 && address !== '::1' ? 'IPv6' : 'IPv4';
}

/** A dual-stack Service lists every pod in a slice of each family. Only one family is used, `preferred` if there is one. */
export function nodesIn(
  all: readonly V1EndpointSlice[],
  portName: string,
  preferred: AddressType,
): Pick<RegistryView, 'nodes' | 'advice' | 'incomplete'> {
  const type = [preferred, 'IPv4', 'IPv6'].find((one) => all.some(({ addressType }) => addressType === one));
  const slices = all.filter(({ addressType }) => type === undefined || addressType === type);
  const nodes = slices.flatMap((slice) => podsIn(slice, portName));
  const ids = new Set(nodes.map(({ id }) => id));
  const hidden = all.flatMap((slice) => podsIn(slice, portName)).find(({ id }) => !ids.has(id));
  const incomplete = hidden && `${hidden.id} has no ${type} address; advertise one of a family that all pods have`;
  return { nodes, advice: adviceFor(slices, portName), incomplete };
}

/** Includes the pods that are not ready or are terminating, because they may be members of a running cluster. */
function podsIn(slice: V1EndpointSlice, portName: string): DiscoveredNode[] {
  // Empty lists arrive as null, although the types do not say so.
  return (slice.endpoints ?? []).flatMap(
    ({ targetRef, hostname, addresses }) =>
      registration(targetRef?.name ?? hostname, addresses[0], portOf(slice, portName)) ?? [],
  );
}

function portOf(slice: V1EndpointSlice, portName: string): number | undefined {
  const ports = slice.ports ?? [];
  return (ports.find(({ name }) => name === portName) ?? (ports.length === 1 ? ports[0] : undefined))?.port;
}

function adviceFor(slices: readonly V1EndpointSlice[], portName: string): string {
  if (slices.length === 0) {
    return "it has no EndpointSlice; check the Service's name, its namespace and the label selector";
  }
  const portless = slices.find((slice) => slice.endpoints?.length && portOf(slice, portName) === undefined);
  if (portless === undefined) {
    return "check that the pods are running and match the Service's selector, and that the StatefulSet's pod management policy is Parallel";
  }
  const names = (portless.ports ?? []).map(({ name }) => `'${name}'`).join(', ') || 'none';
  return `it has no port named '${portName}' (its ports: ${names}); check the port name`;
}
