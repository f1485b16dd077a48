package sim

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// walDisk is the log of package wal on a file system in memory. After a power failure that file
// system keeps the synced data, and a random part of the rest, down to single sectors of a write.
type walDisk struct {
	w   *World
	id  juno.NodeID
	fs  *vfs.Mem
	log *wal.Log
	// rng supplies the salts for the checksums of the log's segments, which are its files.
	rng *rand.Rand
	// number counts the logs of the node. A log that begins after a snapshot is a new one, in a
	// directory of its own.
	number int
	boots  int    // power failures so far
	epoch  uint32 // the epoch that the log had entered at the last sync

	hurt     bool // it may be damaged
	scrubbed bool // a whole pass of the scrubber has followed the last damage
	// scrubNext is the segment that the scrubber reads next.
	scrubNext uint64
	scrubEnd  uint64 // the newest segment that may be damaged
	doomed    bool   // it has lost its end on purpose
}

// walSegmentBytes makes segments so small that a run has several.
const walSegmentBytes = 16 << 10

// options returns the options of the log with a number. It is tolerant, which means that it opens
// in spite of damage, and lists the gaps.
func (d *walDisk) options(number int) wal.Options {
	return wal.Options{
		FS: d.fs, Dir: walDir(number), Cluster: d.w.book.cluster, SegmentBytes: walSegmentBytes,
		Origin: d.w.initial.pos.Hash, Entropy: d, Tolerant: true, Boot: fmt.Sprint(d.boots),
	}
}

func walDir(number int) string { return fmt.Sprintf("/log%d", number) }

// Read implements io.Reader for wal.Options.Entropy, so that the salts depend only on the seed.
func (d *walDisk) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = byte(d.rng.Uint32())
	}
	return len(b), nil
}

func newWALDisk(w *World, id juno.NodeID, salt uint64) *walDisk {
	d := &walDisk{w: w, id: id, fs: vfs.NewMem(), rng: w.fresh(salt)}
	d.create(w.initial.pos)
	return d
}

// create creates the log with the present number. It begins after the position start.
func (d *walDisk) create(start juno.Pos) {
	dir := walDir(d.number)
	must(d.fs.MkdirAll(dir))
	must(d.fs.SyncDir("/"))
	var err error
	d.log, err = wal.Create(d.options(d.number), start)
	must(err)
	must(d.log.Sync())
}

// must stops the run: the disk of the simulator does not fail, so the log may not either.
func must(err error) {
	if err != nil {
		panic(fmt.Sprintf("log: %v", err))
	}
}

func (d *walDisk) write(rd *consensus.Ready) {
	b := wal.Batch{Entries: rd.Append, Tip: rd.Tip}
	if rd.Truncate != nil {
		b.Truncate, b.TruncateTo, b.TruncateHash = true, *rd.Truncate, rd.TruncateHash
	}
	for i := range rd.Records {
		r := &rd.Records[i]
		b.Records = append(b.Records, *r)
	}
	if rd.Reset != nil {
		d.restart(*rd.Reset, &b)
		return
	}
	if b.Truncate || len(b.Entries) > 0 || len(b.Records) > 0 {
		must(d.log.Append(&b))
	}
}

// restart begins a new log after a snapshot. It writes the records of the old log and the records
// of the core's Ready in one batch, because the old records alone would name positions that the new
// log does not hold.
func (d *walDisk) restart(start juno.Pos, first *wal.Batch) {
	var carried []juno.Record
	for _, k := range []juno.RecordKind{
		juno.RecordHardState, juno.RecordAccepted,
		juno.RecordHighQC, juno.RecordHeaders,
	} {
		if r, ok := d.log.Newest(k); ok {
			carried = append(carried, r)
		}
	}
	for _, k := range []juno.RecordKind{
		juno.RecordProof, juno.RecordEpoch, juno.RecordCheckpoint, juno.RecordEvidence,
	} {
		for r, err := range walport.Records(d.log, k, 0, 0) {
			must(err)
			carried = append(carried, r)
		}
	}
	first.Records = append(carried, first.Records...)
	must(d.log.Close())
	d.number++
	d.create(start)
	must(d.log.AppendSync(first))
}

// sync implements disk. The real log can only sync everything, so the number of groups is ignored.
func (d *walDisk) sync(int) {
	must(d.log.Sync())
	d.epoch = d.entered()
}

// entered returns the epoch of the newest hard state, or the one that a seeded log begins with.
func (d *walDisk) entered() uint32 {
	r, ok := d.log.Newest(juno.RecordHardState)
	if !ok && d.tip().Index >= d.w.oracle.bases[d.w.founded].Index {
		return uint32(d.w.founded)
	}
	if !ok {
		return 0
	}
	hard, err := consensus.ParseHardState(r.Bytes)
	must(err)
	return hard.Term.Epoch()
}

// drop does nothing. The log is only a few segments long, and a host may always keep more entries
// than the core needs.
func (d *walDisk) drop(juno.Index) {}

// crash simulates a power failure or a killed process. If a power failure would make a damaged log
// lose its end or further entries, it only kills the process, because the plan has not allowed for
// that loss.
func (d *walDisk) crash(rng *rand.Rand, power bool) disk {
	after := *d
	after.fs = d.fs.Clone()
	if power {
		// The seed must not be 0, with which every unsynced write would be lost.
		after.fs, after.boots = d.fs.CrashClone(rng.Uint64()|1), d.boots+1
	}
	if power && d.hurt {
		before, _ := d.survey(d.fs.Clone())
		gaps, tailLost := after.survey(after.fs.Clone())
		if tailLost != d.log.TailLost() || !slices.Equal(gaps, before) {
			return d.crash(rng, false)
		}
	}
	after.open()
	if after.log.TailLost() && !d.doomed {
		d.w.oracle.fail("disk", "%s has lost the end of its log", d.id)
	}
	return &after
}

// open opens the newest complete log. If a crash has interrupted restart, the newest directory has
// no log, and the previous one is used.
func (d *walDisk) open() {
	for {
		var err error
		d.log, err = wal.Open(d.options(d.number))
		if err == nil {
			break
		}
		if d.number == 0 || !errors.Is(err, wal.ErrNoLog) {
			must(err)
		}
		d.number--
	}
}

// segments returns the paths of the segments, oldest first.
func (d *walDisk) segments() (all []string) {
	names, err := d.fs.List(walDir(d.number))
	must(err)
	for _, name := range names {
		if path.Ext(name) == ".wal" {
			all = append(all, path.Join(walDir(d.number), name))
		}
	}
	slices.Sort(all)
	return all
}

// damage flips a bit in the oldest segment, and checks that a strict open reports the corruption.
// It does nothing unless that segment is full, because only then do checksums cover every byte.
func (d *walDisk) damage(w *World) {
	segments := d.segments()
	if len(segments) < 2 {
		return
	}
	name := segments[0]
	info, err := d.fs.Stat(name)
	must(err)
	must(d.log.Close())
	bit := w.rng.Int64N(8 * info.Bytes)
	must(vfs.FlipBit(d.fs, name, bit))
	strict := d.options(d.number)
	strict.Tolerant = false
	if _, err = wal.Open(strict); !errors.Is(err, wal.ErrCorrupt) {
		w.oracle.fail("disk", "bit %d of %s is flipped, and open says: %v", bit, name, err)
	}
	w.count(BitsFlipped)
}

// begins returns 0, so that the node keeps all its snapshots.
func (d *walDisk) begins() juno.Index { return 0 }

func (d *walDisk) tip() juno.Pos { return d.log.Tip() }

// First implements consensus.Log.
func (d *walDisk) First() juno.Index { return d.log.FirstIndex() }

// HashAt implements consensus.Log.
func (d *walDisk) HashAt(i juno.Index) (juno.Hash, bool) {
	p, err := d.log.Pos(i)
	if errors.Is(err, wal.ErrOutOfRange) || d.expectsError(err) {
		return juno.Hash{}, false
	}
	must(err)
	return p.Hash, true
}

// Entries implements consensus.Log.
func (d *walDisk) Entries(lo, hi juno.Index, bytesMax int) []juno.Entry {
	all, err := walport.Entries(d.log, lo, hi, bytesMax)
	if !d.expectsError(err) {
		must(err)
	}
	return all
}

// expectsError reports whether an error is explained by damage that the simulator has injected.
func (d *walDisk) expectsError(err error) bool { return d.hurt && errors.Is(err, wal.ErrCorrupt) }

// Certificate implements consensus.Log.
func (d *walDisk) Certificate(index juno.Index) (*juno.QuorumCertificate, bool) {
	for r, err := range walport.Records(d.log, juno.RecordProof, index, 0) {
		must(err)
		c, err := juno.ParseProof(r.Bytes)
		must(err)
		if !leavesOut(c) {
			return c, true
		}
	}
	return nil, false
}

// epochEnds returns the records of the epochs, up to the first that is lost.
func (d *walDisk) epochEnds() (all []juno.Record) {
	for r, err := range walport.Records(d.log, juno.RecordEpoch, 0, 0) {
		must(err)
		e, err := juno.ParseEpochRecord(r.Bytes)
		must(err)
		if int(e.Next.Epoch) != len(all)+1 {
			break
		}
		all = append(all, r)
	}
	return all
}

func (d *walDisk) stored(genesis *juno.EpochConfig) *consensus.Stored {
	st := &consensus.Stored{Genesis: genesis, Start: d.log.Start(), Last: d.log.Tip()}
	st.TailLost = d.log.TailLost()
	add := func(r juno.Record) {
		st.Records = append(st.Records, r)
	}
	for _, k := range []juno.RecordKind{
		juno.RecordHardState, juno.RecordAccepted,
		juno.RecordHighQC, juno.RecordHeaders,
	} {
		if r, ok := d.log.Newest(k); ok {
			add(r)
		}
	}
	for _, k := range []juno.RecordKind{juno.RecordProof, juno.RecordCheckpoint} {
		newest, found := juno.Record{}, false
		for r, err := range walport.Records(d.log, k, 0, 0) {
			must(err)
			newest, found = r, true
		}
		if found {
			add(newest)
		}
	}
	st.Records = append(st.Records, d.epochEnds()...)
	for r, err := range walport.Records(d.log, juno.RecordEvidence, 0, 0) {
		must(err)
		add(r)
	}
	return st
}
