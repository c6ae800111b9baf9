//go:build !etcd34

// The client of etcd 3.5 and later, which Debian 13 has.

package main

import clientv3 "go.etcd.io/etcd/client/v3"

type (
	etcdClient = clientv3.Client
	etcdConfig = clientv3.Config
)

var (
	newClient      = clientv3.New
	compare        = clientv3.Compare
	createRevision = clientv3.CreateRevision
	opPut          = clientv3.OpPut
)
