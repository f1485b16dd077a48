package wal

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

func tolerantOptions(fsys vfs.FS, seed uint64) Options {
	o := testOptions(fsys)
	o.Tolerant, o.Boot = true, "first"
	o.Entropy = rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8), byte(seed >> 16)})
	return o
}

// trial is a random log, with what it must hold.
type trial struct {
	t       testing.TB
	seed    uint64
	dice    *rand.Rand
	g       *generator
	disk    *vfs.Mem
	options Options
	log     *Log
	m       *model
	floor   juno.Index
	harms   []string
}

func newTrial(t testing.TB, seed uint64) *trial {
	x := &trial{t: t, seed: seed, g: newGenerator(seed), disk: vfs.NewMem()}
	x.dice, x.m = rand.New(rand.NewPCG(seed, 2)), &model{start: testStart()}
	x.options = tolerantOptions(x.disk, seed)
	x.options.SegmentBytes = 600 << x.dice.IntN(6)
	x.log = mustCreate(x, x.options)
	x.write(5 + x.dice.IntN(40))
	return x
}

func (x *trial) Helper() {}

func (x *trial) Fatal(args ...any) { x.Fatalf("%s", fmt.Sprint(args...)) }

func (x *trial) Fatalf(format string, args ...any) {
	x.t.Helper()
	x.t.Fatalf("seed %d, %q: %s", x.seed, x.harms, fmt.Sprintf(format, args...))
}

// write appends batches as consensus does: nothing below a proof is truncated. History records are
// about committed entries, and no two of a kind about the same.
func (x *trial) write(batches int) {
	for range batches {
		b := x.g.batch(x.m, x.floor)
		for n := range b.Records {
			if b.Records[n].Kind == juno.RecordEpoch {
				b.Records[n].Index = x.floor
			}
		}
		var kinds []juno.RecordKind
		b.Records = slices.DeleteFunc(b.Records, func(r juno.Record) bool {
			if !r.Kind.History() {
				return false
			}
			list := x.m.history[r.Kind-juno.RecordHistoryMin]
			again := slices.Contains(kinds, r.Kind) ||
				len(list) > 0 && list[len(list)-1].Index == r.Index
			kinds = append(kinds, r.Kind)
			return again || r.Kind == juno.RecordKindMax
		})
		for _, r := range b.Records {
			if r.Kind == juno.RecordProof {
				x.floor = r.Index
			}
		}
		if err := x.log.AppendSync(b); errors.Is(err, ErrCorrupt) && b.Truncate {
			continue
		} else if err != nil {
			x.Fatal(err)
		}
		x.m = x.m.after(b)
	}
}

func (x *trial) segments() (paths []string) {
	names, err := x.disk.List(testDir)
	must(x, err)
	for _, name := range names {
		if strings.HasSuffix(name, segmentSuffix) {
			paths = append(paths, filepath.Join(testDir, name))
		}
	}
	return paths
}

// harm damages a file in one of the ways in which disks do.
func (x *trial) harm(path string, mayRemove bool) {
	b, err := readTestFile(x.disk, path)
	must(x, err)
	used := len(strings.TrimRight(string(b), "\x00"))
	if used == 0 {
		return
	}
	at, kind := x.dice.IntN(used), x.dice.IntN(7)
	if x.dice.IntN(4) == 0 {
		at = at / sectorBytes * sectorBytes
	}
	block := b[at:min(len(b), at+1+x.dice.IntN(sectorBytes))]
	x.harms = append(x.harms, fmt.Sprintf("%s: harm %d at %d+%d", path, kind, at, len(block)))
	switch {
	case kind == 0:
		clear(block)
	case kind == 1:
		b = b[:at]
	case kind == 2 && len(x.segments()) > 0:
		other, err := readTestFile(x.disk, x.segments()[x.dice.IntN(len(x.segments()))])
		must(x, err)
		copy(block, other[min(len(other), at*x.dice.IntN(3)):])
	case kind == 3 && mayRemove:
		must(x, errors.Join(x.disk.Remove(path), x.disk.SyncDir(testDir)))
		return
	default:
		b[at] ^= 1 << x.dice.IntN(8)
	}
	f, err := x.disk.OpenReadWrite(path)
	must(x, err)
	_, err = f.WriteAt(b, 0)
	must(x, errors.Join(err, f.Truncate(int64(len(b))), f.Sync(), f.Close()))
}

func (x *trial) harmSome(open bool) {
	for range 1 + x.dice.IntN(4) {
		if paths := x.segments(); len(paths) > 0 {
			n := min(x.dice.IntN(len(paths)+1), len(paths)-1)
			x.harm(paths[n], !open || n < len(paths)-1)
		}
	}
}

func (x *trial) reopen(disk *vfs.Mem) {
	x.disk, x.options.FS = disk, disk
	x.log = mustOpen(x, x.options)
}

func (x *trial) scrub() {
	next, err := x.log.Scrub(0, nil)
	for next != 0 && err == nil {
		next, err = x.log.Scrub(next, nil)
	}
	must(x, err)
}

// neverWrong reads every entry: it is right, or an error names it and Damage lists it.
func (x *trial) neverWrong() {
	for n, want := range x.m.entries {
		e, err := x.log.Entry(want.Index)
		listed := slices.ContainsFunc(x.log.Damage(), func(d Damage) bool {
			return d.First <= want.Index && want.Index <= d.Last
		})
		var corrupt *CorruptError
		if err == nil && (listed || !sameEntry(&e, &want)) ||
			err != nil && (!listed || !errors.As(err, &corrupt) || corrupt.Index != want.Index) {
			x.Fatalf("entry %d: got %+v, %v, with %v", want.Index, e, err, x.log.Damage())
		}
		if p, err := x.log.Pos(want.Index); err == nil && p.Hash != x.m.hashes[n] {
			x.Fatalf("wrong hash at entry %d, with %v", want.Index, x.log.Damage())
		}
	}
}

// offer gives the log what it lacks: each entry from one of two sources, and wrong ones from a
// third, in any order.
func (x *trial) offer() {
	var patches []Patch
	for _, d := range x.log.Damage() {
		for i := d.First; i <= d.Last && i > 0; i++ {
			p := Patch{Source: fmt.Sprint(x.dice.IntN(2)), Entries: x.m.entries[i-1 : i]}
			if i > 1 {
				p.Before = x.m.hashes[i-2]
			}
			wrong := p.Entries[0]
			wrong.Time++
			patches = append(patches, p, Patch{Source: "liar", Entries: []juno.Entry{wrong}})
		}
	}
	patches = append(patches, Patch{Source: "0", Records: slices.Concat(x.m.history[:]...)})
	x.dice.Shuffle(len(patches), func(i, j int) { patches[i], patches[j] = patches[j], patches[i] })
	for _, p := range patches {
		wrong, err := x.log.Offer(p)
		must(x, err)
		if len(wrong) > 0 && !slices.Equal(wrong, []string{"liar"}) {
			x.Fatalf("%q are called wrong", wrong)
		}
	}
}

// heal repairs the log, and checks that it is whole, also for a reader that tolerates nothing.
func (x *trial) heal() {
	x.scrub()
	x.neverWrong()
	x.offer()
	_, err := x.log.Repair()
	must(x, err)
	if left := x.log.Damage(); len(left) > 0 {
		x.Fatalf("left: %v", left)
	}
	if s := x.m.differs(x.log); s != "" {
		x.Fatal(s)
	}
	must(x, x.log.Close())
	x.m.verifies(x, x.disk)
	if s := x.m.differs(mustOpen(x, testOptions(x.disk.Clone()))); s != "" {
		x.Fatal(s)
	}
}

func (x *trial) sameTail() {
	if x.log.TailLost() || x.log.Tip() != x.m.tip() {
		x.Fatalf("tip %v, want %v; tail lost: %v", x.log.Tip(), x.m.tip(), x.log.TailLost())
	}
	for k, want := range x.m.states {
		got, ok := x.log.Newest(juno.RecordKindMin + juno.RecordKind(k))
		if ok != (want != nil) || ok && !sameRecord(got, *want) {
			x.Fatalf("got state %v, want %v", got, want)
		}
	}
}

// damageAndHeal damages a log that is open, closed or killed, and goes on writing to it.
func damageAndHeal(t testing.TB, seed uint64) {
	x := newTrial(t, seed)
	switch x.dice.IntN(3) {
	case 0:
		x.harmSome(true)
	case 1:
		must(x, x.log.Close())
		fallthrough
	default:
		x.disk = synced(x.disk.Clone())
		x.harmSome(false)
		if x.dice.IntN(4) == 0 {
			x.harm(filepath.Join(testDir, markerName), true)
		}
		x.reopen(x.disk)
	}
	x.sameTail()
	x.neverWrong()
	x.write(x.dice.IntN(6))
	if x.dice.IntN(3) == 0 {
		x.reopen(synced(x.disk.Clone()))
		x.sameTail()
	}
	x.heal()
}

func TestDamageAndHeal(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(300) {
		damageAndHeal(t, seed)
	}
}

func FuzzDamageAndHeal(f *testing.F) {
	f.Add(uint64(2653)) // a lost truncate to an entry that is lost too
	f.Fuzz(func(t *testing.T, seed uint64) { damageAndHeal(t, seed) })
}

// Without TIP, or with one that a power failure has left out of date, a damaged log has its tip and
// its state, or says that it may not.
func TestTailIsKnownOrLost(t *testing.T) {
	testenv.Slow(t)
	lost := 0
	for seed := range uint64(400) {
		x := newTrial(t, seed)
		tip, err := readTestFile(x.disk, filepath.Join(testDir, tipName))
		must(x, err)
		x.write(x.dice.IntN(3))
		x.disk = synced(x.disk.Clone())
		must(x, vfs.WriteFile(x.disk, filepath.Join(testDir, tipName), tip[:len(tip)*int(seed%2)]))
		x.harm(x.segments()[len(x.segments())-1], len(x.segments()) > 1)
		x.options.Boot = "second"
		x.reopen(x.disk)
		if !x.log.TailLost() {
			x.sameTail()
			x.heal()
			continue
		}
		lost++
		must(x, x.log.Close())
		x.reopen(x.disk)
		if !x.log.TailLost() {
			x.Fatal("a restart has forgotten that the tail is lost")
		}
		must(x, x.log.AcceptTailLoss())
		x.reopen(x.disk.CrashClone(0))
		if x.log.TailLost() {
			x.Fatal("the loss was accepted")
		}
	}
	if lost == 0 || lost == 400 {
		t.Errorf("%d of 400 tails were lost", lost)
	}
}

// A power failure that also leaves DURABLE out of date must not hide that the end is destroyed.
func TestStaleTipIsNotTrusted(t *testing.T) {
	mem := vfs.NewMem()
	o := tolerantOptions(mem, 1)
	l := mustCreate(t, o)
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1)}}))
	must(t, l.MarkDurable())
	end := l.view.Load().end
	must(t, l.AppendSync(&Batch{Records: []juno.Record{{Kind: juno.RecordHardState}}}))
	mem = mem.CrashClone(0)
	f, err := mem.OpenReadWrite(segmentPath(testDir, 1))
	must(t, err)
	must(t, f.Truncate(end-1))
	o.FS, o.Boot = mem, "second"
	if l = mustOpen(t, o); !l.TailLost() || l.LastIndex() != 1 {
		t.Errorf("tail lost: %v, at %v", l.TailLost(), l.Tip())
	}
}

// Power fails at every step of a repair. No entry that could be read before is lost.
func TestPowerFailsDuringRepair(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(6) {
		x := newTrial(t, seed)
		must(x, x.log.Close())
		x.harmSome(false)
		fault := vfs.NewFault(x.disk)
		var disks []*vfs.Mem
		fault.Before(func(vfs.Op) error {
			disks = append(disks, x.disk.CrashClone(x.dice.Uint64()))
			return nil
		})
		x.options.FS = fault
		x.log = mustOpen(x, x.options)
		before, opened := x.log.Damage(), len(disks)
		x.offer()
		disks = disks[:opened]
		_, err := x.log.Repair()
		must(x, err)
		x.options.Boot = "second"
		for n, disk := range disks {
			x.reopen(disk)
			x.sameTail()
			if n >= opened && lostEntries(x.log.Damage()) > lostEntries(before) {
				x.Fatalf("%v before, %v after the crash", before, x.log.Damage())
			}
			x.heal()
		}
	}
}

func lostEntries(all []Damage) (n juno.Index) {
	for _, d := range all {
		if d.First != 0 {
			n += d.Last - d.First + 1
		}
	}
	return n
}

// flat returns a closed log with one entry in each batch, or all in one.
func flat(t *testing.T, entries, perBatch juno.Index) (*trial, []int64) {
	x := &trial{t: t, disk: vfs.NewMem(), m: &model{start: testStart()}}
	x.dice, x.options = rand.New(rand.NewPCG(1, 1)), tolerantOptions(x.disk, 1)
	x.options.SegmentBytes = 1 << 16
	x.log = mustCreate(x, x.options)
	for i := juno.Index(1); i <= entries; {
		b := &Batch{}
		for range perBatch {
			e := noop(i)
			e.Time, e.Payload = juno.Millis(i), fmt.Appendf(nil, "<payload %d>", i)
			b.Entries = append(b.Entries, e)
			i++
		}
		must(x, x.log.AppendSync(b))
		x.m = x.m.after(b)
	}
	must(x, x.log.Close())
	b, err := readTestFile(x.disk, segmentPath(testDir, 1))
	must(x, err)
	bits := []int64{0}
	for _, e := range x.m.entries {
		bits = append(bits, 8*int64(strings.Index(string(b), string(e.Payload))))
	}
	return x, bits
}

type observer func(Damage)

func (o observer) Damaged(d Damage) { o(d) }

func TestOneBitCostsOneEntry(t *testing.T) {
	x, bits := flat(t, 100, 1)
	var told []string
	x.options.Observer = observer(func(d Damage) {
		told = append(told, fmt.Sprint(d.First, d.Last, d.Proof.Index))
	})
	for _, i := range []int{10, 12, 100} {
		must(t, vfs.FlipBit(x.disk, segmentPath(testDir, 1), bits[i]))
	}
	x.reopen(x.disk)
	if want := []string{"10 10 10", "12 12 12", "100 100 100"}; !slices.Equal(told, want) {
		t.Errorf("got %q, want %q", told, want)
	}
	x.heal()
}

// The entries after a lost one in its batch have their time from it. The one alone repairs them.
func TestOneEntryRepairsItsBatch(t *testing.T) {
	x, bits := flat(t, 100, 100)
	must(t, vfs.FlipBit(x.disk, segmentPath(testDir, 1), bits[10]))
	x.reopen(x.disk)
	if d := x.log.Damage(); len(d) != 1 || d[0].First != 10 || d[0].Last != 32 {
		t.Fatalf("got %v", d)
	}
	x.neverWrong()
	wrong, err := x.log.Offer(Patch{Source: "liar", Entries: []juno.Entry{noop(10)}})
	if err != nil || !slices.Equal(wrong, []string{"liar"}) {
		t.Errorf("got %q, %v", wrong, err)
	}
	_, err = x.log.Offer(Patch{Source: "peer", Entries: x.m.entries[9:10]})
	if err != nil || lostEntries(x.log.Damage()) != 0 {
		t.Fatalf("%v, left: %v", err, x.log.Damage())
	}
	x.heal()
}

func TestTruncationRemovesDamage(t *testing.T) {
	x, bits := flat(t, 20, 1)
	must(t, vfs.FlipBit(x.disk, segmentPath(testDir, 1), bits[15]))
	x.reopen(x.disk)
	b := &Batch{Truncate: true, TruncateTo: 14, Entries: []juno.Entry{noop(15)}}
	must(t, x.log.AppendSync(b))
	x.m = x.m.after(b)
	if repaired, err := x.log.Repair(); err != nil || len(repaired) != 1 {
		t.Fatalf("repaired %v, %v", repaired, err)
	}
	x.heal()
}

func TestScrubIsPacedAndResumable(t *testing.T) {
	x := newTrial(t, 3)
	stop, read := errors.New("stop"), int64(0)
	next, err := x.log.Scrub(0, func(int64) error { return stop })
	wantErr(t, err, stop)
	for first := true; first || next != 0; first = false {
		if left := x.log.ScrubBytes(next); left != x.log.ScrubBytes(0)-read {
			t.Fatalf("%d bytes are left after %d", left, read)
		}
		next, err = x.log.Scrub(next, func(n int64) error { read += n; return nil })
		must(t, err)
	}
	for _, name := range []string{markerName, tipName} {
		must(t, x.disk.Remove(filepath.Join(testDir, name)))
	}
	x.scrub()
	if d := x.log.Damage(); len(d) != 2 {
		t.Errorf("got %v", d)
	}
	x.heal()
}

func TestRepairBesideWriterAndReaders(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(20) {
		x := newTrial(t, seed)
		x.floor = x.m.tip().Index
		x.harmSome(true)
		old, done := *x, make(chan struct{})
		old.dice = rand.New(rand.NewPCG(seed, 3))
		var group sync.WaitGroup
		group.Go(func() {
			for {
				for e, err := range old.log.Entries(1, old.floor+1) {
					if err == nil && !sameEntry(&e, &old.m.entries[e.Index-1]) ||
						err != nil && !errors.Is(err, ErrCorrupt) {
						t.Errorf("seed %d: got entry %d, %v", seed, e.Index, err)
					}
				}
				select {
				case <-done:
					return
				default:
				}
			}
		})
		group.Go(func() { defer close(done); x.write(30) })
		old.scrub()
		all := Patch{Entries: old.m.entries, Records: slices.Concat(old.m.history[:]...)}
		_, err := old.log.Offer(all)
		must(x, err)
		_, err = old.log.Repair()
		must(x, err)
		group.Wait()
		x.heal()
	}
}

// A writer that cannot read its newest certificate goes on from an older one.
func TestOvertakenCertificateIsLeftOut(t *testing.T) {
	for _, kind := range []juno.RecordKind{juno.RecordProof, juno.RecordCheckpoint} {
		x, _ := flat(t, 10, 1)
		x.reopen(x.disk)
		write := func(i juno.Index) error {
			r := juno.Record{Kind: kind, Index: i, Bytes: fmt.Appendf(nil, "<record %d>", i)}
			return x.log.AppendSync(&Batch{Records: []juno.Record{r}})
		}
		must(t, errors.Join(write(2), write(8), x.log.MarkDurable()))
		if err := write(5); !errors.Is(err, ErrBatch) {
			t.Fatalf("%v in an intact log: got %v", kind, err)
		}
		path := x.segments()[len(x.segments())-1]
		b, err := readTestFile(x.disk, path)
		must(t, err)
		must(t, vfs.FlipBit(x.disk, path, 8*int64(strings.Index(string(b), "<record 8>"))))
		x.scrub()
		must(t, errors.Join(write(5), write(9)))
		_, err = x.log.Repair()
		must(t, err)
		var got []juno.Index
		for r, err := range x.log.Records(kind, 0, 0) {
			must(t, err)
			got = append(got, r.Index)
		}
		if !slices.Equal(got, []juno.Index{2, 9}) {
			t.Errorf("%v: got %v", kind, got)
		}
	}
}
