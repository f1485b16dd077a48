package client_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// All machines have other addresses at once, so that no change of the membership can be agreed on:
// the setting brings nodes and clients together again.
func TestAllAddressesChange(t *testing.T) {
	testenv.Slow(t)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	w := newTown(t, 4)
	before := w.client(ctx, "bank")
	w.pay(ctx, before, 10, juno.Single)
	var now []string
	for i := range w.paths {
		w.stop(i)
		now = append(now, fmt.Sprintf("node%d=%s", i+1, freeAddress(t)))
	}
	for i, path := range w.paths {
		line := "addresses = " + strings.Join(now, ", ") + "\n"
		if err := os.WriteFile(filepath.Join(path, "juno.conf"), []byte(line), 0o600); err != nil {
			t.Fatal(err)
		}
		w.start(i)
	}
	for i, s := range w.servers {
		if !strings.HasSuffix(now[i], "="+s.Address()) {
			t.Errorf("node %d listens at %s, want %s", i+1, s.Address(), now[i])
		}
	}
	w.pay(ctx, w.client(ctx, "alice"), 10, juno.Single)
}
