package serve

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/directory/lineage"
)

// Applications resend everything but refused commands after a failover, so a fenced node must not
// call a valid command refused.
func TestFenceIsTheServersFault(t *testing.T) {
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

	w.wantHTTP("app", "CreateAccount b", http.StatusServiceUnavailable)
	const insert = "INSERT INTO accounts (name) VALUES ('b')"
	for _, text := range []string{insert, insert + ", ('c')", "BEGIN; " + insert + "; COMMIT"} {
		w.wantSQL(w.session("app"), text, "58000")
	}
	// The new primary may have acknowledged writes that this node lacks.
	const count = "SELECT count(*) FROM accounts"
	w.wantSQL(w.session("app"), count, "57P03")
	w.wantSQL(w.session("app"), "SET juno.read = local; "+count, "")
}
