package wal

import (
	"errors"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// watched runs a hook before one of the steps in which a reader looks at a directory.
type watched struct {
	vfs.FS
	step, at int // steps so far, and the one before which the hook runs
	hook     func()
}

func (w *watched) look() {
	if w.step++; w.step == w.at {
		w.hook()
	}
}

func (w *watched) List(dir string) ([]string, error) {
	w.look()
	return w.FS.List(dir)
}

func (w *watched) Open(name string) (vfs.File, error) {
	w.look()
	return w.FS.Open(name)
}

// Between any two steps of a reader, the writer of the log fills segments and drops old ones. The
// reader sees one log or the other, and no damage.
func TestReadingBesideAWriter(t *testing.T) {
	reads := map[string]func(o Options) (juno.Pos, error){
		"open": func(o Options) (juno.Pos, error) {
			l, err := OpenReadOnly(o)
			if err != nil {
				return juno.Pos{}, err
			}
			return l.Tip(), l.Close()
		},
		"verify": func(o Options) (juno.Pos, error) {
			r, err := Verify(VerifyOptions{FS: o.FS, Dir: o.Dir, Workers: 1})
			return r.Tip, err
		},
	}
	for name, read := range reads {
		for _, drops := range []bool{false, true} {
			if drops && name == "verify" {
				continue // what it has not verified yet may be gone, which it has to say
			}
			for at := 1; ; at++ {
				mem := vfs.NewMem()
				o := testOptions(mem)
				l := mustCreate(t, o)
				fill := func(n juno.Index) {
					for range n {
						next := noop(l.LastIndex() + 1)
						must(t, l.AppendSync(&Batch{Entries: []juno.Entry{next}}))
					}
				}
				fill(60)
				before := l.Tip()
				w := &watched{FS: mem, at: at, hook: func() {
					fill(60)
					if drops {
						l.SetFloor(50)
						must(t, l.Drop(50))
					}
				}}
				o.FS = w
				got, err := read(o)
				if err != nil || got.Index < before.Index {
					t.Errorf("%s, writer before step %d, drops %v: tip %v, %v", name, at, drops,
						got, err)
				}
				must(t, l.Close())
				if w.step < at {
					break
				}
			}
		}
	}
}

// Whoever opens a log and finds a reason not to go on leaves it byte for byte as it was, and who
// only reads it cannot write.
func TestOpeningChangesNothingBeforeMend(t *testing.T) {
	mem := vfs.NewMem()
	o := testOptions(mem)
	l := mustCreate(t, o)
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1), noop(2)}}))
	must(t, l.Append(&Batch{Entries: []juno.Entry{noop(3)}}))
	fault := vfs.NewFault(mem.Clone()) // the process was killed: its file is longer than its log
	var did []string
	fault.Before(func(op vfs.Op) error {
		if op.Kind != vfs.OpSync {
			did = append(did, op.Kind.String()+" "+op.Name)
		}
		return nil
	})
	o.FS = fault
	for name, open := range map[string]func(Options) (*Log, error){
		"unmended": OpenUnmended, "read only": OpenReadOnly,
	} {
		l, err := open(o)
		must(t, err)
		if l.LastIndex() != 3 {
			t.Errorf("%s: ends at %d, want 3", name, l.LastIndex())
		}
		for _, err := range []error{
			l.Append(&Batch{Entries: []juno.Entry{noop(4)}}), l.Sync(), l.MarkDurable(), l.Drop(1),
		} {
			if !errors.Is(err, ErrReadOnly) {
				t.Errorf("%s: a writing call gives %v", name, err)
			}
		}
		must(t, l.Close())
	}
	if len(did) > 0 {
		t.Errorf("did %q", did)
	}
	l, err := OpenUnmended(o)
	must(t, err)
	must(t, l.Mend())
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(4)}}))
	must(t, l.Close())
}

// A log that is open for reading follows its writer, and notices another history.
func TestRefresh(t *testing.T) {
	mem := vfs.NewMem()
	o := testOptions(mem)
	l := mustCreate(t, o)
	fill := func(n juno.Index) {
		for range n {
			must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(l.LastIndex() + 1)}}))
		}
	}
	fill(3)
	r, err := OpenReadOnly(o)
	must(t, err)
	for _, n := range []juno.Index{0, 1, 100, 0} { // 100 fill some segments
		before := r.Tip()
		fill(n)
		news, err := r.Refresh(before)
		if err != nil || news != (n > 0) || r.Tip() != l.Tip() {
			t.Errorf("after %d more: news %v, tip %v, %v, want %v", n, news, r.Tip(), err, l.Tip())
		}
		last := juno.Index(0)
		for e, err := range r.Chain(1, r.LastIndex()+1) {
			must(t, err)
			last = e.Index
		}
		if last != l.LastIndex() {
			t.Errorf("read up to %d, want %d", last, l.LastIndex())
		}
	}
	fill(1)
	if _, err := r.Refresh(juno.Pos{Index: 5, Hash: juno.Hash{1}}); !errors.Is(err, ErrDiverged) {
		t.Errorf("another history: got %v", err)
	}
	must(t, r.Close())
	must(t, l.Close())
}
