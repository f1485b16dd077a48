package compat

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
)

// In the fixture tails, "west" has taken over from "east", which was killed and does not know that.
// The payment "last" is only in the tail of the archive "vault", and in "west", which was killed
// too. In this fixture and in managed, the token "gone" is revoked, although the file "old-tokens"
// still has its line.

// bearer returns the header Authorization for a token in a fixture's file of secrets.
func bearer(t *testing.T, secrets, token string) string {
	t.Helper()
	for _, line := range readLines(t, secrets) {
		if secret, found := strings.CutPrefix(line, token+" "); found {
			return "Bearer " + secret
		}
	}
	t.Fatalf("%s has no token %s", secrets, token)
	return ""
}

// admitsOnlyKept requires that the token "kept" can read a URL, and that "gone" cannot.
func admitsOnlyKept(t *testing.T, url, secrets string) {
	t.Helper()
	get := func(token string) int {
		status, _ := request(t, "GET", url, "", "Authorization", bearer(t, secrets, token))
		return status
	}
	testcluster.Await(t, "the token kept", func() bool { return get("kept") == http.StatusOK })
	if got := get("gone"); got != http.StatusUnauthorized {
		t.Errorf("the revoked token gets status %d", got)
	}
}

func TestRestoreFromStoredTail(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		now, at, want := current(t), r.inPlace(t, "tails"), r.facts(t).Tails
		verifies(t, at("west"), want.Ledger, want.State)
		verifies(t, at("vault"), want.Ledger, want.State)
		now.run(t, "restore", at("vault"), at("new"), "--keys", at("saved"))
		sameRows(t, []string{at("new")}, r.expected(t, "tails-expected.json"))
		now.run(t, "promote", at("new"))
		url := now.gateway(t, at("new"), "--tokens", at("old-tokens"))
		admitsOnlyKept(t, url+"/v1/head", at("secrets"))
	})
}

// Either of the killed directories can go on, and neither loses or repeats the last payment.
func TestKilledPrimariesGoOn(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		for _, name := range []string{"east", "west"} {
			now, at := current(t), r.inPlace(t, "tails")
			if name == "east" {
				if got := now.try(t, "shell", at(name), "-c", sitePayment); got.code != 1 {
					t.Errorf("the replaced primary does not refuse a payment: %+v", got)
				}
				now.run(t, "promote", at(name))
			}
			replays(t, []string{at(name)},
				`Post ref "last" date 2026-10-01 debit "cash" 4 USD, credit "shop" 4 USD`)
			now.shell(t, []string{at(name)}, sitePayment)
			now.run(t, "restore", at("vault"), at("later"))
			hasBalance(t, at("later"), "shop", "23")
		}
	})
}

// servesManagedBook requires that a root serves the book "north" of the fixture managed, and can
// create another book.
func servesManagedBook(t *testing.T, at func(string) string, root string) {
	t.Helper()
	now := current(t)
	now.run(t, "promote", "--books", root, "--archive", at("vault"))
	url := now.gateway(t, "--books", root, "--sign-as", "app", "--archive", at("vault"),
		"--tokens", at("operators"))
	admitsOnlyKept(t, url+"/north/v1/head", at("secrets"))
	status, body := request(t, "POST", url+"/north/v1/commands",
		string(encode(t, row{"text": sitePayment})),
		"Authorization", bearer(t, at("secrets"), "kept"))
	if status != http.StatusOK {
		t.Errorf("a payment gets %d %s", status, body)
	}
	hasBalance(t, filepath.Join(root, "north"), "shop", "21")
	status, body = request(t, "PUT", url+"/-/books/south", "",
		"Authorization", bearer(t, at("secrets"), "signup"))
	if status != http.StatusOK {
		t.Errorf("a new book gets %d %s", status, body)
	}
}

func TestStoredManagedBook(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		at, want := r.inPlace(t, "managed"), r.facts(t).Managed
		verifies(t, at("root/north"), want.Ledger, want.State)
		check(t, os.Rename(at("old-tokens"), at("root/north/tokens")))
		servesManagedBook(t, at, at("root"))
	})
}

func TestRestoreWithStoredMasterKey(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		at := r.inPlace(t, "managed")
		current(t).run(t, "restore", "--books", at("vault"), at("new"),
			"--master-key", at("saved.key"))
		// The archive has the book's settings encrypted, so they still name the original location.
		settings, err := os.ReadFile(at("new/north/juno.conf"))
		check(t, err)
		settings = regexp.MustCompile(`(?m)^archive = .*`).
			ReplaceAllLiteral(settings, []byte("archive = "+at("vault")))
		check(t, os.WriteFile(at("new/north/juno.conf"), settings, 0o600))
		sameRows(t, []string{at("new/north")}, r.expected(t, "managed-expected.json"))
		servesManagedBook(t, at, at("new"))
	})
}
