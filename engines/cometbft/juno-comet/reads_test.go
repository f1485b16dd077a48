package main

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// A node has no client's key in its directory, and must still see what the others have
// acknowledged, also right after a start that has left it behind.
func TestNodeReadsSeeAcknowledgedWrites(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	w := newTown(t)
	for i := range validators {
		id := juno.NodeID(i + 1)
		w.Stop(id)
		w.call(t.Context(), w.client, juno.RequestID(id), "CreateAccount of"+id.String())
		w.start(i)
		w.wantAccountAt(id, "of"+id.String())
	}
}

// wantAccountAt reads an account in the shell of a node's directory. The read may be refused while
// the node connects and catches up, but the first result must have the account.
func (w *town) wantAccountAt(id juno.NodeID, name string) {
	w.t.Helper()
	query := fmt.Sprintf("SELECT 'found ' || count(*) AS n FROM accounts WHERE name = '%s'", name)
	got := w.awaitOutput("found ", "shell", w.Paths[id-1], "-c", query)
	if !strings.Contains(got, "found 1") {
		w.t.Errorf("%s lacks the account %s:\n%s", id, name, got)
	}
}
