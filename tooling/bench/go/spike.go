// Puts through etcd's Go client at fixed rates. ../overload/open-loop.mjs defines the plan and the outcomes.
//
//	spike ENDPOINT
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// Bounds the memory of a client that cannot keep up. The report shows the rate that was really sent.
const maxPending = 100_000

type outcomes struct {
	Sent       int     `json:"sent"`
	Rejected   int     `json:"rejected"`
	Unknown    int     `json:"unknown"`
	Served     int     `json:"served"`
	RecoveryMs float64 `json:"recoveryMs"`
}

func main() {
	// The default logger writes a line for each failure.
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{os.Args[1]}, Logger: zap.NewNop()})
	must(err)
	serve(func(asked request) interface{} {
		value := strings.Repeat("x", asked.Bytes)
		put := func(number int, timeoutMs float64) error {
			limit, cancel := context.WithTimeout(context.Background(), time.Duration(timeoutMs)*time.Millisecond)
			defer cancel()
			_, err := client.Put(limit, fmt.Sprint("client-", number%1000), value)
			return err
		}
		if asked.Method == "spike" {
			return spike(asked, put)
		}
		return load(asked, func(number int) error { return put(number, 30_000) })
	})
}

func spike(plan request, put func(number int, timeoutMs float64) error) outcomes {
	var result outcomes
	var mutex sync.Mutex
	var pending atomic.Int64
	began := time.Now()
	now := func() float64 { return time.Since(began).Seconds() * 1000 }
	send := func(number int, sentAt float64, isInSpike bool) {
		defer pending.Add(-1)
		err := put(number, plan.TimeoutMs)
		endedAt := now()
		mutex.Lock()
		defer mutex.Unlock()
		if isInSpike {
			result.Sent++
		}
		switch {
		case err == nil && endedAt-sentAt <= plan.TimeoutMs:
			if endedAt >= plan.TimeoutMs && endedAt < plan.Spike.DurationMs {
				result.Served++
			}
		case !isInSpike:
			result.RecoveryMs = max(result.RecoveryMs, sentAt-plan.Spike.DurationMs)
		case errors.Is(err, rpctypes.ErrTooManyRequests):
			result.Rejected++
		default:
			result.Unknown++
		}
	}
	for position, current := range []phase{plan.Spike, plan.Calm} {
		from := now()
		for sent := 0; now()-from < current.DurationMs; time.Sleep(time.Millisecond) {
			due := int((now() - from) * current.PerSecond / 1000)
			for ; sent < due && (position > 0 || pending.Load() < maxPending); sent++ {
				pending.Add(1)
				go send(sent, now(), position == 0)
			}
		}
	}
	for pending.Load() > 0 {
		time.Sleep(10 * time.Millisecond)
	}
	return result
}
