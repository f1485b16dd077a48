package metamorphic

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestHostedLedger serves a ledger as one of a gateway's books between its other events, each time
// with one more secret that expires. Every secret must pay once, in this book.
func TestHostedLedger(t *testing.T) {
	testenv.Slow(t)
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.create()
		must(runHTTP(w, operator, []string{`Open "x" floor none`, `Open "y"`}))
		w.juno("init", filepath.Join(w.temp, "neighbour"), "--clients", operator)
		var secrets []string
		for _, event := range []func(*world, *instance){restart, loseState, scrub} {
			secrets = append(secrets, w.addSecret(w.home))
			w.addSecret(filepath.Join(w.temp, "neighbour"))
			w.whileStopped(w.nodes[0], func() { w.payAsBook(t, secrets) })
			event(w, w.nodes[0])
		}
		if got := w.ask("SELECT count(*) FROM transfers"); !slices.Equal(got, []string{"6"}) {
			sameResults.failf("there are %s payments, want 6", got)
		}
		w.juno("verify", w.home)
		w.restoreAllBooks(t)
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// restoreAllBooks backs up the root, pays once more, and archives the root. After the restore it
// wants the tokens of the backup, and the payments of the archive.
func (w *world) restoreAllBooks(t *testing.T) {
	backup, archive, root := t.TempDir(), t.TempDir(), t.TempDir()
	w.juno("backup", "--books", w.temp, backup)
	must(runHTTP(w, operator, []string{onePaymentToY}))
	w.certify()
	w.juno("archive", "--books", w.temp, "--to", archive)
	w.juno("restore", "--books", backup, root, "--from", archive)
	w.juno("promote", "--books", root, "--archive", archive, "--accept-loss")
	w.juno("status", "--books", root)
	book := filepath.Join(root, filepath.Base(w.home))
	count := w.juno("shell", book, "--format", "csv", "-c", "SELECT count(*) AS n FROM transfers")
	if !strings.HasSuffix(strings.TrimSpace(string(count)), "\n7") {
		sameResults.failf("the restored book has %q payments, want 7", count)
	}
	tokens := func(dir string) []byte { return must(os.ReadFile(filepath.Join(dir, "tokens"))) }
	if !slices.Equal(tokens(book), tokens(w.home)) {
		sameResults.failf("the restored book has other tokens")
	}
}

// addSecret appends a line for the token app to the token file of a book.
func (w *world) addSecret(book string) (secret string) {
	path := filepath.Join(book, "tokens")
	file := must(os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600))
	defer file.Close()
	var said strings.Builder
	cmd := exec.Command(w.program, "token", "app", "submit", "--until", "2831-03-31",
		"--tokens", path)
	cmd.Stdout, cmd.Stderr = file, &said
	check(cmd.Run())
	words := strings.Fields(said.String())
	return words[len(words)-1]
}

func (w *world) payAsBook(t *testing.T, secrets []string) {
	address := testcluster.Address(t, 1)
	gateway := testcluster.Serve(t, exec.Command(w.program, "gateway", "--books", w.temp,
		"--listen", "127.0.0.1:0", "--pg", address, "--sign-as", operator), "")
	for _, secret := range secrets {
		url := fmt.Sprintf("postgresql://app:%s@%s/", secret, address)
		if _, err := pgconn.Connect(w.ctx, url+"neighbour"); err == nil {
			sameResults.failf("a secret admits to another book")
		}
		var conn *pgconn.PgConn
		await("the book to open", func() bool {
			var err error
			conn, err = pgconn.Connect(w.ctx, url+filepath.Base(w.home))
			return err == nil
		})
		must(conn.Exec(w.ctx, "CALL "+onePaymentToY).ReadAll())
		check(conn.Close(w.ctx))
	}
	check(gateway.Stop())
}
