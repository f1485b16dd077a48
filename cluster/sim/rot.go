package sim

import (
	"bytes"
	"math"
	"math/rand/v2"
	"path"
	"slices"

	"juno"
	"juno/cluster/loss"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// This file damages the log files of all correct nodes, whether they are running or not (X1 to X5).
// The code calls such damage rot, and one instance of it a blow. Except in loseTail, each blow is
// first tried on a copy of the disk, and is skipped if it would destroy the last intact copy of an
// entry or of an epoch record. bearableGaps makes an exception for some uncommitted entries.

// fillRot draws whether logs are damaged. A test sets always to force the damage. It has its own
// random generator, so that it does not change the rest of the plan of a seed. Runs on the real log
// are the slowest, so they get damage too, as far as rots allows.
func (p *Plan) fillRot(always bool) {
	rng := rand.New(rand.NewPCG(p.Seed, 0x726f74))
	if rng.IntN(5) == 0 || p.WAL || always {
		p.rotEvery = between(rng, 60*millisecond, 500*millisecond)
	}
	if p.Disaster != nil {
		p.Disaster.Successor.fillRot(always)
	}
}

// rots reports whether the plan damages logs. It does not if other faults copy or read whole disks,
// or quarantine a node that may have the last intact copy.
func (p *Plan) rots() bool {
	f := &p.Faults
	return p.rotEvery > 0 && p.Disaster == nil && !f.PutBack && !f.Twin && !f.Corrupt
}

// unleashRot starts the damage, and the scrubbing that finds it.
func (w *World) unleashRot() {
	if !w.plan.rots() {
		return
	}
	w.count(rotRuns)
	rng := w.fresh(0x726f7474)
	// In a run with rot, a lost disk takes the form of a log that loses its end; see loseTail.
	if w.plan.Faults.LoseDisk {
		w.doomed = w.honest[rng.IntN(len(w.honest))]
	}
	w.every(w.plan.rotEvery, func() {
		if rng.IntN(6) > 0 {
			w.strikeLog(w.honest[rng.IntN(len(w.honest))], rng)
			return
		}
		// Stop and damage all nodes at once, so that their starts may depend on each other's
		// repairs.
		for _, n := range w.honest {
			w.crashLater(n)
			w.strikeLog(n, rng)
		}
	})
	for _, n := range w.honest {
		w.scrubLater(n, rng)
	}
}

// strikeLog damages a log, if that is bearable; sometimes the node restarts right afterwards.
func (w *World) strikeLog(n *node, rng *rand.Rand) {
	d := n.disk.(*walDisk)
	// Record that the log is synced. Otherwise damage to its last batch would look like a torn
	// write, which the log cuts off silently.
	must(d.log.MarkDurable())
	b := drawBlow(d, rng)
	trial := d.fs.Clone()
	b.strike(trial)
	gaps, tailLost := d.survey(trial)
	if tailLost != d.log.TailLost() || !w.bearableGaps(n, gaps) {
		return
	}
	b.strike(d.fs)
	d.noteBlow()
	w.count(b.kind)
	w.note(n, "rot", "%s: %s at %d; gaps %v", b.kind, b.file, b.offset, gaps)
	if !n.up {
		// The stopped node's log is already open for its next start, so open it again.
		w.count(stoppedDamaged)
		n.disk = d.crash(rng, false)
	} else if rng.IntN(4) == 0 {
		w.crashLater(n)
	}
}

// noteBlow marks the disk as damaged, and begins a pass of the scrubber over the segments that
// exist now. A segment is one file of the log.
func (d *walDisk) noteBlow() {
	d.hurt, d.scrubbed, d.scrubNext, d.scrubEnd = true, false, 0, uint64(len(d.segments()))
}

// blow is one damage to a file.
type blow struct {
	kind   Count
	file   string
	offset int64
	bytes  []byte // the bytes to write at offset; nil truncates the file there
}

const sectorBytes = 512

// drawBlow draws damage to a file of the log. One blow in three hits the end of the last segment. A
// few hit the files TIP and DURABLE, in which the log records where it ends and how far it is
// synced. A misdirected blow writes sectors of some segment to the wrong place.
func drawBlow(d *walDisk, rng *rand.Rand) blow {
	segments := d.segments()
	b := blow{file: segments[rng.IntN(len(segments))]}
	end := rng.IntN(3) == 0
	if end {
		b.file = segments[len(segments)-1]
	} else if rng.IntN(8) == 0 {
		b.file = path.Join(walDir(d.number), []string{"TIP", "DURABLE"}[rng.IntN(2)])
	}
	data := d.contents(b.file)
	size := int64(max(len(data), 1))
	b.offset = rng.Int64N(size)
	if end {
		b.offset = size - 1 - rng.Int64N(min(size, 4*sectorBytes))
	}
	b.kind = []Count{rotFlipped, rotFlipped, rotZeroed, rotCut, rotMisdirected}[rng.IntN(5)]
	if len(data) == 0 {
		b.kind = rotCut
	}
	switch b.kind {
	case rotFlipped:
		b.bytes = []byte{data[b.offset] ^ 1<<rng.IntN(8)}
	case rotZeroed, rotMisdirected:
		b.offset -= b.offset % sectorBytes
		b.bytes = make([]byte, min(sectorBytes<<rng.IntN(4), size-b.offset))
	}
	if b.kind == rotMisdirected {
		other := d.contents(segments[rng.IntN(len(segments))])
		copy(b.bytes, other[rng.IntN(len(other)/sectorBytes+1)*sectorBytes:])
	}
	return b
}

// strike does the damage, durably.
func (b *blow) strike(fsys vfs.FS) {
	f, err := fsys.OpenReadWrite(b.file)
	must(err)
	if b.bytes == nil {
		err = f.Truncate(b.offset)
	} else {
		_, err = f.WriteAt(b.bytes, b.offset)
	}
	must(err)
	must(f.Sync())
	must(f.Close())
}

// contents returns a file without the space at its end that was never written.
func (d *walDisk) contents(name string) []byte {
	b, err := vfs.ReadFile(d.fs, name, wal.SegmentBytesMax)
	must(err)
	return bytes.TrimRight(b, "\x00")
}

// survey returns all damage in a copy of the disk. A log that does not open counts as one whose end
// is lost.
func (d *walDisk) survey(copied *vfs.Mem) (gaps []loss.Gap, tailLost bool) {
	o := d.options(d.number)
	o.FS = copied
	log, err := wal.OpenUnmended(o) // it verifies every segment
	if err != nil {
		return nil, !d.log.TailLost()
	}
	gaps, tailLost = walport.Gaps(log), log.TailLost()
	must(log.Close())
	return gaps, tailLost
}

// holder is a correct node as a source for the repairs of another. tip and durable are the ends of
// its written and its synced log, and gaps is its own damage.
type holder struct {
	disk         *walDisk
	tip, durable *block
	gaps         []loss.Gap
}

// holders returns the correct nodes other than except. It leaves out a node that will lose the end
// of its log.
func (w *World) holders(except *node) (all []holder) {
	for _, n := range w.honest {
		if n == except || n == w.doomed {
			continue
		}
		d := n.disk.(*walDisk)
		h := holder{disk: d, tip: w.oracle.tree.at(d.tip())}
		h.durable = w.oracle.tree.at(d.log.Durable())
		if d.hurt {
			h.gaps, _ = d.survey(d.fs.Clone())
		}
		all = append(all, h)
	}
	return all
}

// hasIntact reports whether the holder has a synced and undamaged copy of a block.
func (h holder) hasIntact(b *block) bool {
	i := b.pos.Index
	return h.tip.holds(b) && h.durable.holds(b) && i >= h.disk.First() &&
		!slices.ContainsFunc(h.gaps, func(g loss.Gap) bool {
			return g.HasEntries() && g.First <= i && i <= g.Last
		})
}

// bearableGaps reports whether other correct nodes have an intact copy of the entries and the epoch
// records that a node would lose in gaps. Some uncommitted entries need no copy.
func (w *World) bearableGaps(n *node, gaps []loss.Gap) bool {
	holders, d := w.holders(n), n.disk.(*walDisk)
	// Lost epoch records need a holder that has lost none, and has reached the node's epoch.
	if slices.ContainsFunc(gaps, hidesEpochs) && !slices.ContainsFunc(holders, func(h holder) bool {
		return !slices.ContainsFunc(h.gaps, hidesEpochs) && h.disk.epoch >= d.entered()
	}) {
		return false
	}
	for _, b := range w.lostEntries(d, gaps) {
		intact := slices.ContainsFunc(holders, func(h holder) bool { return h.hasIntact(b) })
		// An uncommitted entry that no other correct node has needs no copy. That exception does
		// not apply if a single voter is a quorum, or if some node will lose the end of its log.
		shared := w.oracle.onChain(b.pos) || w.doomed != nil ||
			w.oracle.config(b.entry.Term).Quorum() == 1 ||
			slices.ContainsFunc(holders, func(h holder) bool { return h.tip.holds(b) })
		if shared && !intact {
			return false
		}
	}
	return true
}

// hidesEpochs reports whether a gap has lost epoch records.
func hidesEpochs(g loss.Gap) bool { return g.Kind == juno.RecordEpoch }

// lostEntries returns the entries of a disk that lie in gaps.
func (w *World) lostEntries(d *walDisk, gaps []loss.Gap) (all []*block) {
	for _, g := range gaps {
		b := w.oracle.tree.at(d.tip())
		for ; g.HasEntries() && b.pos.Index >= g.First; b = b.parent {
			if b.pos.Index <= g.Last {
				all = append(all, b)
			}
		}
	}
	return all
}

// scrubLater lets a node reread one segment after the other, for as long as it may be damaged.
// Scrub returns the number of the next segment, or 0 at the end of a pass.
func (w *World) scrubLater(n *node, rng *rand.Rand) {
	w.queue.plan(w.now+between(rng, millisecond, 200*millisecond), func() {
		w.scrubLater(n, rng)
		d := n.disk.(*walDisk)
		if !n.up || n.frozen || !d.hurt {
			return
		}
		if !d.scrubbed {
			// A busy log may grow faster than it is scrubbed. So after the segments that may be
			// damaged, skip to the last one, which ends the pass.
			if d.scrubNext > d.scrubEnd {
				d.scrubNext = math.MaxUint64
			}
			var err error
			d.scrubNext, err = d.log.Scrub(d.scrubNext, nil)
			must(err)
			d.scrubbed = d.scrubNext == 0
		}
		d.hurt = !d.scrubbed || len(d.log.Damage()) > 0
	})
}

// loseTail truncates the last segment of a node's log, and empties the file TIP, which has the
// second copy of its promises (X5).
func (w *World) loseTail(n *node) {
	d := n.disk.(*walDisk)
	segments := d.segments()
	last := segments[len(segments)-1]
	size := int64(len(d.contents(last)))
	blows := []blow{
		{file: path.Join(walDir(d.number), "TIP")},
		{file: last, offset: size - w.rng.Int64N(size/2+1)},
	}
	for _, b := range blows {
		b.strike(d.fs)
	}
	d.noteBlow()
	d.doomed = true
	n.disk = d.crash(w.rng, false)
	w.count(tailsLost)
	w.note(n, "lost", "the end of its log")
}

// wholeWithin is the time for finding and repairing all damage once the cluster is otherwise well.
const wholeWithin = 8 * second

// whole reports whether all damage is repaired, and fails the run if that takes longer than
// wholeWithin. It is called only while the cluster is otherwise well.
func (w *World) whole() bool {
	if w.wellAt == 0 {
		w.wellAt = w.now
	}
	at := slices.IndexFunc(w.honest, func(n *node) bool {
		return w.plan.rots() && (n.repairing || n.seen.Unread != 0 || n.disk.(*walDisk).hurt)
	})
	if at >= 0 && w.now > w.wellAt+wholeWithin {
		n := w.honest[at]
		w.oracle.fail("I21", "%s is still damaged: %v", n.id, n.disk.(*walDisk).log.Damage())
	}
	return at < 0
}

// beyondRepair reports whether a correct node has lost an uncommitted entry at or below its HighQC,
// and the others have dropped their intact copies. Nothing tells the node that it may forget the
// entry, so the run need not make progress.
func (w *World) beyondRepair() bool {
	return w.plan.rots() && slices.ContainsFunc(w.honest, func(n *node) bool {
		d, holders := n.disk.(*walDisk), w.holders(n)
		return slices.ContainsFunc(w.lostEntries(d, d.Gaps()), func(b *block) bool {
			return !w.oracle.onChain(b.pos) && b.pos.Index <= n.seen.HighPos.Index &&
				!slices.ContainsFunc(holders, func(h holder) bool { return h.hasIntact(b) })
		})
	})
}

// verifyLogs checks I21: at the end of a run with rot, every correct node has an intact log, with
// the records of all its epochs.
func (w *World) verifyLogs() {
	for _, n := range w.honest {
		d, ok := n.disk.(*walDisk)
		if !ok || !w.plan.rots() {
			continue
		}
		must(d.log.Sync())
		_, err := wal.Verify(wal.VerifyOptions{
			FS: d.fs.Clone(), Dir: walDir(d.number), Cluster: w.book.cluster, Workers: 1,
		})
		if err != nil {
			w.oracle.fail("I21", "the log of %s: %v", n.id, err)
		}
		if ends := len(d.epochEnds()); ends < int(d.entered()) {
			w.oracle.fail("I21", "%s is in epoch %d and has %d ends", n.id, d.entered(), ends)
		}
	}
}
