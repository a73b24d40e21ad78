/**
 * The release of etcd that clients are told. kubeadm requires 3.5.24, kube-apiserver sends progress requests from 3.5.13 on, and
 * Patroni takes the gateway's prefix `/v3` from 3.4 on. From 3.6 on, tools would expect a storage version and downgrades.
 */
export const version = '3.5.24';
export const clusterVersion = '3.5.0';
