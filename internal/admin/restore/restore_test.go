package restore

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/snapshot"
	"juno/verify/files"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// running returns a ledger of 10 entries, of which 5 to 8 are a batch. Few have a certificate.
func running(t *testing.T) *node.Ledger {
	dir := must(datadir.Create(filepath.Join(t.TempDir(), "books"), datadir.Options{Open: true}))
	l := must(node.Open(dir.Path, node.Options{}))
	t.Cleanup(func() { _ = l.Close() })
	client, pay := must(l.Client("operator")), slices.Repeat([]string{"transfer(a->b, 1%1)"}, 3)
	must(client.SubmitEach(t.Context(), pay, juno.Single, nil))
	must(client.SubmitEach(t.Context(), pay, juno.Batch, nil))
	must(client.SubmitEach(t.Context(), pay[:2], juno.Single, nil))
	return l
}

func from(source string, to juno.Index) Options {
	return Options{
		Sources: []string{source}, To: Point{Index: to}, Warn: func(string) {},
		Inspect: func(*node.Ledger) error { return nil },
	}
}

func TestPrefixOfEveryEntry(t *testing.T) {
	l, export := running(t), filepath.Join(t.TempDir(), "export")
	for _, source := range []string{l.Directory().Path, export} { // with a key, and without
		if source == export {
			must(l.Export(t.Context(), export, true))
		}
		for to, last := range []juno.Index{10, 1, 2, 3, 4, 4, 4, 4, 8, 9, 10} {
			path := filepath.Join(t.TempDir(), "copy")
			got, err := Run(t.Context(), path, from(source, juno.Index(to)))
			if want := must(l.Position(last)); err != nil || got.Tip != want {
				t.Fatalf("%s to %d: %v, %v; want %v", source, to, got.Tip, err, want)
			}
			v := must(files.Directory(t.Context(), path, anyLedgerAndState))
			if !v.Verified() || v.Head() != got.Tip {
				t.Errorf("%s to %d: proven up to %v: %s", source, to, v.Head(), v.Problem())
			}
			replayed := func(_, total int) { t.Errorf("a reader executes %d entries", total) }
			_ = must(node.OpenReader(path, node.Options{Progress: replayed})).Close()
		}
	}
}

// forger changes an entry, and gives the history a certificate with the old signature.
type forger struct{ *prefix }

func (f forger) Entries(all []juno.Entry) error {
	all[0].Payload[0]++
	return f.prefix.Entries(all)
}

func (f forger) Record(r juno.Record) error {
	if r.Index != 10 {
		return nil
	}
	hash, _ := f.HashAt(r.Index)
	c := must(juno.ParseProof(r.Bytes))
	c.Pos.Hash, c.Detached = hash, false
	c.Votes[0].Accepted, c.Votes[0].Prepared = &c.Pos, &c.Pos
	return f.prefix.Record(must(c.Detach(f)).Record())
}

func TestTheKeyCertifiesNoForgery(t *testing.T) {
	l, export := running(t), filepath.Join(t.TempDir(), "export")
	must(l.Export(t.Context(), export, true))
	r := &run{Options: from(export, 3), path: filepath.Join(t.TempDir(), "copy")}
	r.keys, r.Import.Keys = l.Directory(), l.Directory().Path
	var failure error
	must(0, r.openSources(t.Context()))
	err := r.importFrom(t.Context(), func(to snapshot.Receiver) error {
		failure = r.history.Read(t.Context(), forger{to.(*prefix)})
		return failure
	})
	if !errors.Is(err, node.ErrNotProven) || !errors.Is(failure, juno.ErrBadSignature) {
		t.Errorf("%v; reading: %v", err, failure)
	}
}

// A copy of the target that is made during the restore is what kill -9 would leave then.
func TestInterruptedRestore(t *testing.T) {
	o, path := from(running(t).Directory().Path, 0), filepath.Join(t.TempDir(), "copy")
	o.Inspect = func(*node.Ledger) error {
		_ = os.CopyFS(path+"-killed", os.DirFS(path)) // the store may remove a file meanwhile
		return context.Canceled
	}
	if _, err := Run(t.Context(), path, o); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a failed restore has left its directory: %v", err)
	}
	must(os.Stat(filepath.Join(path+"-killed", "log")))
	if _, err := datadir.Open(path + "-killed"); !errors.Is(err, datadir.ErrNoLedger) {
		t.Errorf("a killed restore looks finished: %v", err)
	}
	if got := must(Run(t.Context(), path+"-killed", from(o.Sources[0], 0))); got.Tip.Index != 10 {
		t.Errorf("repeated up to %v", got.Tip)
	}
}

func TestParsePoint(t *testing.T) {
	for want, texts := range map[string][]string{
		"entry 12": {"12", " 12\n"},
		"2027-03-31T14:05:00.000Z": {
			"2027-03-31T14:05:00Z", "2027-03-31 14:05", "2027-03-31 16:05+02", "2027-03-31t14:05z",
			"2027-03-31 14:05:00 UTC", "2027-03-31T09:05:00 -0500", "2027-03-31 19:35:00+05:30",
		},
		"2027-03-31T14:05:00.123Z": {"2027-03-31 14:05:00.123999+00"},

		"": {"", "0", "-1", "2027-03-31", "yesterday", "2027-03-31 14:05 CET"},
	} {
		for _, text := range texts {
			got, err := ParsePoint(text)
			if (err != nil) != (want == "") || err == nil && got.String() != want {
				t.Errorf("%q: %v, %v; want %s", text, got, err, want)
			}
		}
	}
}
