package servers

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/restore"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/node/health"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/test/oldtakeover"
	"juno/internal/test/testcluster"
	"juno/verify/files"
)

// noticedWithin is the minute that docs/operate/FAILOVER.md promises, and the time for one
// comparison.
const noticedWithin = time.Minute + time.Second

// A ledger of one node passes from standby to standby, by each kind of takeover. In between, its
// archive fails and updates are interrupted. The model is docs/operate/FAILOVER.md.
func TestTakeovers(t *testing.T) {
	eachSeed(t, func(r run) {
		s, began := newSite(r), time.Now()
		for _, kind := range r.Perm(4) {
			s.makeStandby()
			for _, i := range r.Perm(2 * len(routine))[:r.IntN(2*len(routine))] {
				routine[i/2](s)
				s.wantHealth(s.primary, true)
			}
			s.takeOver(kind&1 != 0, kind&2 != 0)
		}
		for s.makeStandby(); s.interrupted == 0; s.interruptUpdate() {
			s.pay(1)
		}
		s.update()
		s.verify(s.standby, false)
		r.Logf("%v, %d payments, %d interrupted updates", time.Since(began), s.paid, s.interrupted)
	})
}

// A primary that restarts in the millisecond of a takeover writes the same entry as its standby, so
// the new writer begins within the primary's log.
func TestTakeoverWithTheSameFirstEntry(t *testing.T) {
	eachSeed(t, func(r run) {
		s := newSite(r)
		s.makeStandby()
		old, resumed := s.primary, r.seed%2 == 0
		old.StopAll()
		s.endStandby(resumed)
		var restart sync.WaitGroup
		restart.Go(old.StartAll)
		s.start(s.standby)
		restart.Wait()
		s.pay(1)
		s.archive()
		s.wantSuperseded(old)
	})
}

var routine = []func(*site){
	func(s *site) { s.pay(s.count()) },
	func(s *site) { s.setOutage(!s.outage) },
	func(s *site) { s.primary.StopAll(); s.primary.StartAll() },
	(*site).idle, (*site).archive, (*site).update, (*site).interruptUpdate,
}

// site is a primary, its archive and its standby, with the number of payments that each must have.
type site struct {
	run
	primary                *Cluster
	vault, standby         string
	paid, archived, copied int64
	outage                 bool
	interrupted            int
}

func newSite(r run) *site {
	s := &site{run: r, vault: filepath.Join(r.TempDir(), "vault")}
	s.start(testcluster.Create(r, 1, datadir.Options{Open: true, CheckpointEvery: 20})[0])
	s.pay(1)
	s.archive()
	return s
}

// start makes a directory the primary, on an address of its own.
func (s *site) start(path string) {
	s.primary = New(s, []string{path})
	s.primary.Configure("archive = " + s.vault + "\naddresses = node1=" + testcluster.Address(s, 1))
	s.primary.StartAll()
}

func (s *site) idle() { <-time.After(s.upTo(20 * time.Minute)) }

func (s *site) pay(n int) {
	s.Helper()
	s.Log("pay", n)
	s.check(s.submit(s.primary, n))
	s.paid += int64(n)
}

func (s *site) submit(to *Cluster, n int) error {
	c, err := to.Nodes[0].Ledger.Client("operator")
	if err != nil || n == 0 {
		return err
	}
	return applied(c.SubmitEach(s.Context(), slices.Repeat([]string{payment}, n), juno.Single, nil))
}

// setOutage puts a file in the place of the archive's directory, or undoes that.
func (s *site) setOutage(on bool) {
	s.Log("outage", on)
	switch away := s.vault + ".away"; {
	case on && !s.outage:
		s.check(os.Rename(s.vault, away))
		s.check(os.WriteFile(s.vault, nil, 0o600))
	case !on && s.outage:
		s.check(os.Remove(s.vault))
		s.check(os.Rename(away, s.vault))
	}
	s.outage = on
}

func (s *site) archive() {
	l := s.primary.Nodes[0].Ledger
	store, err := objects.Open(s.vault, vfs.OS{})
	if err == nil {
		o := &archive.Options{Ledger: l, ID: l.Directory().Genesis.ID(), To: store}
		_, err = archive.Update(s.Context(), o)
	}
	s.Log("archive:", err)
	if (err != nil) != s.outage {
		s.Fatalf("archiving with outage %t: %v", s.outage, err)
	}
	if err == nil {
		s.archived = s.paid
	}
}

// makeStandby copies the running primary, which has not settled.
func (s *site) makeStandby() {
	s.standby = filepath.Join(s.TempDir(), "standby")
	if s.IntN(2) == 0 {
		s.update()
		return
	}
	s.Log("backup")
	_, _, err := datadir.Backup(s.primary.Paths[0], s.standby, datadir.BackupOptions{})
	s.check(err)
	s.wantCopied(s.paid, s.paid)
}

func (s *site) update() {
	s.check(s.updateOn(s.Context(), vfs.OS{}))
	s.wantCopied(s.paid, s.paid)
}

// interruptUpdate cancels an update, or lets its disk fail, from a random operation on.
func (s *site) interruptUpdate() {
	s.pay(s.count())
	ctx, cancel := context.WithCancel(s.Context())
	defer cancel()
	disk, from, diskFails := vfs.NewFault(vfs.OS{}), s.IntN(40), s.IntN(3) > 0
	var struck atomic.Bool
	disk.Before(func(op vfs.Op) error {
		if op.N < from {
			return nil
		}
		struck.Store(true)
		if diskFails {
			return syscall.EIO
		}
		cancel()
		return nil
	})
	if err := s.updateOn(ctx, disk); err == nil || !struck.Load() {
		s.check(err)
		s.wantCopied(s.paid, s.paid)
		return
	}
	s.interrupted++
	s.wantCopied(s.copied, s.paid)
}

// updateOn updates the standby from the primary's directory or through the archive.
func (s *site) updateOn(ctx context.Context, disk vfs.FS) error {
	source := s.primary.Paths[0]
	if s.IntN(2) == 0 && !s.outage {
		s.archive()
		source = s.vault
	}
	_, err := restore.Run(ctx, s.standby, restore.Options{
		Sources: []string{source}, Warn: func(text string) { s.Log(text) },
		Inspect: func(*node.Ledger) error { return nil },
		Import: node.ImportOptions{
			Update: true, Keys: s.primary.Paths[0], Open: node.Options{FS: disk},
		},
	})
	s.Logf("update from %s: %v", filepath.Base(source), err)
	return err
}

func (s *site) wantCopied(least, most int64) {
	s.Helper()
	reader, err := node.OpenReader(s.standby, node.Options{})
	s.check(err)
	defer reader.Close()
	s.copied = s.wantPayments(reader, least, most)
}

func (s *site) wantPayments(l *node.Ledger, least, most int64) int64 {
	s.Helper()
	n, err := number(l.Query(s.Context(), juno.Query{Text: countPayments}))
	if err != nil || n < least || n > most {
		s.Fatalf("%d payments, want %d to %d: %v", n, least, most, err)
	}
	return n
}

// endStandby lets the standby catch up with the archive, and take over as under release 0.9.0.
func (s *site) endStandby(resumed bool) {
	l, err := node.Open(s.standby, node.Options{
		ReadOnly: true, RepairFrom: []string{s.vault},
	})
	s.check(err)
	s.check(l.Close())
	if resumed {
		s.check(oldtakeover.ByResume(s.standby))
	} else {
		s.check(oldtakeover.ByWrite(s.standby))
	}
}

// takeOver starts the standby, resumed or not, beside a running or a stopped primary.
func (s *site) takeOver(resumed, running bool) {
	s.Logf("takeover: resumed %t, the original runs %t", resumed, running)
	old := s.primary
	s.setOutage(false)
	if !running {
		old.StopAll()
	}
	s.wantNoStart(s.standby)
	s.endStandby(resumed)
	s.start(s.standby)
	s.pay(1)
	kept := max(s.copied, s.archived) + 1
	s.paid = s.wantPayments(s.primary.Nodes[0].Ledger, kept, kept)
	s.archive()
	s.maybeOutage()
	s.setOutage(false)
	if !running {
		s.wantNoStart(old.Paths[0])
	} else {
		old.StartAll()
		s.wantSuperseded(old)
		old.StopAll()
	}
	s.wantHealth(s.primary, true)
	s.verify(old.Paths[0], true)
}

func (s *site) maybeOutage() {
	if s.IntN(2) == 0 {
		s.setOutage(true)
		s.idle()
	}
}

// wantSuperseded wants a former primary to notice the takeover, and no outage to make it forget.
func (s *site) wantSuperseded(old *Cluster) {
	<-time.After(noticedWithin)
	s.maybeOutage()
	s.wantHealth(old, false)
	if err := s.submit(old, 1); !errors.Is(err, juno.ErrRefused) {
		s.Fatalf("a payment at the former primary: %v", err)
	}
	s.wantHealth(old, false)
}

func (s *site) wantNoStart(path string) {
	l, err := node.Open(path, node.Options{})
	if err == nil {
		s.check(l.Close())
	}
	if !errors.Is(err, juno.ErrReadOnly) {
		s.Fatalf("starting a copy or a fenced primary: %v", err)
	}
}

func (s *site) wantHealth(c *Cluster, want bool) {
	s.Helper()
	report, err := c.Nodes[0].Report(s.Context())
	s.check(err)
	if health.Works(report) != want {
		s.Fatalf("want health %t: %+v", want, report)
	}
}

// verify wants the files of a directory to be sound. A replaced one may also know of its fence,
// which a verdict reports only if all other checks have passed.
func (s *site) verify(path string, replaced bool) {
	s.Helper()
	v, err := files.Directory(s.Context(), path, files.Options{CompareState: true})
	s.check(err)
	fenced := errors.Is(v.Missing, takeover.ErrFenced)
	if !v.Verified() && (!replaced || !fenced) {
		s.Fatal(v.Summary())
	}
}
