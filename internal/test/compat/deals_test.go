package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A command that 0.5.0 has begun completes after the upgrade, and 0.5.0 can cosign a deal.
func TestCosigningFilesOfBothReleases(t *testing.T) {
	old, now, top := release("d5df7d8").program(t), current(t), t.TempDir()
	at := func(name string) string { return filepath.Join(top, name) }
	old.run(t, "init", at("books"), "--clients", "bank,bob")
	old.run(t, "shell", at("books"), "--as", "bank", "-c",
		`Group { Do "CreateCurrency USD 2"; Open "a"; Open "b" owner "bob" floor none }`)
	check(t, os.CopyFS(at("bob"), os.DirFS(at("books"))))
	check(t, os.Rename(at("books/keys/bob.key"), at("bob/keys/bob.key")))
	sign := func(sender, cosigner program, name string) {
		text := fmt.Sprintf(`Post ref %q debit "b" 1 USD, credit "a" 1 USD`, name)
		sender.run(t, "shell", at("books"), "--cosign", "bob", "--sign-only", at(name), "-c", text)
		cosigner.run(t, "shell", at("bob"), "--as", "bob", "--with", at(name), "-c", text)
	}
	sign(old, now, "numbered")
	now.run(t, "upgrade", at("books"))
	sign(now, old, "deal")
	for name, want := range map[string]string{"numbered": "signed it too", "deal": "newer"} {
		var index int
		_, err := fmt.Sscanf(now.run(t, "shell", at("books"), "--with", at(name)), "ok, entry %d",
			&index)
		check(t, err)
		now.run(t, "receipt", at("books"), fmt.Sprint(index), "-o", at(name+".json"))
		if got := fmt.Sprint(old.try(t, "verify", at(name+".json"))); !strings.Contains(got, want) {
			t.Errorf("0.5.0 verifies the receipt of %s: want %q in %s", name, want, got)
		}
	}
}

func TestDealOfAnEarlierReleaseCompletes(t *testing.T) {
	old, now, top := release("52fd91d").program(t), current(t), t.TempDir()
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
