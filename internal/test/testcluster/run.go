// Package testcluster runs the clusters of tests.
//
// Inside [Run], time is virtual and the network is in memory, with delays and partitions. A timeout
// then costs only the nodes' work, up to a second of CPU time for a virtual minute, and a busy
// machine causes none. Disks, signatures and the transport's encryption are real. The order of
// goroutines is not reproducible.
//
// Outside Run, the same calls use real time and loopback sockets. That is for tests with other
// processes, signals, Unix sockets or foreign clients, and for benchmarks.
//
// Package servers has the usual kinds of nodes. It is separate so that the tests inside packages
// embedded and server can import this one.
package testcluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/sys/network"
	"juno/internal/sys/ports"
)

// Timeout bounds every wait to three minutes. To let more virtual time pass, use time.After.
const Timeout = launch.Timeout

// The pause between two polls grows, since some conditions start a process.
const pauseMin, pauseMax = 2 * time.Millisecond, 50 * time.Millisecond

var networks sync.Map // *Network, by the name of a test in Run

// Run runs a test in virtual time, in parallel with others. The test can have no subtests; see
// Subtest. It fails if it leaves a goroutine behind.
//
// Time passes only while all goroutines wait for channels, timers or the network. So a loop that
// waits for a node must use Await or Poll, and a test hangs if a contended mutex is held during
// such a wait.
func Run(t *testing.T, test func(*testing.T)) {
	t.Parallel()
	// Files have real dates. A clock that ran ahead of them would take the new temporary
	// directories of other processes for abandoned ones.
	begin, n := time.Now().AddDate(0, 0, -7), newNetwork()
	networks.Store(t.Name(), n)
	defer networks.Delete(t.Name())
	synctest.Test(t, func(t *testing.T) {
		<-time.After(time.Until(begin))
		// Time stops with the test, and some goroutines end only at a timeout.
		t.Cleanup(func() { <-time.After(time.Minute) })
		test(t)
	})
}

// Subtest is Run in a subtest.
func Subtest(t *testing.T, name string, test func(*testing.T)) {
	t.Run(name, func(t *testing.T) { Run(t, test) })
}

// NetworkOf returns the network of a test in Run.
func NetworkOf(t testing.TB) *Network {
	t.Helper()
	n := findNetwork(t)
	if n == nil {
		t.Fatal("delays and partitions need testcluster.Run")
	}
	return n
}

// findNetwork returns nil for a test in real time.
func findNetwork(t testing.TB) *Network {
	found, _ := networks.Load(t.Name())
	n, _ := found.(*Network)
	return n
}

// Address returns the first of count consecutive free addresses, such as "127.0.0.1:10201".
func Address(t testing.TB, count int) string {
	t.Helper()
	if n := findNetwork(t); n != nil {
		return n.reserve(count).String()
	}
	address, err := ports.Free(count)
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// Dial connects a client such as http.Transport, in memory or not as the address says.
func Dial(ctx context.Context, _, address string) (net.Conn, error) {
	return network.Dial(ctx, uint32(Clients), address)
}

// Poll calls check until it returns nil. After Timeout, or when ctx ends, it returns the last
// error.
func Poll(ctx context.Context, check func() error) error {
	began := time.Now()
	for pause := pauseMin; ; pause = min(2*pause, pauseMax) {
		err := check()
		if err == nil {
			return nil
		}
		if waited := time.Since(began); waited > Timeout || ctx.Err() != nil {
			return fmt.Errorf("after %v: %w", waited.Round(time.Second), err)
		}
		<-time.After(pause)
	}
}

// Until is Poll for a condition.
func Until(event string, done func() bool) error {
	return Poll(context.Background(), func() error {
		if !done() {
			return errors.New("still waiting for " + event)
		}
		return nil
	})
}

// Await is like Until, but fails the test if the condition does not become true.
func Await(t testing.TB, event string, done func() bool) {
	t.Helper()
	if err := Until(event, done); err != nil {
		t.Fatal(err)
	}
}
