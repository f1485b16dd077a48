package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
)

// checkPin refuses a run in which nothing says which ledger the user means. Anybody can create a
// ledger, so exit code 0 would then also stand for a forgery. The refusal does not show the hash
// in the path, because a hash that is copied from there proves nothing.
func (v *verifyCall) checkPin(ctx context.Context, kind pathKind, path string) error {
	switch {
	case v.unpinned && *v.ledger != "":
		return cli.Usagef("--unpinned accepts any ledger, and --ledger only one: give one of them")
	case v.unpinned || *v.ledger != "":
		return nil
	// The path must share the history of these two ledgers, so either identifies its ledger.
	case hasOwnKeys(v.against) || hasOwnKeys(v.genesis):
		return nil
	case kind == kindDirectory && hasOwnKeys(path):
		return nil
	case kind == kindSnapshot && hasOwnKeys(filepath.Dir(filepath.Dir(path))):
		return nil
	// The file is of no known kind, which verifyPath explains.
	case kind == kindExport && salvage.KindOf(path) != salvage.Export:
		return nil
	}
	// A mistyped --against may have been meant to identify the ledger, so that mistake comes first.
	if v.against != "" {
		if _, err := v.kindOfAgainst(ctx); err != nil {
			return err
		}
	}
	what := kind.String()
	if kind == kindDirectory {
		what += " without keys"
	}
	return cli.Usagef("%s is %s, which anybody can make for a ledger of their own. Add --ledger "+
		"HASH, with the hash of the ledger that you mean; its operator reads that with juno "+
		"genesis DIR. Or add --unpinned to accept any ledger", path, what)
}

// hasOwnKeys reports whether a path, which may be empty, is a ledger's directory with private keys.
func hasOwnKeys(path string) bool {
	if path == "" {
		return false
	}
	dir, err := datadir.Open(path)
	if err != nil {
		// The genesis may be damaged, which the verification must get to report.
		keys, _ := os.ReadDir(filepath.Join(path, "keys"))
		return len(keys) > 0
	}
	return dir.HasKeys()
}

// printCheck prints the command that verifies what a subcommand has written. words are its paths
// and any further flags. The path - is standard output, whose file has no known name.
func printCheck(w io.Writer, ledger juno.ClusterID, words ...string) error {
	line := "to check it: juno verify"
	for _, word := range words {
		if word == "-" {
			word = "FILE"
		}
		line += " " + shellWord(word)
	}
	_, err := fmt.Fprintf(w, "%s --ledger %s\n", line, ledger)
	return err
}
