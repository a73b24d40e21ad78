// A member of a hashicorp/raft cluster over TCP and Bolt, and the clients that call its Apply.
//
//	hashicorp ID FOLDER ADDRESS,ADDRESS,ADDRESS defaults|tuned
//
// ID is the member's place among the addresses.
package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

func main() {
	id, err := strconv.Atoi(os.Args[1])
	must(err)
	node := start(id, os.Args[2], strings.Split(os.Args[3], ","), os.Args[4] == "tuned")
	serve(func(asked request) interface{} {
		switch asked.Method {
		case "leads":
			return node.State() == raft.Leader
		case "lastIndex":
			return node.LastIndex()
		}
		command := make([]byte, asked.Bytes)
		return load(asked, func(int) error { return node.Apply(command, 30*time.Second).Error() })
	})
}

// start brings up a member with the cache that the library's users put before Bolt. Tuned, it has the largest batches
// that the library allows.
func start(id int, folder string, addresses []string, tuned bool) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(addresses[id])
	config.LogLevel = "ERROR"
	cachedEntries := 512
	if tuned {
		config.MaxAppendEntries = 1024
		config.BatchApplyCh = true
		cachedEntries = 8192
	}
	store, err := raftboltdb.NewBoltStore(filepath.Join(folder, "raft.db"))
	must(err)
	cache, err := raft.NewLogCache(cachedEntries, store)
	must(err)
	snapshots, err := raft.NewFileSnapshotStore(folder, 2, os.Stderr)
	must(err)
	transport, err := raft.NewTCPTransport(addresses[id], nil, 3, 10*time.Second, os.Stderr)
	must(err)
	node, err := raft.NewRaft(config, &counter{}, cache, store, snapshots, transport)
	must(err)
	var members raft.Configuration
	for _, address := range addresses {
		members.Servers = append(members.Servers, raft.Server{
			ID: raft.ServerID(address), Address: raft.ServerAddress(address),
		})
	}
	must(node.BootstrapCluster(members).Error())
	return node
}

// counter is the state machine: it only counts.
type counter struct{ count int64 }

func (c *counter) Apply(*raft.Log) interface{} {
	c.count++
	return c.count
}

func (c *counter) Snapshot() (raft.FSMSnapshot, error) { return &counted{c.count}, nil }

func (c *counter) Restore(from io.ReadCloser) error {
	defer from.Close()
	_, err := fmt.Fscan(from, &c.count)
	return err
}

type counted struct{ count int64 }

func (c *counted) Persist(sink raft.SnapshotSink) error {
	if _, err := fmt.Fprint(sink, c.count); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (*counted) Release() {}
