package metamorphic

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestRevokedCredentials revokes a token and a key after a backup. Neither may work again after any
// event, or in the books that are restored from that backup and the archive.
func TestRevokedCredentials(t *testing.T) {
	testenv.Slow(t)
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.create()
		n, name := w.nodes[0], filepath.Base(w.home)
		must(runHTTP(w, operator, []string{`Open "x" floor none`, `Open "y"`}))
		valid := w.addSecret(w.home)
		onlyValid := must(os.ReadFile(filepath.Join(w.home, "tokens")))
		revoked := w.addSecret(w.home)
		backup, archive, root := t.TempDir(), t.TempDir(), t.TempDir()
		w.whileStopped(n, func() {
			w.juno("key", "new", w.home, "thief", "--as", operator)
			w.juno("shell", w.home, "--as", "thief", "-c", `Open "before"`)
			w.juno("backup", "--books", w.temp, backup)
			key := must(must(datadir.Open(w.home)).ClientPublic("thief"))
			w.juno("key", "revoke", w.home, key.ID().String(), "--as", operator)
		})
		check(os.WriteFile(filepath.Join(w.home, "tokens"), onlyValid, 0o600))
		stolen := must(os.ReadFile(filepath.Join(backup, name, "keys", "thief.key")))
		try := func(root string) {
			w.tryTokens(t, root, valid, []string{"", "guessed", revoked})
			book := filepath.Join(root, name)
			check(os.WriteFile(filepath.Join(book, "keys", "thief.key"), stolen, 0o600))
			_, err := w.shellProcess([]string{`Open "after"`}, book, "--as", "thief")
			if err == nil {
				closedByDefault.failf("a revoked key writes to %s", book)
			}
		}
		for _, event := range []func(*world, *instance){restart, loseState} {
			event(w, n)
			w.whileStopped(n, func() { try(w.temp) })
		}
		w.certify()
		w.juno("archive", "--books", w.temp, "--to", archive)
		w.juno("restore", "--books", backup, root, "--from", archive)
		w.juno("promote", "--books", root, "--archive", archive, "--accept-loss")
		try(root)
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// tryTokens serves a root, and requires that only the valid secret reads or writes, on either port.
func (w *world) tryTokens(t *testing.T, root, valid string, invalid []string) {
	address, name := testcluster.Address(t, 1), filepath.Base(w.home)
	web := testcluster.Address(t, 1)
	gateway := testcluster.Serve(t, exec.Command(w.program, "gateway", "--books", root,
		"--listen", web, "--pg", address, "--sign-as", operator), "")
	status := func(secret, method, path string) int {
		body := strings.NewReader(fmt.Sprintf(`{"text": %q}`, onePaymentToY))
		r := must(http.NewRequestWithContext(w.ctx, method, "http://"+web+"/"+name+path, body))
		r.Header.Set("Content-Type", "application/json")
		if secret != "" {
			r.Header.Set("Authorization", "Bearer "+secret)
		}
		response := must(http.DefaultClient.Do(r))
		check(response.Body.Close())
		return response.StatusCode
	}
	await("the book to open", func() bool { return status(valid, "GET", "/readyz") == 200 })
	for _, secret := range append(slices.Clip(invalid), valid) {
		want := map[bool]int{true: http.StatusOK, false: http.StatusUnauthorized}[secret == valid]
		for path, method := range map[string]string{
			"/v1/commands": "POST", "/v1/query?sql=SELECT+*+FROM+accounts": "GET",
			"/v1/status": "GET", "/metrics": "GET",
		} {
			if got := status(secret, method, path); got != want {
				closedByDefault.failf("%s with %q has status %d, want %d", path, secret, got, want)
			}
		}
		url := fmt.Sprintf("postgresql://app:%s@%s/%s", secret, address, name)
		conn, err := pgconn.Connect(w.ctx, url)
		if (err == nil) != (secret == valid) {
			closedByDefault.failf("the login with %q ends with the error %v", secret, err)
		} else if err == nil {
			check(conn.Close(w.ctx))
		}
	}
	check(gateway.Stop())
}

const closedByDefault property = "only a valid credential reads or writes"
