package forge

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// ruleForgeries returns the forgery that each rule stops.
func ruleForgeries() []ruleForgery {
	return slices.Concat(receiptForgeries, endForgeries, fileForgeries, keyForgeries,
		witnessForgeries, recoveryForgeries)
}

const (
	fitsMax   = 3   // so many pieces of evidence each forgery is tried on,
	seedsEach = 600 // out of so many
)

// try makes a forgery on some pieces of sound evidence, and calls yield with each until that
// returns false. It returns how many there were.
func (c *ruleForgery) try(
	t *testing.T, scratch string, yield func(f *forger, run func() *outcome) bool,
) int {
	t.Helper()
	fits, from := 0, uint64(0)
	same := func(r ruleForgery) bool { return r.rule == c.rule }
	if slices.ContainsFunc(recoveryForgeries, same) {
		from = recoveredFrom
	}
	for seed := from + 1; seed <= from+seedsEach; seed++ {
		f := newForger(seed, c.kind)
		f.options = files.Options{Pinned: f.w.cluster}
		for id := range f.w.keys {
			f.owned[id] = true
		}
		if f.p.kind != c.kind || !c.make(f) {
			continue
		}
		run, err := f.p.prepare(f.options, scratch)
		if errors.Is(err, errInput) {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		fits++
		if !yield(f, func() *outcome { return guarded(run) }) || fits == fitsMax {
			break
		}
	}
	return fits
}

var saveFlag = flag.String("save", "", "have TestSave write its forgeries to this `folder`")

// TestSave writes the files of verify/testdata/forgeries.tar.gz: one forgery for each rule, with
// the ledger that it pretends to be of in the file ledgers.
func TestSave(t *testing.T) {
	if *saveFlag == "" {
		t.Skip("only with -save")
	}
	ledgers := ""
	for _, c := range ruleForgeries() {
		if c.rule == "tail" || c.rule == "known" || strings.HasPrefix(c.rule, "witness-") {
			continue // it is long, or takes an entry or witnesses that somebody knows
		}
		c.try(t, scratchDir(t), func(f *forger, _ func() *outcome) bool {
			name, err := f.p.save(*saveFlag, c.rule)
			if err != nil {
				t.Fatalf("%s: %v", c.rule, err)
			}
			ledgers += fmt.Sprintf("%s %s\n", name, f.options.Pinned)
			return false
		})
	}
	err := os.WriteFile(filepath.Join(*saveFlag, "ledgers"), []byte(ledgers), 0o600)
	if err != nil {
		t.Fatal(err)
	}
}

// save writes evidence to a folder as what it is, and returns the path in it that is verified.
func (p *pieces) save(folder, name string) (string, error) {
	switch p.kind {
	case aReceipt:
		r := *p.receipt
		r.Genesis, r.Epochs = p.genesis, p.epochs
		text, err := juno.FormatReceipt(&r)
		if err != nil {
			return "", err
		}
		return name + ".json", os.WriteFile(filepath.Join(folder, name+".json"), text, 0o600)
	case anExport:
		return name + ".juno", os.WriteFile(filepath.Join(folder, name+".juno"), p.export(), 0o600)
	}
	all, err := p.directory(folder)
	if err != nil {
		return "", err
	}
	if p.kind == aSnapshot {
		name += fmt.Sprintf("/snapshots/%020d.manifest", p.snaps[0].manifest.Pos.Index)
	}
	top, _, _ := strings.Cut(name, "/")
	return name, store(filepath.Join(folder, top), all)
}

// TestRuleForgeries shows that each of the forgeries is refused.
func TestRuleForgeries(t *testing.T) {
	testenv.Long(t)
	scratch := scratchDir(t)
	for _, c := range ruleForgeries() {
		n := c.try(t, scratch, func(f *forger, run func() *outcome) bool {
			if out := run(); out.verified || out.crash != nil {
				t.Errorf("%s: %s: %s", c.rule, f, out)
			}
			return true
		})
		if n == 0 {
			t.Errorf("%s: it fits no evidence", c.rule)
		}
	}
}
