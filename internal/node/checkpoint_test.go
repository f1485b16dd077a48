package node

import (
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/directory/walport"
	"juno/internal/test/testcluster"
	"juno/snapshot"
)

// openWithHeldCheckpoint returns a ledger whose first checkpoint, at entry 10, is not signed until
// release is called. The ledger has acknowledged later entries.
func openWithHeldCheckpoint(t *testing.T) (l *Ledger, release func()) {
	dir, err := datadir.Create(t.TempDir(), datadir.Options{Open: true, CheckpointEvery: 10})
	if err != nil {
		t.Fatal(err)
	}
	held := make(chan struct{})
	release = sync.OnceFunc(func() { close(held) })
	if l, err = Open(dir.Path, Options{spoil: func(*juno.Hash) { <-held }}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		release()
		_ = l.Close() // Tests that need the result have closed the ledger themselves.
	})
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	for l.Head().Index < 15 {
		must(t, l, "operator", pay(1)...)
	}
	synctest.Wait()
	if all := walport.Checkpoints(l.log.wal(), 0, 0); len(all) > 0 {
		t.Fatalf("the checkpoint at %d is certified before it is complete", all[0].Index)
	}
	return l, release
}

// newestCertified returns the entry of the newest snapshot that has a checkpoint certificate.
func newestCertified(t *testing.T, l *Ledger) (index juno.Index) {
	all, err := snapshot.List(l.dir.SnapshotsPath(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range all {
		if s.Err == nil && len(s.Manifest.Checkpoint) > 0 {
			index = s.Index
		}
	}
	return index
}

func TestCloseWaitsForACheckpointThatExecutionHasPassed(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		l, release := openWithHeldCheckpoint(t)
		closed := make(chan error)
		go func() { closed <- l.Close() }()
		synctest.Wait()
		release()
		if err := <-closed; err != nil {
			t.Fatal(err)
		}
		if got := newestCertified(t, l); got != 10 {
			t.Errorf("the certified snapshot is at %d, want 10", got)
		}
	})
}

func TestCrashBeforeACheckpointIsSigned(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		l, _ := openWithHeldCheckpoint(t)
		head, copied := l.Head().Pos, filepath.Join(t.TempDir(), "copy")
		if err := copySparse(l.dir.Path, copied); err != nil {
			t.Fatal(err)
		}
		restarted := open(t, copied)
		if got, err := restarted.Position(head.Index); err != nil || got != head {
			t.Fatalf("the last acknowledged entry is %s, %v; want %s", got, err, head)
		}
		must(t, restarted, "operator", pay(1)...)
		if err := restarted.Close(); err != nil {
			t.Fatal(err)
		}
		if got := newestCertified(t, restarted); got < 10 {
			t.Errorf("the certified snapshot is at %d, want one from entry 10 on", got)
		}
	})
}

// A quarantine rejects the state in the same way as damage does.
func TestCheckpointOfARejectedStateComesFromTheRebuiltOne(t *testing.T) {
	for name, syncPointErr := range map[string]error{
		"before the sync": db.ErrDamaged, "after the sync": nil,
	} {
		t.Run(name, func(t *testing.T) {
			l := open(t, newLedger(t, true))
			must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 9%1")
			pos, want, err := l.StateHash(t.Context())
			k, errBegin := l.beginCheckpoint(pos)
			if err := errors.Join(err, errBegin); err != nil {
				t.Fatal(err)
			}
			k.wait = func() (db.Point, error) {
				return db.Point{Pos: pos, StateHash: juno.Hash{1}}, syncPointErr
			}
			must(t, l, "operator", pay(3)...)
			l.db().Reject(errors.New("the voters have another hash"))
			if got, made, err := l.completeCheckpoint(k); got != want || !made || err != nil {
				t.Errorf("the checkpoint has %s, %t, %v; want %s", got, made, err, want)
			}
			must(t, l, "operator", pay(1)...)
		})
	}
}

func TestFailedCheckpointIsReportedAndNotSigned(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		disk := &shrinkingDisk{}
		l := openOn(t, newLedger(t, true), disk)
		must(t, l, "operator", "CreateAccount a")
		<-time.After(time.Minute)
		disk.full.Store(true)
		var failure error
		begun, err := (*states)(l).BeginCheckpoint(l.Head().Pos,
			func(juno.Hash) { t.Error("a state that is not durable is signed") },
			func(err error) { failure = err })
		l.checkpointer.await()
		if !begun || err != nil || !errors.Is(failure, db.ErrFull) {
			t.Errorf("begun: %t, %v; the failure is %v", begun, err, failure)
		}
		if err := l.Close(); !errors.Is(err, db.ErrFull) {
			t.Errorf("close: %v", err)
		}
		// The failed store closes in the background, once it has free space.
		disk.full.Store(false)
		<-time.After(time.Minute)
	})
}
