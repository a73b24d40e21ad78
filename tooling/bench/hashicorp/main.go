// A member of a hashicorp/raft cluster over TCP and Bolt, and the clients that call its Apply.
//
//	member ID FOLDER ADDRESS,ADDRESS,ADDRESS defaults|tuned
//
// ID is the member's place among the addresses. It reads one JSON request per line and answers each with one line.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

type request struct {
	Method     string
	Clients    int
	Bytes      int
	DurationMs float64
}

type window struct {
	Operations    int64              `json:"operations"`
	Failures      int64              `json:"failures"`
	Failure       string             `json:"failure,omitempty"`
	DurationMs    float64            `json:"durationMs"`
	LatencyMicros map[string]float64 `json:"latencyMicros"`
}

func main() {
	id, err := strconv.Atoi(os.Args[1])
	must(err)
	node := start(id, os.Args[2], strings.Split(os.Args[3], ","), os.Args[4] == "tuned")
	answers := json.NewEncoder(os.Stdout)
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var asked request
		must(json.Unmarshal(lines.Bytes(), &asked))
		switch asked.Method {
		case "leads":
			must(answers.Encode(node.State() == raft.Leader))
		case "lastIndex":
			must(answers.Encode(node.LastIndex()))
		case "load":
			must(answers.Encode(load(node, asked)))
		}
	}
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

// load runs closed-loop clients: each begins its next command when the last one has been applied.
func load(node *raft.Raft, asked request) window {
	command := make([]byte, asked.Bytes)
	latencies := make([][]float64, asked.Clients)
	var failures int64
	var failure atomic.Value
	var clients sync.WaitGroup
	started := time.Now()
	deadline := started.Add(time.Duration(asked.DurationMs * float64(time.Millisecond)))
	for client := range latencies {
		clients.Add(1)
		go func(client int) {
			defer clients.Done()
			for from := time.Now(); from.Before(deadline); {
				if err := node.Apply(command, 30*time.Second).Error(); err != nil {
					atomic.AddInt64(&failures, 1)
					failure.Store(err.Error())
				}
				to := time.Now()
				latencies[client] = append(latencies[client], float64(to.Sub(from).Nanoseconds())/1e3)
				from = to
			}
		}(client)
	}
	clients.Wait()
	took := time.Since(started)
	var all []float64
	for _, some := range latencies {
		all = append(all, some...)
	}
	sort.Float64s(all)
	reason, _ := failure.Load().(string)
	return window{
		Operations: int64(len(all)) - failures,
		Failures:   failures,
		Failure:    reason,
		DurationMs: float64(took.Nanoseconds()) / 1e6,
		LatencyMicros: map[string]float64{
			"p50": percentile(all, 0.5), "p99": percentile(all, 0.99), "p999": percentile(all, 0.999),
		},
	}
}

func percentile(sorted []float64, share float64) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[int(share*float64(len(sorted)-1))]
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

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
