package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/serve/backend"
)

// A stopped follower takes in what was written since its last round, and fails if it cannot.
func TestFollowEndsWithAFinalRound(t *testing.T) {
	for _, failure := range []error{nil, context.Canceled} {
		ctx, stop := context.WithCancel(t.Context())
		written, seen, copied := 3, 3, 0
		err := repeat(ctx, cli.Console{Err: io.Discard}, true, time.Hour,
			func() error { seen = written; return nil },
			func(round context.Context) error {
				if round.Err() == nil {
					copied = seen
				}
				written = 5
				stop()
				return failure
			})
		if copied != 5 || (err == nil) != (failure == nil) || errors.Is(err, context.Canceled) {
			t.Errorf("copied up to entry %d of 5, %v", copied, err)
		}
	}
}

func TestFollowedLedgerIsReplaced(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	create := func(path string) {
		_, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}})
		must(err)
	}
	path, old := filepath.Join(t.TempDir(), "books"), filepath.Join(t.TempDir(), "old")
	write := func(text string) {
		ledger, err := node.Open(path, node.Options{})
		must(err)
		bank, err := ledger.Client("bank")
		must(err)
		_, err = bank.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		must(errors.Join(err, ledger.Close()))
	}
	create(path)
	write("CreateAccount a")
	_, _, err := datadir.Backup(path, old, datadir.BackupOptions{})
	must(err)
	write("CreateAccount b")
	c := cli.Console{Out: io.Discard, Err: io.Discard}
	followed, err := backend.OpenReader(backendOptions(c), path)
	must(err)
	defer followed.Close()
	must(refreshReader(c, followed))
	want := func(text string) {
		t.Helper()
		err := refreshReader(c, followed)
		if err == nil || !strings.Contains(err.Error(), text) ||
			strings.Contains(err.Error(), "corrupt") {
			t.Errorf("got %v, want %q", err, text)
		}
	}
	must(os.RemoveAll(path))
	want("was removed")
	must(os.Rename(old, path))
	want("no longer continues entry 4: it was replaced")
	must(os.RemoveAll(path))
	create(path)
	want("was replaced by another ledger")
}
