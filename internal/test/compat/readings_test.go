package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The last release stored no reading, so only the rows of the books can show that a new layout
// dates its rows by another column.
func TestANewLayoutAfterImportsOfTheLastRelease(t *testing.T) {
	t.Parallel()
	const (
		twoDates = "Transaction Date,Post Date,Text,Amount\n"
		hotel    = "2025-03-22,2025-03-23,Hotel,-412\n"
		software = "2025-04-03,2025-04-04,Software,-60\n"
	)
	old, now := lastRelease.program(t), current(t)
	// begin imports the first file with the release, and returns the arguments for the second.
	begin := func(first, second string) []string {
		dir := t.TempDir()
		books, file := filepath.Join(dir, "books"), filepath.Join(dir, "card.csv")
		args := []string{"import", books, file, "--account", "assets:bank", "--currency", "USD"}
		old.run(t, "init", books, "--clients", "shop")
		check(t, os.WriteFile(file, []byte(first), 0o600))
		old.run(t, append(args, "--create")...)
		check(t, os.WriteFile(file, []byte(second), 0o600))
		return args
	}
	adds := func(args []string) {
		t.Helper()
		if out := now.run(t, args...); !strings.Contains(out, "1 added") {
			t.Errorf("juno %q printed %s, want 1 added", args, out)
		}
	}
	const tea = "2025-03-03,2025-03-04,Tea,-3\n"
	adds(begin(twoDates+tea+hotel, twoDates+software))
	adds(begin(twoDates+tea+hotel, twoDates+hotel+software))
	args := begin("Date,Text,Amount\n2025-03-03,Tea,-3\n2025-03-22,Hotel,-412\n",
		twoDates+hotel+software)
	now.refuses(t, "--columns '?'", args...)
	adds(append(args, "--columns", "Transaction Date=date"))

	// A single date column may have been renamed, which looks exactly like a second night.
	const (
		march = "Transaction Date,Text,Amount\n2025-03-03,Tea,-3\n2025-03-22,Hotel,-412\n"
		april = "Post Date,Text,Amount\n2025-03-23,Hotel,-412\n2025-04-04,Software,-60\n"
	)
	args = begin(march, april)
	now.refuses(t, "--match all", args...)
	adds(append(args, "--match", "all"))
	args = begin(march, "Transaction Date,Text,Amount\n2025-03-23,Hotel,-412\n")
	now.refuses(t, "--match none", args...)
	adds(append(args, "--match", "none"))
	// Two ids are two payments.
	const withIDs = "ID,Date,Text,Amount\n"
	adds(begin(withIDs+"a7,2025-03-22,Hotel,-412\n", withIDs+"a8,2025-03-23,Hotel,-412\n"))
}
