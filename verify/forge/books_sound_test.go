package forge

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/contracts"
	"juno/db"
	"juno/internal/archive"
	"juno/internal/books/dataset"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
)

var ledgersFlag = flag.Uint64("ledgers", 1, "how many random ledgers TestRandomLedgers makes")

// TestRandomLedgers shows that a ledger of random valid and refused commands, and of all bundled
// contracts, passes every check.
func TestRandomLedgers(t *testing.T) {
	for seed := *fromFlag; seed < *fromFlag+*ledgersFlag; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			b := newRealBooks(t, seed)
			b.deploy()
			parts, data := storeOn(t, vfs.NewMem()), storeOn(t, vfs.NewMem())
			for n, i := range b.rng.Perm(len(contractScripts)) {
				for range 4 {
					b.step()
				}
				b.send("bank", `SetAccount "carol" status open`)
				b.play(contractScripts[i])
				if n%6 == 0 {
					b.archiveTo(parts)
					b.datasetTo(data, 300)
				}
			}
			for _, name := range contracts.Names() {
				if b.applied[name] == 0 {
					t.Errorf("no call of %s was applied", name)
				}
			}
			b.checkQueries()
			b.checkReceipts()
			b.checkCopies()
			r, err := dataset.Verify(t.Context(), data, dataset.Checks{Pinned: b.id, Against: b})
			if err != nil || !r.Verified() {
				t.Errorf("dataset: %+v, %v", r, err)
			}
			a := files.NewExportAudit(files.Options{Pinned: b.id})
			b.verified("archive")(a.Verdict(archive.Read(t.Context(), parts, b.id, a, nil)))
			b.checkImport("restored", func(to snapshot.Receiver) error {
				return archive.Read(t.Context(), parts, b.id, to, nil)
			})
			b.checkDirectory("open", b.Directory().Path)
			must(t, b.Close())
			b.checkDirectory("closed", b.Directory().Path)
			sameFindings(t, b.Directory().Path)
		})
	}
}

func (b *realBooks) verified(what string) func(*verify.Verdict, error) {
	return func(v *verify.Verdict, err error) {
		b.t.Helper()
		if err != nil || !v.Verified() {
			b.t.Fatalf("%s: %+v, %v", what, v, err)
		}
	}
}

func (b *realBooks) checkDirectory(what, path string) {
	b.t.Helper()
	v, err := files.Directory(b.t.Context(), path, files.Options{Pinned: b.id, CompareState: true})
	b.verified(what)(v, err)
	compared := func(f juno.Finding) bool { return f.Check == db.CheckTables && f.Items > 0 }
	if len(v.Skipped) > 0 || !slices.ContainsFunc(v.Findings, compared) {
		b.t.Errorf("%s: %s", what, v.Summary())
	}
}

func (b *realBooks) checkQueries() {
	rows, err := b.Query(b.t.Context(), juno.Query{
		Text: `SELECT "check", ok, detail FROM verify_all()`,
	})
	must(b.t, err)
	defer rows.Close()
	checks := 0
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if checks++; row[1].Integer == 0 {
			b.t.Errorf("verify_all(): %s: %s", row[0].Text, row[2].Text)
		}
	}
	if rows.Err() != nil || checks < 5 {
		b.t.Errorf("verify_all(): %d checks, %v", checks, rows.Err())
	}
}

func (b *realBooks) checkReceipts() {
	for range 40 {
		index := b.sent[b.rng.IntN(len(b.sent))]
		text, err := b.Receipt(b.t.Context(), index)
		must(b.t, err)
		r, err := juno.ParseReceipt(text)
		must(b.t, err)
		proven, err := verify.ReceiptAnyResult(r, b.id)
		if err != nil || proven.Pos.Index != index || !proven.ResultProven() {
			b.t.Errorf("receipt of entry %d: %v, %v", index, proven, err)
		}
	}
}

// checkCopies verifies a snapshot and both kinds of export, and imports the one with a state.
func (b *realBooks) checkCopies() {
	ctx, o := b.t.Context(), files.Options{Pinned: b.id}
	info, err := b.Snapshot(ctx, nil)
	must(b.t, err)
	b.verified("snapshot")(files.Snapshot(ctx, info.Path, o))
	var path string
	for _, whole := range []bool{true, false} {
		path = filepath.Join(b.t.TempDir(), "books.juno")
		_, err := b.Export(ctx, path, whole)
		must(b.t, err)
		b.verified("export")(files.Export(ctx, path, o))
	}
	f, _, err := files.OpenExport(path)
	must(b.t, err)
	defer f.Close()
	b.checkImport("imported", func(to snapshot.Receiver) error {
		return snapshot.Import(ctx, f, to, nil)
	})
}

// checkImport makes a ledger of a copy, starts it once and verifies it.
func (b *realBooks) checkImport(what string, read func(snapshot.Receiver) error) {
	path := filepath.Join(b.t.TempDir(), what)
	_, err := node.ImportFrom(b.t.Context(), path, node.ImportOptions{
		Pinned: b.id, Keys: b.Directory().Path,
	}, read)
	must(b.t, err)
	again, err := node.OpenFor(takeover.Promote, path, node.Options{})
	must(b.t, err)
	must(b.t, again.Close())
	b.checkDirectory(what, path)
}
