package wal

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
)

// offersMax limits the sources whose unproven entries a region keeps. The proof may have to try
// every subset of them.
const offersMax = 8

// offer holds the unproven entries that one source has sent for a region.
type offer struct {
	source   string
	entries  map[juno.Index]candidate
	before   map[juno.Index]juno.Hash // the source's claims of the chain hash at an index
	reported bool                     // it was reported as wrong since it last sent a new entry
}

// candidate is an entry that may belong in a slot, but is not proven.
type candidate struct {
	header juno.EntryHeader
	extent
}

// spill is the temporary file that holds the entries and records that were offered for a region.
// They are encoded like the records of a segment.
type spill struct {
	fsys  vfs.FS
	file  vfs.File
	end   int64
	taken map[string]int64 // the bytes that each source has written
}

// spillSeed is the seed of the checksums in a spill file, which has no header with a salt.
const spillSeed seed = 0

// spillPath returns the path of a region's spill file. It has the suffix of a temporary segment, so
// the next Open removes it.
func spillPath(s *segment) string {
	return strings.TrimSuffix(s.path, segmentSuffix) + ".offered" + segmentSuffix + temporarySuffix
}

// spillFS returns the file system for spill files. A read-only log uses memory, because it writes
// nothing to its disk.
func (l *Log) spillFS() vfs.FS {
	if l.lock != nil {
		return l.options.FS
	}
	mem := vfs.NewMem()
	_ = mem.MkdirAll(l.options.Dir) // if it fails, so does the creation of the file
	return mem
}

func createAnew(fsys vfs.FS, path string) (vfs.File, error) {
	if err := fsys.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return fsys.Create(path)
}

// remove deletes the spill file. A failure is harmless, because the next Open removes the file.
func (s *spill) remove() {
	_ = s.file.Close()
	_ = s.fsys.Remove(s.file.Name())
}

// take stores the entries and records of a patch that the region lacks. live is the region's last
// live entry. It does not prove the entries; proveRegion does.
func (r *region) take(fsys vfs.FS, p *Patch, live juno.Index) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.retired {
		return errReplaced
	}
	for _, known := range p.Known {
		if r.lo < known.Index && known.Index <= live && r.slot(known.Index).hash == noHash {
			r.slot(known.Index).hash = known.Hash
		}
	}
	from, base := r.offerOf(p.Source), int64(0)
	if r.spill != nil {
		base = r.spill.end
	}
	var b []byte
	// add encodes a record into b, and returns where it will be in the spill file.
	add := func(kind byte, head, tail []byte) extent {
		at := len(b)
		b = appendRecord(b, spillSeed, base, kind, head, tail)
		return extent{offset: base + int64(at), bytes: int32(len(b) - at), spilled: true}
	}
	// Collect the new entries and records on the side. They join the region only after the spill
	// file has taken their bytes.
	entries := map[juno.Index]candidate{}
	for i := range p.Entries {
		e := &p.Entries[i]
		// Ignore an entry that is outside the region's live entries, is not needed, or is invalid.
		if e.Index <= r.lo || e.Index > live || r.slot(e.Index).state == slotReadable ||
			checkEntry(e, e.Index) != nil {
			continue
		}
		// Skip an entry that this source has already sent.
		if header := e.Header(); from.entries[e.Index].header != header {
			head := juno.AppendU64(juno.AppendU64(nil, uint64(e.Term)), uint64(e.Time))
			entries[e.Index] = candidate{header, add(typeLong|byte(e.Type), head, e.Payload)}
		}
	}
	// notes is a copy of the region's lists of history records. Readers may hold the old lists, so
	// an insertion must make a new array, which Clip ensures.
	notes := r.history
	for _, record := range p.Records {
		if n, file, ok := r.lacks(&notes, record); ok {
			head := juno.AppendUvarint(nil, uint64(record.Index))
			at := add(byte(record.Kind), head, record.Bytes)
			at.file = file
			list := &notes[record.Kind-juno.RecordHistoryMin]
			*list = slices.Insert(slices.Clip(*list), n, recordRef{at, record.Index})
		}
	}
	if err := r.write(fsys, p.Source, b); err != nil {
		return err
	}
	r.history = notes
	for i, c := range entries {
		from.entries[i], from.reported = c, false
	}
	// Keep the source's claim of the hash before its first entry; see Patch.Before.
	if len(p.Entries) > 0 && p.Before != noHash {
		if i := p.Entries[0].Index - 1; r.lo <= i && i < live {
			from.before[i] = p.Before
		}
	}
	if len(from.entries)+len(from.before) > 0 && !slices.Contains(r.offers, from) {
		// At offersMax sources, forget the oldest.
		r.offers = append(r.offers[max(0, len(r.offers)+1-offersMax):], from)
	}
	return nil
}

// offerOf returns the offer of a source, or a new and empty one that is not yet in r.offers.
func (r *region) offerOf(source string) *offer {
	for _, o := range r.offers {
		if o.source == source {
			return o
		}
	}
	return &offer{
		source: source, entries: map[juno.Index]candidate{}, before: map[juno.Index]juno.Hash{},
	}
}

// lacks reports whether a record falls in one of the region's gaps, is within RecordBytesMax, and
// is not yet in notes. It also returns the record's position in the list of its kind, and the
// segment that it belongs to, as an index into r.segments.
func (r *region) lacks(notes *[historyKinds][]recordRef, record juno.Record) (int, int32, bool) {
	g := slices.IndexFunc(r.gaps, func(g gap) bool {
		return g.Kind == record.Kind && g.First <= record.Index && record.Index <= g.Last
	})
	if g < 0 || len(record.Bytes) > RecordBytesMax {
		return 0, 0, false
	}
	n, has := slices.BinarySearchFunc(notes[record.Kind-juno.RecordHistoryMin], record.Index,
		func(n recordRef, i juno.Index) int { return int(int64(n.index - i)) })
	path := r.causes[r.gaps[g].cause].File
	file := slices.IndexFunc(r.segments, func(s *segment) bool { return s.path == path })
	return n, int32(file), !has
}

// write appends b to the spill file. It limits the bytes of each source, so that a source that
// keeps sending different entries cannot fill the disk.
func (r *region) write(fsys vfs.FS, source string, b []byte) error {
	if len(b) == 0 {
		return nil
	}
	if r.spill == nil {
		f, err := createAnew(fsys, spillPath(r.segments[0]))
		if err != nil {
			return err
		}
		r.spill = &spill{fsys: fsys, file: f, taken: map[string]int64{}}
	}
	s := r.spill
	if s.taken[source] > int64(len(r.segments))*(SegmentBytesMax+BatchBytesMax) {
		return fmt.Errorf("%w: %s has offered more than %s can have held",
			ErrBatch, source, r.segments[0].path)
	}
	if _, err := s.file.WriteAt(b, s.end); err != nil {
		return err
	}
	s.end += int64(len(b))
	s.taken[source] += int64(len(b))
	return nil
}
