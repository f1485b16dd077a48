package gateway

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
)

// partialLedger returns a ledger that begins with a snapshot.
func partialLedger(t *testing.T) *node.Ledger {
	s := newSite(t, Options{})
	carrier := filepath.Join(t.TempDir(), "part.juno")
	if _, err := s.ledger.Export(t.Context(), carrier, false); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "part")
	writable := node.ImportOptions{Keys: s.ledger.Directory().Path}
	if _, err := node.Import(t.Context(), carrier, path, writable); err != nil {
		t.Fatal(err)
	}
	part, err := node.OpenFor(takeover.Promote, path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = part.Close() })
	return part
}

func TestClientsWarnOfPartialHistory(t *testing.T) {
	needClients(t)
	server := httptest.NewServer(New(books{partialLedger(t)}, Options{}))
	defer server.Close()
	for i, program := range []string{`
import juno, warnings
warnings.showwarning = lambda message, *rest: print(message)
for table in ("accounts", "transfers"):
    print(table)
    juno.Ledger("URL").query("SELECT count(*) FROM " + table)`, `
import { Ledger } from "./juno.js";
console.warn = console.log;
for (const table of ["accounts", "transfers"]) {
  console.log(table);
  await (await Ledger.open("URL")).query("SELECT count(*) FROM " + table);
}`} {
		c := clients[i]
		got := runClient(t, c.name, c.run, strings.ReplaceAll(program, "URL", server.URL))
		if !strings.HasPrefix(got, "accounts\ntransfers\n") ||
			!strings.Contains(got, "lacks entries 1 to") {
			t.Errorf("%s prints %q", c.name, got)
		}
	}
}

// A retry finds its own command by a query, which needs no earlier entry.
func TestClientsRetryQuietlyOnPartialHistory(t *testing.T) {
	needClients(t)
	part := partialLedger(t)
	server := httptest.NewServer(New(books{part}, Options{}))
	defer server.Close()
	key := filepath.Join(part.Directory().Path, "keys", "alice.key")
	places := strings.NewReplacer("URL", server.URL, "KEY", key)
	for i, program := range []string{`
import juno, warnings
warnings.showwarning = lambda message, *rest: print(message)
ledger = juno.Ledger("URL", key="KEY")
payload = ledger.sign("transfer(alice->bob, 1 USD)")
ledger.submit(payload)
print(ledger.submit(payload)["status"])`, `
import { readFileSync } from "node:fs";
import { Ledger, readKey } from "./juno.js";
console.warn = console.log;
const ledger = await Ledger.open("URL", { key: readKey(readFileSync("KEY", "utf8")) });
const payload = ledger.sign("transfer(alice->bob, 1 USD)");
await ledger.submit(payload);
console.log((await ledger.submit(payload)).status);`} {
		c := clients[i]
		if got := runClient(t, c.name, c.run, places.Replace(program)); got != "applied\n" {
			t.Errorf("%s prints %q", c.name, got)
		}
	}
}

// TestPartialHistory: a ledger that begins with a state says in every form of an answer what that
// lacks, and nothing of an answer that is whole.
func TestPartialHistory(t *testing.T) {
	part := partialLedger(t)
	// Like a Parquet writer, this begins its file before it has read a row.
	file := func(_ context.Context, w io.Writer, rows juno.Rows) error {
		_, err := w.Write(make([]byte, 2*flushBytes))
		return errors.Join(err, copyRows(&csvSink{out: w}, rows))
	}
	server := httptest.NewServer(New(books{part}, Options{Parquet: file}))
	defer server.Close()
	ask := func(path, form string) (text, trailer string) {
		t.Helper()
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Accept", form)
		a, err := server.Client().Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer a.Body.Close()
		var b strings.Builder
		if err := a.Write(&b); err != nil {
			t.Fatal(err)
		}
		return b.String(), a.Trailer.Get("Juno-Lacks")
	}
	for _, form := range []string{typeJSON, typeLines, typeCSV, typeParquet} {
		text, trailer := ask("/v1/query?sql=SELECT+count(*)+FROM+transfers", form)
		if !strings.Contains(text, `"lacks":`) && trailer == "" {
			t.Errorf("%s does not say that entries are missing: %s", form, text)
		}
		text, trailer = ask("/v1/query?sql=SELECT+count(*)+FROM+accounts", form)
		if strings.Contains(text, `"lacks":`) || trailer != "" {
			t.Errorf("%s says that entries are missing: %s, %q", form, text, trailer)
		}
	}
	for path, want := range map[string]string{
		"/v1/requests/alice/1":                               "It may have been executed",
		"/sql?format=csv&sql=SELECT+count(*)+FROM+transfers": "answer-without-entries-1-to-",
	} {
		if text, _ := ask(path, "*/*"); !strings.Contains(text, want) {
			t.Errorf("%s does not say that entries are missing: %s", path, text)
		}
	}
	page, _ := ask("/sql?sql=SELECT+count(*)+FROM+transfers", "text/html")
	if !strings.Contains(page, "This list is incomplete") {
		t.Errorf("the page does not say that entries are missing: %s", page)
	}
}
