package serve

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/directory/lineage"
)

// New entries go to the new primary, so a follower or a writer must not wait at the old one.
func TestFencedNodeSendsClientsElsewhere(t *testing.T) {
	archive := t.TempDir()
	t.Setenv("JUNO_ARCHIVE", archive)
	w := newWorld(t, false, "app submit")
	w.wantHTTP("app", "CreateAccount a", http.StatusOK)

	dir := w.ledger.Directory()
	key, err := dir.NodeKey()
	w.must(err)
	name := dir.Genesis.ID().String() + "/fence-" + lineage.Draw(2, true).String()
	signature, path := key.Sign([]byte("juno fence 1\n"+name)), filepath.Join(archive, name)
	w.must(os.MkdirAll(filepath.Dir(path), 0o700))
	w.must(os.WriteFile(path, signature[:], 0o600))
	w.ledger.Internal().Guard().Check(t.Context())

	response := w.request("app", "/v1/entries?from=1000&follow=1", nil)
	defer response.Body.Close()
	if got, want := response.StatusCode, http.StatusServiceUnavailable; got != want {
		t.Errorf("a new follower gets status %d, want %d", got, want)
	}
	if got := w.session("app").ParameterStatus("default_transaction_read_only"); got != "on" {
		t.Errorf("default_transaction_read_only is %s at the login", got)
	}
}
