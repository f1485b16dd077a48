package archive

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/objects"
)

// PartEntriesDefault is the default of Options.PartEntries: some tens of megabytes.
const PartEntriesDefault = 250_000

// Ledger is what is archived.
type Ledger interface {
	// Certified returns the newest entry that a certificate proves; 0 if there is none.
	Certified(ctx context.Context) (juno.Index, error)
	// Proof returns a certificate of an entry or the nearest after it, nil if there is none.
	Proof(ctx context.Context, index juno.Index) (*juno.QuorumCertificate, error)
	// Dropped returns the last entry that the ledger no longer holds; 0 if it holds all.
	Dropped() juno.Index
	// Position returns an entry with its hash.
	Position(index juno.Index) (juno.Pos, error)
	// ExportPart writes the entries (after, to] as an export. If after is 0 and the ledger has
	// dropped entries, the export begins with a snapshot.
	ExportPart(ctx context.Context, w io.Writer, after, to juno.Index) error
}

// Options say what Update archives, and where.
type Options struct {
	Ledger Ledger
	ID     juno.ClusterID // of the ledger
	To     objects.Store
	// PartEntries is the number of entries after which a part ends, at the next entry that has a
	// certificate; 0: PartEntriesDefault.
	PartEntries juno.Index
	// Progress may be nil. It receives how many entries this round has archived, and how many it
	// has to archive in all.
	Progress juno.Progress

	// read is reader.read, kept between calls. Parts never change, so the next call need not read
	// them again.
	read map[string]juno.Pos
	// held has, by name, the time at which Held found each part to have the ledger's entries.
	held map[string]time.Time

	lastHeld datadir.Archived // the last result of Held
	archiver bool             // Update was called, so Held may write too

	goal    juno.Index        // see Goal
	updated juno.Index        // the result of the last Update; 0 if that has failed
	tracker *coverage.Tracker // may be nil

	listing listing
	// fitting replaces PartEntries for the rest of a round once a part has had too many bytes. It
	// is 0 until then.
	fitting juno.Index
	// bytesCut and bytesMax, if not 0, replace partBytesCut and partBytesMax in tests.
	bytesCut, bytesMax int64
}

// ErrAhead means that an archive has more entries than the ledger has certified. For example,
// another node archives there too, or the ledger is an old copy.
var ErrAhead = errors.New("archive is ahead")

// Update archives the ledger's certified entries that the archive lacks, and returns the last entry
// that is archived. A caller that repeats the call should pass the same Options, which remember
// what was listed and read.
func Update(ctx context.Context, o *Options) (last juno.Index, err error) {
	o.fitting, o.archiver, o.updated, o.goal = 0, true, 0, 0
	at, err := o.archived(ctx)
	if err != nil {
		return 0, err
	}
	last = at.Index
	certified, err := o.Ledger.Certified(ctx)
	if err != nil {
		return last, err
	}
	o.goal = certified
	if err := o.continues(at, certified); err != nil {
		return last, err
	}
	if err := o.enterTimeline(ctx, last, certified); err != nil {
		return last, err
	}
	if err := o.recordHalt(ctx); err != nil {
		return last, err
	}
	if err := o.recordWriters(ctx, last); err != nil {
		return last, err
	}
	if last, err = o.repair(ctx, last, certified); err != nil {
		return last, err
	}
	begun := last
	for last < certified {
		to, err := o.writeNext(ctx, last, certified)
		if err != nil {
			return last, err
		}
		if last = to; o.Progress != nil {
			o.Progress(int(last-begun), int(certified-begun))
		}
	}
	// If repair has found no part at which a gap can end, the new parts have passed over the listed
	// ones.
	if p := o.listing.lastNamed(last); p != nil && p.From > begun+1 {
		if err := o.exposeEnd(ctx, last); err != nil {
			return last, err
		}
	}
	o.updated = last
	// The check comes after the uploads, because the new entries need their copy even if it fails.
	if err := o.checkLateParts(ctx, o.listing.all); err != nil {
		return last, err
	}
	// The listing has bridged a gap among the dropped entries, which may need a snapshot or a
	// report.
	if o.listing.gap > 0 {
		return last, o.afterGap(ctx, certified)
	}
	return last, nil
}

// Goal returns the newest entry that was certified before the last Update began to upload. A live
// ledger goes on meanwhile, so a round has succeeded once the archive has this entry. If Update has
// not got that far, Held chooses the goal.
func (o *Options) Goal() juno.Index { return o.goal }

// reader returns a reader of the archive that shares the listing and the read parts with earlier
// calls.
func (o *Options) reader(ctx context.Context) *reader {
	if o.read == nil {
		o.read = map[string]juno.Pos{}
	}
	return &reader{ctx: ctx, from: o.To, ledger: o.ID, read: o.read, listing: &o.listing}
}

// archived returns the last position of the archive, or zero if it is empty. It reads the newest
// part, and takes the earlier parts of the chain by their names. Damaged parts at the end are left
// out, so their entries are archived again. If the newest part is cold, the position has no hash.
func (o *Options) archived(ctx context.Context) (juno.Pos, error) {
	r := o.reader(ctx)
	r.survey, r.dropped = o.survey, o.Ledger.Dropped()
	// The argument true ends the chain before a damaged part, instead of failing.
	parts, _, err := r.sound(true, func(all []Part, i int, _ bool) error {
		if i < len(all)-1 {
			// Earlier parts count by their names.
			return nil
		}
		if err := r.check(&all[i]); !archivefile.IsCold(err) {
			return err
		}
		return nil
	})
	if err != nil || len(parts) == 0 {
		return juno.Pos{}, err
	}
	newest := &parts[len(parts)-1]
	if at, read := o.read[newest.Name]; read {
		return at, nil
	}
	return juno.Pos{Index: newest.To - 1}, nil
}

// continues returns an error unless the ledger's history continues from at, the last position of
// the archive. If at has no hash, only its index is checked.
func (o *Options) continues(at juno.Pos, certified juno.Index) error {
	switch {
	case at.Index == 0:
		return nil
	case at.Index > certified && o.holds(at): // another node has stored the certificate first
		return nil
	case at.Index > certified: // rule: archive-ahead
		return fmt.Errorf("%w: %s goes up to entry %d, the ledger is proven up to %d: is it an "+
			"old copy, or behind another node that archives there?", ErrAhead, o.To, at.Index,
			certified)
	case at.Index < o.Ledger.Dropped(): // rule: archive-dropped
		return o.endsEarly(at.Index)
	case at.Hash == juno.Hash{}:
		// The newest part is cold, or is a placeholder across a gap, and cannot be compared.
		// Refusing would leave every new entry without a copy.
		return nil
	}
	here, err := o.Ledger.Position(at.Index)
	if err != nil {
		return err
	}
	if here != at { // rule: archive-history
		return fmt.Errorf("archive %s has another history: entry %d is %s there, and %s here. Was "+
			"the ledger restored from an older copy? Archive to another place", o.To, at.Index,
			at.Hash, here.Hash)
	}
	return nil
}

// holds reports whether the ledger has an entry, with or without its certificate.
func (o *Options) holds(at juno.Pos) bool {
	here, err := o.Ledger.Position(at.Index)
	return err == nil && here == at
}
