package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A command whose signatures 0.5.0 has collected in a file is cosigned and submitted.
func TestCosigningFileOfAnEarlierRelease(t *testing.T) {
	old, now, top := release("d5df7d8").program(t), current(t), t.TempDir()
	at := func(name string) string { return filepath.Join(top, name) }
	old.run(t, "init", at("books"), "--clients", "bank,bob")
	old.run(t, "shell", at("books"), "--as", "bank", "-c",
		`Group { Do "CreateCurrency USD 2"; Open "a"; Open "b" owner "bob" floor none }`)
	check(t, os.CopyFS(at("bob"), os.DirFS(at("books"))))
	check(t, os.Rename(at("books/keys/bob.key"), at("bob/keys/bob.key")))
	const text = `Post ref "r" debit "b" 1 USD, credit "a" 1 USD`
	old.run(t, "shell", at("books"), "--cosign", "bob", "--sign-only", at("file"), "-c", text)
	now.run(t, "shell", at("bob"), "--as", "bob", "--with", at("file"), "-c", text)
	now.run(t, "upgrade", at("books"))
	now.run(t, "shell", at("books"), "--with", at("file"))
	hasBalance(t, at("books"), "a", "1")
}

func TestDealOfTheLastReleaseCompletes(t *testing.T) {
	old, now, top := lastRelease.program(t), current(t), t.TempDir()
	books, file := filepath.Join(top, "books"), filepath.Join(top, "deal")
	const text = `Post ref "r" debit "b" 1 USD, credit "a" 1 USD`
	old.run(t, "init", books, "--clients", "bank,bob")
	old.run(t, "shell", books, "--as", "bank", "-c",
		`Group { Do "CreateCurrency USD 2"; Open "a"; Open "b" owner "bob" floor none }`)
	key, away := filepath.Join(books, "keys", "bob.key"), filepath.Join(top, "bob.key")
	check(t, os.Rename(key, away))
	old.run(t, "shell", books, "--cosign", "bob", "--sign-only", file, "-c", text)
	check(t, os.Rename(away, key))
	now.run(t, "shell", books, "--as", "bob", "--with", file, "-c", text)
	now.run(t, "shell", books, "--as", "bank", "--with", file)
	if got := now.run(t, "shell", books, "--read-deal", file); !strings.Contains(got, "executed") {
		t.Errorf("after its submission the deal reads:\n%s", got)
	}
}
