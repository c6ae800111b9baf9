//go:build etcd34

// The client of etcd 3.4, which Debian 12 has. It works with later servers too.

package main

import "go.etcd.io/etcd/clientv3"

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
