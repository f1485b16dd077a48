package serve

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/serve/backend"
	"juno/internal/test/testenv"
)

func TestFullBookRefusesOnlyNewWrites(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north", "south")
	limit := func(bytes int) {
		h.must(os.WriteFile(h.path("north", "juno.conf"),
			fmt.Appendf(nil, "size_bytes_max = %d\n", bytes), 0o600))
	}
	limit(16 << 20)
	h.start()
	north, south := h.furnish("north"), h.furnish("south")
	entry := func(reference string) string {
		return `{"reference":"` + reference + `","postings":[{"account":"shop","debit":"1",` +
			`"currency":"USD"},{"account":"till","credit":"1","currency":"USD"}]}`
	}
	batch := func(a, b string) string { return `{"entries":[` + entry(a) + "," + entry(b) + "]}" }
	const (
		post         = `CALL Post ref "call" debit "shop" 1 USD, credit "till" 1 USD`
		unreferenced = "INSERT INTO transfers (source, target, amount, currency) " +
			"VALUES ('shop', 'till', 1, 'USD')"
	)
	number := strings.Trim(h.sql(north, "SHOW juno.request"), "[]")
	writes := func(status string) {
		t.Helper()
		h.want(h.sql(north, "SET juno.request = "+number+"; "+unreferenced), "[")
		h.want(h.sql(north, post), "[")
		h.want(h.ask("north", "POST /north/v1/journal "+entry("one")), "200", status)
		h.want(h.ask("north", "POST /north/v1/batches "+batch("a", "b")), "200", status)
		h.want(h.ask("north", "POST /north/v1/batches/each "+batch("c", "d")), "200", status)
		h.want(h.ask("north", "POST /north/v1/journal "+entryJSON, "Idempotency-Key", "k"), "200",
			status)
	}
	writes(`!"replayed":true`)
	h.want(h.sql(north, invoice("first", 1)), "[]")
	const payments = "SELECT count(*) FROM transfers"
	before := h.sql(north, payments)

	filler := fmt.Sprintf("CALL (list %q)", strings.Repeat("x", 60_000))
	h.await("53400", func() string { return h.sql(north, filler) })
	h.awaitLog("size_exceeded")
	_, err := north.Exec(t.Context(), invoice("second", 1)).ReadAll()
	h.want(fmt.Sprint(err), `ERROR: book "north" has reached its size limit of 16 MiB`, "53400")
	h.want(h.sql(north, "BEGIN; "+invoice("second", 1)+"; COMMIT"), "53400")
	for _, request := range []string{
		"journal " + entry("two"), "batches " + batch("e", "f"), "batches/each " + batch("c", "e"),
	} {
		h.want(h.ask("north", "POST /north/v1/"+request), "429", `"code":"E-FULL"`, "!"+h.root)
	}
	h.want(h.ask("north", "POST /north/v1/batches "+batch("e", "a")), "422", `"index":`)
	writes(`"replayed":true`)
	h.want(h.sql(north, invoice("first", 1)), "23505")
	h.want(h.sql(north, payments), before)
	h.want(h.sql(south, invoice("first", 1)), "[]")
	h.want(h.ask("north", "GET /north/metrics"), "200", `limit="size"} 6`)

	// The shell is not limited, and the deadline that it sets passes.
	out, err := exec.Command(testenv.Juno(t), "shell", h.path("north"), "-c", `Post ref "later" `+
		`pending for 1 seconds then capture debit "shop" 77 USD, credit "till" 77 USD`).Output()
	h.want(fmt.Sprint(err, string(out)), "<nil>")
	h.await("[[1]]", func() string { return h.sql(north, payments+" WHERE amount = 77") })

	limit(1 << 30)
	h.await("200", func() string { return h.ask("north", "POST /north/v1/journal "+entry("two")) })
	h.awaitLog("size_within")
}

func TestSizeBoundary(t *testing.T) {
	w := newWorld(t, false, "web admin")
	for bytes, want := range map[int64]int{1 << 30: 200, 1<<30 + 1: 429} {
		w.size.mu.Lock()
		w.size.bytesMax, w.size.measured = 1<<30, time.Time{}
		w.size.disk = diskOf{w.ledger, bytes}
		w.size.mu.Unlock()
		w.wantHTTP("web", "(now)", want)
	}
}

// TestFullLedgerAnswersSignedRetries sends commands that their client has signed.
func TestFullLedgerAnswersSignedRetries(t *testing.T) {
	t.Parallel()
	w := newWorld(t, false, "web admin")
	for _, text := range []string{`CreateCurrency USD 2`, `Open "shop" floor none`, `Open "till"`} {
		w.wantHTTP("web", text, 200)
	}
	key, err := w.ledger.Directory().ClientKey("alice")
	w.must(err)
	send := func(request juno.RequestID, reference string, want int) {
		t.Helper()
		c := juno.Command{Request: request, Language: juno.LanguageJournal}
		c.Text = fmt.Sprintf(`Post ref %q debit "shop" 1 USD, credit "till" 1 USD`, reference)
		c.Sign(key, w.ledger.Directory().Genesis.ID())
		body := fmt.Sprintf(`{"command":%q}`, base64.StdEncoding.EncodeToString(c.Payload()))
		got := w.request("web", "/v1/commands", strings.NewReader(body)).StatusCode
		if got != want {
			t.Errorf("request %d, reference %s: status %d, want %d", request, reference, got, want)
		}
	}
	send(100, "a", 200)
	w.size.mu.Lock()
	w.size.bytesMax, w.size.measured = 1, time.Time{}
	w.size.mu.Unlock()
	send(100, "a", 200)
	send(101, "a", 200)
	send(102, "b", 429)
	w.wantPayments(1)
}

func TestRetryBoundary(t *testing.T) {
	var s sizeLimit
	now, kib := time.Now(), []string{strings.Repeat("x", 1024-retryEntryBytes)}
	for _, want := range []int{64 << 10, 4} {
		got := 0
		for s.admitRetry(kib, now) {
			got++
		}
		if got != want {
			t.Errorf("%d KiB of retries, want %d", got, want)
		}
		now = now.Add(time.Second)
	}
}

// diskOf is a ledger whose log has this size.
type diskOf struct {
	backend.Disk
	bytes int64
}

func (d diskOf) DiskBytes() (log, state, snapshots int64) { return d.bytes, 0, 0 }

// A backup is served by another backend than a primary, even after it has taken over.
func TestServedBackupHasItsSizeLimit(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north")
	run := func(words ...string) {
		out, err := exec.Command(testenv.Juno(t), words...).CombinedOutput()
		h.want(fmt.Sprint(err, string(out)), "<nil>")
	}
	run("shell", h.path("north"), "-c", "CreateAccount first")
	original := filepath.Join(t.TempDir(), "north")
	h.must(os.Rename(h.path("north"), original))
	run("backup", original, h.path("north"))
	h.must(os.Rename(filepath.Join(original, "tokens"), h.path("north", "tokens")))
	h.must(os.WriteFile(h.path("north", "juno.conf"), []byte("size_bytes_max = 16777216\n"), 0o600))
	h.start()
	h.awaitLog("is a copy")
	run("promote", h.path("north"), "--accept-loss")
	north := h.furnish("north")

	h.must(os.MkdirAll(h.path("north", "snapshots"), 0o700))
	h.must(os.WriteFile(h.path("north", "snapshots", "filler"), make([]byte, 17<<20), 0o600))
	h.await("53400", func() string { return h.sql(north, "CALL (now)") })
}
