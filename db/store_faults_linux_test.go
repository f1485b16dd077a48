//go:build amd64 || arm64

package db

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/db/internal/store"
	"juno/internal/test/sysfault"
	"juno/internal/test/testenv"
)

// wrongMark begins a line with which the process reports a wrong result.
const wrongMark = "WRONG:"

// TestFaultyProcess starts a store that a crash has left, flushes, compacts and closes it. Until it
// is stopped by an error, it must know every reference.
func TestFaultyProcess(t *testing.T) {
	dir, err := sysfault.Attach()
	if dir == "" && err == nil {
		t.Skip("is run by TestFaultMatrix")
	}
	if err == nil {
		err = newPayments().runFaulty(t, dir)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func (p *payments) runFaulty(t *testing.T, dir string) (err error) {
	sysfault.Phase("start")
	o := p.options(dir)
	o.Warn = func(text string) { fmt.Println(text) }
	l, err := Open(o)
	if err != nil {
		return err
	}
	defer func() {
		sysfault.Phase("close")
		err = errors.Join(err, l.Close())
	}()
	release := l.store.HoldCompactions()
	sysfault.Phase("flush")
	if err = p.payUntil(t, l, store.LevelZeroTables); err == nil {
		_, err = l.Checkpoint(t.Context()) // so that no sync point is being made meanwhile
		l.store.AwaitFiles()
	}
	sysfault.Phase("compaction")
	release()
	if err != nil {
		return err
	}
	compacted := make(chan error, 1)
	go func() { compacted <- awaitCompacted(l) }()
	for done := false; !done; {
		done = len(compacted) > 0
		if !done && !l.store.Committing() {
			<-time.After(2 * time.Millisecond) // the cores are for the moments around the commit
			continue
		}
		if i, err := p.forgotten(l, l.Applied()); err != nil {
			return err
		} else if i >= 0 {
			return fmt.Errorf("%s the reference of payment %d is unused", wrongMark, i)
		}
	}
	if err := <-compacted; err != nil {
		return err
	}
	if l.store.Restores() == 0 {
		return nil
	}
	return CopyTables(dir, dir+copySuffix)
}

// copySuffix names the copy that a reader makes after a repair, beside the store.
const copySuffix = "-copy"

func faultScenario(t *testing.T) *sysfault.Scenario {
	p := newPayments()
	l := mustOpen(t, p.options(t.TempDir()))
	if err := p.payUntil(t, l, store.LevelZeroTables-3); err != nil {
		t.Fatal(err)
	}
	crashed := t.TempDir()
	copyDir(t, l.store.Dir(), crashed)
	want := p.finish(t, l)
	check := func(t *testing.T, dir string, o *sysfault.Outcome) {
		if strings.Contains(o.Output, wrongMark) {
			t.Error("the process used a store that had lost records")
		}
		if strings.Contains(o.Output, "panic: ") || strings.Contains(o.Output, "Assert failed") {
			t.Error("badger ended the process, which may be that of an application")
		}
		full := o.Phase == "start" && o.Call == "open"
		if full && strings.Contains(o.Output, ErrDamaged.Error()) {
			t.Error("a full disk was taken for damage, and a rebuild can lose history")
		}
		p.checkRestart(t, dir, want)
		if _, err := os.Stat(dir + copySuffix); err == nil && o.Err == nil {
			p.checkRestart(t, dir+copySuffix, want)
		}
	}
	return &sysfault.Scenario{Test: "TestFaultyProcess", Fixture: crashed, Check: check}
}

// finish applies the rest of the log, which ends with retries, and returns the state hash.
func (p *payments) finish(t *testing.T, l *Ledger) juno.Hash {
	if err := l.Replay(t.Context(), p.log.LastIndex(), nil); err != nil {
		t.Fatal(err)
	}
	_, hash, err := l.StateHash(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// checkRestart requires that a store is either refused or whole.
func (p *payments) checkRestart(t *testing.T, dir string, want juno.Hash) {
	o := p.options(dir)
	o.memTableBytes *= 8 // the store has enough tables
	l, err := Open(o)
	if errors.Is(err, ErrDamaged) {
		t.Logf("refused: %v", err)
		l, err = Rebuild(o)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if got := p.finish(t, l); got != want {
		t.Errorf("the state hash is %s, want %s", got.Short(), want.Short())
	}
	results, err := l.store.Results(p.first, p.retried)
	if err != nil || len(results) != paymentCount {
		t.Errorf("%d refusals are stored, want %d: %v", len(results), paymentCount, err)
	}
	if err := l.Check(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestCompactionLosesTable fails the creation of one table. The ledger goes on with every record.
func TestCompactionLosesTable(t *testing.T) {
	t.Parallel()
	s := faultScenario(t)
	for i, call := range []string{"open", "msync"} {
		place := sysfault.Place{Phase: "compaction", Call: call, File: "#.sst"}
		o := s.Try(t, sysfault.Fault{Place: place, Number: 3 + 4*i})
		if o.Err != nil || !strings.Contains(o.Output, "records were restored") {
			t.Errorf("%s: %v\n%s", o.Fault, o.Err, o.Output)
		}
	}
}

// TestFaultMatrix fails each file system call of badger's, and of the code around it.
func TestFaultMatrix(t *testing.T) {
	testenv.Long(t)
	reached := faultScenario(t).Matrix(t)
	for _, place := range []sysfault.Place{
		{Phase: "start", Call: "mmap", File: "#.mem"},
		{Phase: "flush", Call: "msync", File: "#.sst"},
		{Phase: "start", Call: "open", File: "#-#.ref"},
		{Phase: "flush", Call: "open", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "write", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "fsync", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "rename", File: "#-#.ref.tmp"},
		{Phase: "flush", Call: "unlink", File: "#-#.ref"},
		{Phase: "compaction", Call: "open", File: "#.sst"},
		{Phase: "compaction", Call: "truncate", File: "#.sst"},
		{Phase: "compaction", Call: "mmap", File: "#.sst"},
		{Phase: "compaction", Call: "msync", File: "#.sst"},
		{Phase: "compaction", Call: "write", File: store.ManifestName},
		{Phase: "compaction", Call: "unlink", File: "#.sst"},
	} {
		if !reached[place] {
			t.Errorf("no call failed at %v", place)
		}
	}
}
