//go:build unix

package main

import (
	"math/rand/v2"
	"net/http"
	"strings"
)

// This file has the faults of the proxy before the bucket, in the lives of failover_lives_test.go.

// cutAtRandom takes the bucket away from a machine. Its proxy delays every request, or answers it.
func (l *pairLife) cutAtRandom(way *link) {
	faults := []linkFault{nil, noRoute, forbid}
	if fault := faults[l.IntN(len(faults))]; fault != nil {
		way.disturb(func(*http.Request) linkFault { return fault })
	} else {
		way.cut()
	}
}

// disturb lets one request in eight fail on both machines, while the callers pay, a gateway is
// restarted, and an operator repeats a promotion. No gateway may exit, and no message may offer to
// give up entries. A folder has no proxy, so its gateways only take these steps.
func (l *pairLife) disturb() {
	both := []*lifeMachine{l.primary, l.standby}
	for _, m := range both {
		if m.way == nil {
			continue
		}
		defer m.way.heal()
		faults := []linkFault{stall, noRoute, forbid, loseResponse}
		dice := rand.New(rand.NewPCG(l.Uint64(), 3))
		m.way.disturb(func(*http.Request) linkFault {
			if n := dice.IntN(8 * len(faults)); n < len(faults) {
				return faults[n]
			}
			return passOn
		})
	}
	l.awaitPayments()
	l.restart(both[l.IntN(len(both))], func() {})
	l.until("a promotion", func() bool {
		said, err := l.standby.command("promote", l.standby.name).CombinedOutput()
		l.wantNoLossOffered(string(said))
		return err == nil
	})
	l.primary, l.standby = l.standby, l.primary
	l.awaitPayments()
	for _, m := range both {
		l.wantNoLossOffered(l.output(m.gateway))
	}
}

func (l *pairLife) wantNoLossOffered(said string) {
	if strings.Contains(said, "--accept-loss") {
		l.t.Errorf("an outage offers to give up entries: %s", said)
	}
}
