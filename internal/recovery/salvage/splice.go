package salvage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"juno"
	"juno/internal/command/headers"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// Gap is a range of entries that are known to exist, and that no source has intact and
// certified. First and Last are both included.
type Gap struct{ First, Last juno.Index }

// Error names the entries.
func (g *Gap) Error() string {
	return fmt.Sprintf("no source has an intact, certified copy of %s", Entries(g.First, g.Last))
}

// Unwrap serves errors.Is.
func (*Gap) Unwrap() error { return snapshot.ErrCorrupt }

// Entries names the entries first to last in a message, such as "entries 3 to 7".
func Entries(first, last juno.Index) string {
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// newSplicer returns a splicer for a receiver. If the receiver has a history already, the
// splice continues it, and shows neither a genesis nor a snapshot.
func newSplicer(to snapshot.Receiver) *splicer {
	s := &splicer{to: to, epochs: map[juno.Index]juno.Record{}, barred: map[*reading]bool{}}
	if after := to.After(); after != (juno.Pos{}) {
		s.begun, s.proven, s.shown = true, true, after
	}
	return s
}

// run shows one history as an export would, taking each entry from the first source that has
// it. If the history stops short, run still shows End, and returns the gap. If it could show
// nothing at all, it returns the gap as its error.
func (s *splicer) run(ctx context.Context, sources []*reading) (*Gap, error) {
	// Each pass ends with the first source that changes anything. The next pass begins again with
	// the first source, which may be able to continue from there.
	for progress := true; progress && (s.claims == 0 || s.shown.Index < s.claims); {
		progress, s.resumes = false, 0
		for _, source := range sources {
			if s.barred[source] || progress {
				continue
			}
			next, shown, barred := s.next(), s.shown.Index, len(s.barred)
			s.source = source
			err := source.read(ctx, s.wants, s)
			if err != nil && !errors.Is(err, errEnough) {
				return nil, fmt.Errorf("source %s: %w", source.Name, err)
			}
			if s.inState {
				return nil, fmt.Errorf("%w: the state that %s begins with is damaged",
					snapshot.ErrCorrupt, source.Name)
			}
			progress = s.next() != next || s.shown.Index != shown || len(s.barred) != barred
		}
	}
	if err := cmp.Or(s.compareRest(), s.reachGoal()); err != nil {
		return nil, err
	}
	// The gap reaches up to the entry that was claimed. If a source has gone on after some
	// missing entries, the gap is only those entries, and ends before the entry with which it
	// resumed.
	gap := &Gap{s.shown.Index + 1, s.claims}
	if s.resumes > 0 {
		gap = &Gap{s.next(), s.resumes - 1}
	}
	if !s.begun {
		gap.Last = max(gap.Last, 1)
		return nil, gap
	}
	if gap.First > gap.Last {
		gap = nil
	}
	return gap, s.to.End()
}

// reachGoal passes the pending entries on if they end exactly at the goal. They are still pending
// if the goal has no commit certificate, but the caller has proven its hash.
func (s *splicer) reachGoal() error {
	last := s.shown
	if n := len(s.pending); n > 0 {
		last = s.pending[n-1].Pos()
	}
	if s.goal == nil || last != *s.goal {
		return nil
	}
	s.shown = last
	return s.showEntries(s.pending)
}

// errEnough ends the reading of a source where it does not continue the history, or once the
// history has reached splicer.until. It is no failure, and run does not return it.
var errEnough = errors.New("the source does not continue the history")

// splicer is a receiver that joins several sources into one history. It holds entries back until a
// proof names their chain hash, and then passes them on. The entries before one proof may come from
// several sources. It compares hashes only; the final receiver verifies the signatures.
type splicer struct {
	// Discard ignores End, which only ends one source.
	relay.Discard
	to snapshot.Receiver
	// claims is the entry that the history should reach. If it is 0, the history goes as far as the
	// sources do.
	claims juno.Index
	// goal is the position of that entry if the caller has proven it, and otherwise nil.
	goal *juno.Pos
	// source is the source that is being read.
	source *reading
	// until, unless 0, stops the read of a source once a proof of this entry or a later one has
	// come.
	until juno.Index
	// ends has the last position of each source, if all sources must have the same history.
	ends []*end

	genesis *juno.Genesis
	// begun says that the receiver has the genesis.
	begun bool
	// inState says that the elements of a snapshot are being passed on.
	inState bool
	// proven says that the receiver has a proof of shown.
	proven bool
	// shown is the last position that the receiver has.
	shown juno.Pos
	// pending has the entries after shown, which wait for a proof.
	pending []juno.Chained
	// senders are the sources that have supplied pending.
	senders []*reading
	// barred are the sources whose entries after shown have not led to a proof.
	barred map[*reading]bool
	// epochs has the ends of epochs that the sources have shown, by their indexes.
	epochs map[juno.Index]juno.Record
	// resumes is the lowest entry that came after a gap in this pass, or 0.
	resumes juno.Index
}

// next returns the index of the entry that would continue the pending ones.
func (s *splicer) next() juno.Index { return s.shown.Index + 1 + juno.Index(len(s.pending)) }

func (s *splicer) wants(_, last juno.Index) bool { return last > s.shown.Index }

// Genesis implements snapshot.Receiver.
func (s *splicer) Genesis(g *juno.Genesis) error {
	if s.inState {
		return errEnough
	}
	if s.genesis == nil && !s.begun {
		s.genesis, s.shown.Hash = g, g.Origin()
	}
	return nil
}

// Epoch implements snapshot.Receiver.
func (s *splicer) Epoch(e *juno.EpochChange) error { return s.Record(RecordOf(e)) }

// Manifest implements snapshot.Receiver. A snapshot is used only if the history has not begun, and
// the pending entries do not reach it. The ends of later epochs are passed on too, because the node
// that has signed the snapshot may have joined in one of them.
func (s *splicer) Manifest(m *snapshot.Manifest) error {
	if s.begun || s.next() > m.Pos.Index {
		return nil
	}
	s.begun, s.inState, s.shown, s.pending, s.senders = true, true, m.Pos, nil, nil
	if err := s.to.Genesis(s.genesis); err != nil {
		return err
	}
	for _, r := range s.epochsIn(0, math.MaxInt64) {
		e, err := juno.ParseEpochRecord(r.Bytes)
		if err != nil {
			return err
		}
		change := e.Change()
		if err := s.to.Epoch(&change); err != nil {
			return err
		}
	}
	return s.to.Manifest(m)
}

// Element implements snapshot.Receiver.
func (s *splicer) Element(e snapshot.Element) error {
	if !s.inState {
		return nil
	}
	return s.to.Element(e)
}

// ManifestEnd implements snapshot.Receiver.
func (s *splicer) ManifestEnd() error {
	if !s.inState {
		return nil
	}
	s.inState = false
	return s.to.ManifestEnd()
}

// epochsIn returns the ends of epochs after one entry and up to another.
func (s *splicer) epochsIn(after, last juno.Index) (all []juno.Record) {
	for _, i := range slices.Sorted(maps.Keys(s.epochs)) {
		if after < i && i <= last {
			all = append(all, s.epochs[i])
		}
	}
	return all
}

// Entries implements snapshot.Receiver. It skips the entries that the splicer has already, and
// adds the following ones to pending. It stops the source at an entry that would leave a gap.
func (s *splicer) Entries(all []juno.Entry) error {
	for len(all) > 0 && all[0].Index < s.next() {
		all = all[1:]
	}
	for i, header := range headers.Of(all) {
		e := all[i]
		if e.Index > s.next() {
			if s.resumes == 0 || e.Index < s.resumes {
				s.resumes = e.Index
			}
			return errEnough
		}
		before := s.shown.Hash
		if n := len(s.pending); n > 0 {
			before = s.pending[n-1].Hash
		}
		s.pending = append(s.pending, juno.Chained{Entry: e, Hash: header.Chain(before, e.Index)})
		if !slices.Contains(s.senders, s.source) {
			s.senders = append(s.senders, s.source)
		}
	}
	return nil
}

// Record implements snapshot.Receiver. A proof that matches a pending entry passes on the
// entries up to it. The end of an epoch is kept until its entry is passed on.
func (s *splicer) Record(r juno.Record) error {
	if _, known := s.epochs[r.Index]; r.Kind == juno.RecordEpoch && !known {
		s.epochs[r.Index] = r
		if s.begun && r.Index == s.shown.Index && s.proven {
			// The entry and its proof have been passed on already, so this record follows at
			// once.
			return s.to.Record(r)
		}
	}
	if r.Kind == juno.RecordProof && s.begun && !s.proven && r.Index == s.shown.Index {
		s.proven = true
		// This is the proof of the snapshot's entry, which a node needs to continue the log.
		return s.to.Record(r)
	}
	// Only the proof of a pending entry advances the history.
	if r.Kind != juno.RecordProof || r.Index <= s.shown.Index || r.Index >= s.next() {
		return nil
	}
	n := r.Index - s.shown.Index
	c, err := juno.ParseProof(r.Bytes)
	if err != nil || c.Pos != s.pending[n-1].Pos() {
		s.bar()
		return errEnough
	}
	if err := s.compare(s.pending[:n]); err != nil {
		return err
	}
	if err := s.show(s.pending[:n], r); err != nil {
		return err
	}
	s.shown, s.pending, s.proven = c.Pos, s.pending[n:], true
	if len(s.pending) == 0 {
		s.senders = nil
	}
	// The history has advanced, so a barred source may continue it from the new position.
	clear(s.barred)
	if s.until > 0 && s.shown.Index >= s.until {
		return errEnough
	}
	return nil
}

// bar discards the pending entries, which a proof contradicts, and stops using their senders until
// the history has advanced. Senders other than the source of the proof are suspected first, because
// a directory may end with entries that were never committed.
func (s *splicer) bar() {
	others := slices.DeleteFunc(s.senders, func(other *reading) bool { return other == s.source })
	if len(others) == 0 {
		others = []*reading{s.source}
	}
	for _, source := range others {
		s.barred[source] = true
		source.warnf("its entries after %d are not those of the next proof; they are not used",
			s.shown.Index)
	}
	s.pending, s.senders = nil, nil
}

// showEntries hands on entries, and before the first ones the genesis.
func (s *splicer) showEntries(proven []juno.Chained) (err error) {
	if !s.begun {
		s.begun, err = true, s.to.Genesis(s.genesis)
	}
	if err != nil || len(proven) == 0 {
		return err
	}
	entries := make([]juno.Entry, len(proven))
	for i := range proven {
		entries[i] = proven[i].Entry
	}
	return s.to.Entries(entries)
}

// show hands on entries, the ends of epochs among them, and their proof, in the order of indexes.
func (s *splicer) show(proven []juno.Chained, proof juno.Record) error {
	if err := s.showEntries(proven); err != nil {
		return err
	}
	records := append(s.epochsIn(s.shown.Index, proof.Index-1), proof)
	for _, r := range append(records, s.epochsIn(proof.Index-1, proof.Index)...) {
		if err := s.to.Record(r); err != nil {
			return err
		}
	}
	return nil
}

// Checkpoint implements snapshot.Receiver.
func (s *splicer) Checkpoint(k *juno.CheckpointCertificate) { s.to.Checkpoint(k) }
