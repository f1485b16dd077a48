package archive

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// An export is passed to a receiver (snapshot.Receiver), which has one method for each section: the
// genesis, the ends of epochs, the snapshot with its manifest and its elements (keys and values),
// the entries, and records such as certificates. A tracer (relay.Tracer) is a receiver that notes
// the position that the entries have reached, and the position that the certificates name.

// ErrGap means that an archive has parts after missing entries. This package's errors that wrap it
// also wrap snapshot.ErrCorrupt.
var ErrGap = errors.New("the archive has a gap")

// Read passes everything that an archive has of a ledger to a receiver, as if it were one export.
// That includes the tail, in which a single node commits entries before a part has them.
// Parts that overlap must be intact and agree. After ErrGap, ErrDamaged or ErrConflict, the
// receiver has got nothing. If an operator has given up the entries of a gap, the history begins
// with the snapshot after it, provided that there is one and that the receiver's own history does
// not end before or in the gap. progress may be nil; it receives counts of elements and entries.
func Read(
	ctx context.Context, from objects.Store, ledger juno.ClusterID, to snapshot.Receiver,
	progress func(n uint64),
) error {
	return explainCold(newReader(ctx, from, ledger).show(to, false, progress))
}

// show implements Read. It chooses a chain, checks the parts outside it, and then passes the
// chain's parts to the receiver. If partial is set, it ends at the first gap instead of failing,
// which lets tests see how much of a damaged archive is usable.
func (r *reader) show(to snapshot.Receiver, partial bool, progress func(n uint64)) error {
	ledger := r.ledger
	r.after, r.skipsAcceptedGap = to.After(), !partial
	// List only from near the receiver's last entry. For an empty receiver that is everything. If
	// the caller has listed the whole archive, no part of that listing is left out.
	if !archivefile.IsListed(r.from, ledger) {
		r.listing = new(listingNear(r.after.Index, time.Now()))
	}
	// The argument false makes damage an error where check finds it and no other part can replace
	// it.
	parts, all, err := r.sound(false, func(all []Part, i int, alone bool) error {
		if r.skips(all[i]) {
			return nil
		}
		if alone {
			// The part has no substitute, so checking it in advance would not help. The receiver
			// gets the error if it is damaged.
			return nil
		}
		return r.check(&all[i])
	})
	if err != nil {
		return err
	}
	// Fault is set if the promotion records leave it uncertain which timeline counts.
	if fault := r.listing.timeline.Fault; fault != nil && !partial {
		return fault
	}
	damaged, err := r.overlaps(parts, all)
	if err != nil {
		return err
	}
	// A partial read tolerates gaps, and damaged files outside the chain, unless they leave nothing
	// to read.
	if !partial || len(parts) == 0 {
		if err := r.complete(parts, all, damaged); err != nil {
			return err
		}
	}
	if len(parts) == 0 {
		return fmt.Errorf("%s: ledger %s: %w", r.from, ledger, ErrNone)
	}
	// An export begins with the genesis and the ends of epochs. The newest part has all of them.
	_, _, err = relay.Prologue(func(to snapshot.Receiver) error {
		return r.part(&parts[len(parts)-1], &prologue{Receiver: to, ledger: ledger}, nil)
	}, to)
	if err != nil {
		return err
	}
	// The last part is read even if it has nothing new, because the receiver must get the newest
	// certificate.
	for len(parts) > 1 && r.skips(parts[0]) {
		parts = parts[1:]
	}
	// Each part counts its progress from 0. before is the total of the parts that are done.
	before := uint64(0)
	for i := range parts {
		var count func(uint64)
		here := uint64(0)
		if progress != nil {
			count = func(n uint64) { here = n; progress(before + n) }
		}
		one := &joined{Tracer: &relay.Tracer{Receiver: to}, ledger: ledger, part: &parts[i]}
		if err := r.part(&parts[i], one, count); err != nil {
			return err
		}
		before += here
	}
	return r.showTail(to, endOf(parts), partial)
}

// showTail ends a read with the entries that the archive's tail has after the entry last. A partial
// read ends at the tail's first gap or invalid object.
func (r *reader) showTail(to snapshot.Receiver, last juno.Index, partial bool) error {
	// The receiver's own last entry is shown again, so that it gets a certificate to compare.
	after, t := max(last+1, r.after.Index)-1, &relay.Tracer{Receiver: to}
	t.At.Index = after
	err := r.listing.timeline.ShowTail(r.ctx, r.from, after, t)
	if err != nil && (!partial || t.Failed != nil || !errors.Is(err, snapshot.ErrCorrupt)) {
		return err
	}
	return to.End()
}

// complete returns ErrGap, ErrDamaged or both, if a chain is not all that the archive has.
func (r *reader) complete(chain, all []Part, damaged []string) error {
	var junk error
	if len(damaged) > 0 { // rule: archive-damaged
		junk = corruptError{fmt.Errorf("%w: %s", ErrDamaged, listNames(damaged))}
	}
	if err := r.gap(chain, all); err != nil { // rule: archive-gap
		if junk != nil && errors.Is(err, ErrGap) {
			return fmt.Errorf("%w; %w", err, junk)
		}
		return err
	}
	return junk
}

// gap returns ErrGap if a part has entries after the end of a chain. all is sorted by first
// entries.
func (r *reader) gap(chain, all []Part) error {
	end := juno.Index(1)
	if len(chain) > 0 {
		end = chain[len(chain)-1].To
	}
	// The parts with a snapshot are moved after the parts without one, because those tell which
	// entries are missing.
	state := func(p Part) bool { return p.State }
	if i := slices.IndexFunc(all, state); i >= 0 {
		all = append(slices.DeleteFunc(slices.Clone(all), state), all[i:]...)
	}
	for i := range all {
		p := &all[i]
		if p.To <= end {
			continue
		}
		if p.From > end {
			return corruptError{fmt.Errorf("%w: entries %d to %d are missing before %s", ErrGap,
				end, p.From-1, p.Name)}
		}
		// The part reaches beyond the chain, but overlaps it or has a snapshot in place of its
		// history. That shows a gap only if the part is intact.
		if err := r.check(p); err == nil {
			return corruptError{fmt.Errorf("%w: no part begins with entry %d, and %s has "+
				"entries up to %d", ErrGap, end, p.Name, p.To-1)}
		} else if !errors.Is(err, snapshot.ErrCorrupt) {
			return err
		}
	}
	return nil
}

// corruptError wraps snapshot.ErrCorrupt without having its words in the message.
type corruptError struct{ error }

// Unwrap serves errors.Is.
func (e corruptError) Unwrap() []error { return []error{e.error, snapshot.ErrCorrupt} }

// reader reads the parts of one ledger.
type reader struct {
	ctx    context.Context
	from   objects.Store
	ledger juno.ClusterID
	// read has the names of the parts that were read to their ends, each with the last position
	// that its certificates name.
	read    map[string]juno.Pos
	listing *listing
	after   juno.Pos // the last entry that the receiver has already
	// survey is Options.survey or holding.survey, or nil if gaps are not bridged. dropped is its
	// argument: the last entry that the ledger has dropped from its log.
	survey  func(context.Context, *archivefile.Listing, juno.Index) (reached bool, _ error)
	dropped juno.Index
	// skipsAcceptedGap lets the history begin with the snapshot after an accepted gap; see
	// skipAcceptedGap.
	skipsAcceptedGap bool
}

// skips reports whether a part ends before the last entry that the receiver already has, so that it
// need not be read. A placeholder may end with that entry, and has no file to read.
func (r *reader) skips(p Part) bool {
	return p.To <= r.after.Index || p.Name == "" && p.To == r.after.Index+1
}

func newReader(ctx context.Context, from objects.Store, ledger juno.ClusterID) *reader {
	return &reader{
		ctx: ctx, from: from, ledger: ledger, read: map[string]juno.Pos{}, listing: &listing{},
	}
}

// partCheck checks chain[i], and returns a snapshot.ErrCorrupt if that part is damaged. alone says
// that the part has no substitute.
type partCheck func(chain []Part, i int, alone bool) error

// choose returns the best chain whose parts all pass check, and every part that was not found
// damaged. It drops a damaged part and tries again, because a junk file that is named like a part
// must not hide the real ones. If a damaged part has no substitute, the chain ends before it if
// short is set. Otherwise choose returns the error.
func choose(all []Part, short bool, check partCheck) (parts, intact []Part, _ error) {
next:
	for {
		parts = chain(all)
		spare := spareOf(all, parts)
		for i := range parts {
			p, alone := &parts[i], !spare[i]
			// A placeholder has no file to check.
			if p.Name == "" {
				continue
			}
			err := check(parts, i, alone)
			if errors.Is(err, snapshot.ErrCorrupt) && (short || !alone) {
				all = slices.DeleteFunc(all, func(other Part) bool { return other.Name == p.Name })
				continue next
			}
			if err != nil {
				return nil, nil, err
			}
		}
		return parts, all, nil
	}
}

// check decodes a part to find damage, unless the part was read before. It verifies no signature.
func (r *reader) check(p *Part) error {
	if _, done := r.read[p.Name]; done {
		return nil
	}
	n := relay.Trace(nil)
	err := r.contents(p, n)
	if err == nil {
		r.read[p.Name] = n.Proven
	}
	return err
}

// part decodes the file of a part, and passes all of it to a receiver.
func (r *reader) part(p *Part, to snapshot.Receiver, progress func(uint64)) error {
	return archivefile.Part(*p).Read(r.ctx, r.from, to, progress)
}

// contents passes the snapshot, the entries and the records of a part to a tracer.
func (r *reader) contents(p *Part, to *relay.Tracer) error {
	return r.part(p, &joined{Tracer: to, ledger: r.ledger, part: p}, nil)
}

// prologue is a receiver that passes everything on, but refuses the genesis of another ledger.
type prologue struct {
	snapshot.Receiver
	ledger juno.ClusterID
}

// Genesis implements snapshot.Receiver.
func (p *prologue) Genesis(g *juno.Genesis) error {
	if err := sameLedger(g, p.ledger); err != nil {
		return err
	}
	return p.Receiver.Genesis(g)
}

func sameLedger(g *juno.Genesis, want juno.ClusterID) error {
	if got := g.ID(); got != want { // rule: archive-ledger
		return fmt.Errorf("%w: it is of ledger %s, want %s", snapshot.ErrCorrupt, got, want)
	}
	return nil
}

// joined is the receiver of one part among several. It does not pass on the genesis, the ends of
// epochs before the entries, or the call of End, because the joined history has each only once. It
// also checks that the contents match the part's name.
type joined struct {
	*relay.Tracer
	ledger juno.ClusterID
	part   *Part
}

// Genesis implements snapshot.Receiver.
func (j *joined) Genesis(g *juno.Genesis) error {
	// Set the position before the part's first entry. If the part begins with entry 1, the genesis
	// also gives the hash there.
	j.At.Index = j.part.From - 1
	if j.part.From == 1 && !j.part.State {
		j.Reach(juno.Pos{Hash: g.Origin()}, nil)
	}
	return sameLedger(g, j.ledger)
}

// Epoch implements snapshot.Receiver.
func (*joined) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements snapshot.Receiver.
func (j *joined) Manifest(m *snapshot.Manifest) error {
	if !j.part.State { // rule: archive-state
		return fmt.Errorf("%w: a state that its name does not have", snapshot.ErrCorrupt)
	}
	return j.Tracer.Manifest(m)
}

// End implements snapshot.Receiver.
func (j *joined) End() error {
	if j.At.Index != j.part.To-1 { // rule: archive-end
		return fmt.Errorf("%w: it ends with entry %d, its name says %d", snapshot.ErrCorrupt,
			j.At.Index, j.part.To-1)
	}
	return nil
}
