// The requests and the clients that the Go programs share. They read one JSON request per line, and answer each with one line.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

type request struct {
	Method     string
	Operation  string
	Clients    int
	Bytes      int
	PerSecond  float64
	DurationMs float64
	TimeoutMs  float64
	Spike      phase
	Calm       phase
}

type phase struct {
	PerSecond  float64
	DurationMs float64
}

type window struct {
	Operations    int64              `json:"operations"`
	Failures      int64              `json:"failures"`
	Failure       string             `json:"failure,omitempty"`
	DurationMs    float64            `json:"durationMs"`
	LatencyMicros map[string]float64 `json:"latencyMicros"`
}

func serve(answer func(asked request) interface{}) {
	answers := json.NewEncoder(os.Stdout)
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var asked request
		must(json.Unmarshal(lines.Bytes(), &asked))
		must(answers.Encode(answer(asked)))
	}
}

// load runs closed-loop clients: each begins its next operation when the last one has been answered, and PerSecond allows it.
func load(asked request, operation func(client int) error) window {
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
			for from := time.Now(); from.Before(deadline); from = time.Now() {
				if err := operation(client); err != nil {
					atomic.AddInt64(&failures, 1)
					failure.Store(err.Error())
				}
				latencies[client] = append(latencies[client], float64(time.Since(from).Nanoseconds())/1e3)
				if asked.PerSecond > 0 {
					time.Sleep(time.Duration(float64(time.Second)/asked.PerSecond) - time.Since(from))
				}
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

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
