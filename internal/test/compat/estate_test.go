package compat

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
)

// The fixture estate has a root with the books "north" and "south", a backup of it, and its archive
// "vault". "north" has paid once more since the backup.

func TestStoredBackupOfBooks(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		now, top := current(t), r.unpackInPlace(t, "estate")
		at := func(name string) string { return filepath.Join(top, name) }
		var backedUp []any
		status := now.run(t, "status", "--books", at("root"), "--format", "json")
		for _, book := range decodeAll[[]row](t, status)[0] {
			backedUp = append(backedUp, book["backup_index"])
		}
		if got, want := fmt.Sprint(backedUp), "[5 5]"; got != want {
			t.Errorf("the backups end at the entries %s, want %s", got, want)
		}
		// The archive of 0.9.0 has no list of tokens.
		now.run(t, "restore", "--books", at("backup"), at("new"), "--from", at("vault"),
			"--accept-old-tokens")
		now.run(t, "promote", "--books", at("new"), "--archive", at("vault"), "--accept-loss")
		hasBalance(t, at("new/north"), "shop", "7")
		hasBalance(t, at("new/south"), "shop", "5")
	})
}

// "north" gets the token file of "south". Only the line that names the ledger can keep the tokens
// of that file out of "north".
func TestStoredBindingOfTokens(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		top := r.unpackInPlace(t, "estate")
		tokens, err := os.ReadFile(filepath.Join(top, "root", "south", "tokens"))
		check(t, err)
		check(t, os.WriteFile(filepath.Join(top, "root", "north", "tokens"), tokens, 0o600))
		address := testcluster.Address(t, 1)
		g := &tenants{url: "http://" + address, secrets: map[string]string{}}
		for _, line := range readLines(t, filepath.Join(top, "secrets")) {
			book, secret, _ := strings.Cut(line, " ")
			g.secrets[book] = secret
		}
		g.process = current(t).serve(t, address, "gateway", "--books", filepath.Join(top, "root"),
			"--sign-as", "app")
		g.awaitBook(t, "south")
		testcluster.Await(t, "the refusal of the token file", func() bool {
			return strings.Contains(g.Tail(), filepath.Join("north", "tokens"))
		})
		status, body := g.get(t, "south", "/north/v1/head")
		if status != http.StatusUnauthorized && status != http.StatusServiceUnavailable {
			t.Errorf("the token of south gets %d %s from north", status, body)
		}
	})
}
