package testcluster

import (
	"os"
	"strings"
	"testing"
)

// UntilRevoked makes a managing call in the background. It returns when the call has ended, or when
// the gateway's log shows that the archive has the call's revocation. That spares a test the wait
// for gateways that cannot read the archive. call must return once the gateway has stopped.
func UntilRevoked(t testing.TB, log string, call func() string) (answer string) {
	t.Helper()
	waits := func() int {
		text, _ := os.ReadFile(log) // Await fails the test if the log stays unreadable.
		return strings.Count(string(text), "waiting until a gateway that cannot read the archive")
	}
	before, ended := waits(), make(chan string, 1)
	go func() { ended <- call() }()
	Await(t, "the revocation", func() bool { return len(ended) > 0 || waits() > before })
	if len(ended) == 0 {
		return Waiting
	}
	return <-ended
}

// Waiting is the result of UntilRevoked for a call that has not ended.
const Waiting = "waiting"
