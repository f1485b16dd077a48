package embedded_test

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"juno"
	"juno/client/api"
	"juno/datadir"
	"juno/embedded"
)

// An application should be able to read the whole list of methods.
func TestLedgerHasFewMethods(t *testing.T) {
	if got, limit := reflect.TypeFor[*embedded.Ledger]().NumMethod(), 20; got > limit {
		t.Errorf("Ledger has %d methods, want at most %d", got, limit)
	}
}

func TestReaderFollowsTheWriter(t *testing.T) {
	ctx := t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"shop"}})
	check(err)
	ledger, err := embedded.Open(path, embedded.Options{})
	check(err)
	defer ledger.Close()
	if l, err := embedded.Open(path, embedded.Options{}); l != nil ||
		!errors.Is(err, datadir.ErrLocked) {
		t.Errorf("a second Open: %v, %v, want ErrLocked", l, err)
	}
	reader, err := embedded.OpenReader(path, embedded.Options{})
	check(err)
	defer reader.Close()
	if c, err := reader.Client("shop"); c != nil || !errors.Is(err, embedded.ErrReadOnly) {
		t.Errorf("the client of a reader: %v, %v, want ErrReadOnly", c, err)
	}

	shop, err := ledger.Client("shop")
	check(err)
	first, err := shop.Reserve(ctx, 1)
	check(err)
	texts := []string{"CreateCurrency USD 2"}
	_, err = shop.SubmitAt(ctx, first, texts, juno.Single, nil)
	check(err)
	again, err := shop.SubmitEachAt(ctx, first, texts, juno.Single, nil)
	check(err)
	if !again[0].Replayed {
		t.Errorf("the same request number again: %+v, want a replay", again[0])
	}
	last, err := shop.Apply(ctx, api.Text(`Open "cash"`))
	check(err)
	if err := reader.AwaitExecuted(ctx, last.Index); !errors.Is(err, embedded.ErrReadOnly) {
		t.Errorf("a reader waits for a later entry: %v, want ErrReadOnly", err)
	}
	check(ledger.Err())
	check(ledger.Close())
	check(reader.Refresh())
	if got, want := reader.Head().Index, last.Index; got != want {
		t.Errorf("the reader's head is %d, want %d", got, want)
	}

	file := filepath.Join(t.TempDir(), "export")
	info, err := reader.Export(ctx, file, true)
	check(err)
	stat, err := os.Stat(file)
	check(err)
	want := embedded.ExportInfo{From: 1, To: last.Index + 1, Bytes: stat.Size()}
	if info != want {
		t.Errorf("the export has %+v, want %+v", info, want)
	}
}
