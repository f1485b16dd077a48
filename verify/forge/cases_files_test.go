package forge

import (
	"slices"

	"juno"
)

// rewritten makes the log another one from an entry on, with quorums behind it: certificates are
// made anew, and what else speaks of entries there goes.
func (f *forger) rewritten(from juno.Index) bool {
	p, h := f.p, f.p.chain()
	p.records = slices.DeleteFunc(p.records, func(r record) bool {
		return r.index >= from && r.proof == nil
	})
	for i := range p.records {
		if r := &p.records[i]; r.index >= from {
			head, held := h.HeaderAt(r.index)
			if !held {
				return false
			}
			r.proof = f.quorumOf(f.configOf(head.Term.Epoch()), h, r.index, juno.Commit)
		}
	}
	p.snaps = slices.DeleteFunc(p.snaps, func(s *snap) bool { return s.manifest.Pos.Index > from })
	p.dead = nil
	return true
}

// anotherEnd lets the newest epoch follow an entry that its own quorum has put into the place of
// the one that ended the epoch before.
func anotherEnd(f *forger) bool {
	_, end := f.lastEnd()
	e := f.p.entryAt(end)
	if e == nil || f.p.entryAt(end-1) == nil || f.p.last() <= end+1 || f.p.late >= end {
		return false
	}
	e.Time = f.p.entryAt(end - 1).Time
	if e.Time == f.w.entries[end-1].Time {
		return false
	}
	epochs := copyChanges(f.w.changes())
	ok := f.rewritten(end)
	f.p.records = slices.DeleteFunc(f.p.records, func(r record) bool { return r.index == end })
	f.p.epochs, f.p.noEpochs = epochs, false
	return ok
}

// stolenState changes the state that an export or a directory begins with.
func stolenState(change func(f *forger, s *snap) bool) func(*forger) bool {
	return func(f *forger) bool {
		s := f.p.base
		if s == nil && len(f.p.snaps) > 0 && f.p.start.Index > 0 {
			s = f.p.snaps[0]
		}
		return s != nil && change(f, s)
	}
}

// lyingRecord gives the newest record of a kind another index.
func lyingRecord(kind juno.RecordKind) func(*forger) bool {
	return func(f *forger) bool {
		f.options.HashOnly = f.chance(50)
		for i := len(f.p.records) - 1; i >= 0; i-- {
			if r := &f.p.records[i]; r.kind == kind && r.index < f.p.last() {
				r.index = f.p.last()
				return true
			}
		}
		return false
	}
}

// fileForgeries are those that directories, exports and snapshots hold.
var fileForgeries = []ruleForgery{
	{"on-chain", aDirectory, func(f *forger) bool { // a true certificate beside another entry
		f.p.entries[len(f.p.entries)-1].Time++
		return f.p.last() == f.w.committed
	}},
	{"chain-order", aDirectory, func(f *forger) bool {
		n := len(f.p.entries)
		f.options.SkipSignatures, f.options.SkipReplay = true, true
		if n < 3 {
			return false
		}
		f.p.entries[n-1].Time = f.p.entries[n-2].Time - 1
		return f.rewritten(f.p.last())
	}},
	{"known", aDirectory, func(f *forger) bool { // a quorum has committed another entry
		n := len(f.p.entries)
		if n < 2 || f.p.last() != f.w.committed {
			return false
		}
		f.options.Known = f.w.pos(f.p.last())
		f.p.entries[n-1].Time++
		return f.rewritten(f.p.last())
	}},
	{"epoch-on-chain", aDirectory, anotherEnd},
	{"hash-only-ends", aDirectory, func(f *forger) bool {
		f.options.HashOnly = true
		return anotherEnd(f)
	}},
	{"epoch-twice", aDirectory, func(f *forger) bool {
		for i := range f.p.records {
			if r := &f.p.records[i]; r.end != nil && len(f.p.epochs) == len(f.w.ends) {
				r.end.Certificate.Head.Time++
				r.end.Certificate.Pos.Hash = r.end.Certificate.Head.Chain(
					r.end.Certificate.PrevHash, r.index)
				return true
			}
		}
		return false
	}},
	{"record-index", aDirectory, lyingRecord(juno.RecordProof)},
	{"epoch-record-index", aDirectory, lyingRecord(juno.RecordEpoch)},
	{"nothing-proven", aDirectory, func(f *forger) bool {
		f.p.records = slices.DeleteFunc(f.p.records, func(r record) bool { return r.proof != nil })
		return f.p.start.Index == 0
	}},
	{"tail", aDirectory, func(f *forger) bool { // more than a crash can leave
		for range 66_000 + juno.AtomicCommandsMax {
			e := f.noop(len(f.w.epochs)-1, f.p.last()+1)
			f.p.entries = append(f.p.entries, e)
		}
		f.p.segment = 64 << 20
		return true
	}},
	{"export-head", anExport, func(f *forger) bool {
		f.p.entries = append(f.p.entries, f.noop(f.epochAt(f.p.last()+1), f.p.last()+1))
		return true
	}},
	{"base-start", aDirectory, func(f *forger) bool {
		at := f.p.start.Index
		if at == 0 || len(f.p.snaps) == 0 || f.p.snaps[0].manifest.Pos.Index != at {
			return false
		}
		f.p.start.Hash[0] ^= 1
		return f.rewritten(at)
	}},
	{"base-held", aDirectory, func(f *forger) bool { // the only snapshot is of what is cut off
		at := f.p.start.Index
		if at == 0 || len(f.p.snaps) == 0 || f.p.snaps[0].manifest.Pos.Index <= at+1 {
			return false
		}
		snaps := slices.Clone(f.p.snaps[:1])
		f.cutBack(at + 1)
		f.p.snaps = snaps
		return true
	}},
	{"export-elements", anExport, stolenState(func(f *forger, s *snap) bool {
		return f.steals(s)
	})},
	{"snapshot-elements", aSnapshot, func(f *forger) bool {
		return len(f.p.snaps) > 0 && f.steals(f.p.snaps[0])
	}},
	{"element-order", aSnapshot, lootRepeated},
	{"checkpoint-state", anExport, stolenState(func(f *forger, s *snap) bool {
		ok := f.steals(s)
		s.manifest.StateHash = rootOf(s.elements)
		s.seal()
		return ok && s.point() != nil
	})},
	{"checkpoint-certificate", anExport, stolenState(func(f *forger, s *snap) bool {
		k := s.point()
		if k == nil || !f.steals(s) {
			return false
		}
		s.manifest.StateHash = rootOf(s.elements)
		k.StateRoot = s.manifest.StateHash
		s.setPoint(k)
		s.seal()
		return true
	})},
	{"single-voter", anExport, stolenState(func(f *forger, s *snap) bool {
		of := f.w.epochAt(s.manifest.Pos.Index).config
		if len(of.Voters) == 1 || !f.steals(s) {
			return false
		}
		s.manifest.StateHash = rootOf(s.elements)
		s.setPoint(nil)
		s.key, s.manifest.Node = f.keyOf(of.Voters[0].Public), of.Voters[0].ID
		s.seal()
		return true
	})},
	{"single-epoch", anExport, stolenState(func(f *forger, s *snap) bool {
		// The only voter once, and one of several now: the end of its epoch is left out.
		of := f.w.epochAt(s.manifest.Pos.Index).config
		if len(f.w.epochs[0].config.Voters) > 1 || of.Epoch == 0 || !f.steals(s) {
			return false
		}
		s.manifest.StateHash = rootOf(s.elements)
		s.setPoint(nil)
		only := f.w.epochs[0].config.Voters[0]
		s.key, s.manifest.Node = f.keyOf(only.Public), only.ID
		s.seal()
		f.p.epochs, f.p.records, f.p.entries = nil, nil, nil
		return true
	})},
	{"single-signature", anExport, stolenState(func(f *forger, s *snap) bool {
		of := f.w.epochAt(s.manifest.Pos.Index).config
		if len(of.Voters) > 1 || !f.steals(s) {
			return false
		}
		s.manifest.StateHash = rootOf(s.elements)
		s.setPoint(nil)
		s.key = f.outsider(1)
		s.seal()
		return true
	})},
}

// steals puts a billion into a state, and leaves the hash that the manifest names.
func (f *forger) steals(s *snap) bool {
	before := len(s.elements)
	s.elements = slices.Clone(s.elements)
	s.set(lootKey, loot)
	s.manifest.Elements = uint64(len(s.elements))
	return len(s.elements) > before
}
