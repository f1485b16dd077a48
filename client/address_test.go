package client_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// All machines have other addresses at once, so that no change of the membership can be agreed on:
// the setting brings nodes and clients together again.
func TestAllAddressesChange(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testAllAddressesChange)
}

func testAllAddressesChange(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	w := newTown(t, 4)
	before := w.client(ctx, "bank")
	w.pay(ctx, before, 10, juno.Single)
	w.StopAll()
	var now []string
	for i := range w.Paths {
		now = append(now, fmt.Sprintf("node%d=%s", i+1, testcluster.Address(t, 1)))
	}
	w.Configure("addresses = " + strings.Join(now, ", "))
	w.StartAll()
	for i, s := range w.Nodes {
		if !strings.HasSuffix(now[i], "="+s.Address()) {
			t.Errorf("node %d listens at %s, want %s", i+1, s.Address(), now[i])
		}
	}
	w.pay(ctx, w.client(ctx, "alice"), 10, juno.Single)
}
