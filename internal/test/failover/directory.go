package failover

import (
	"errors"
	"slices"
)

// directory is a ledger's directory. All its fields are durable, so a crash loses none of them.
type directory struct {
	log history
	// dropped is the number of entries that the log has dropped because they are archived.
	dropped int
	// primary is false for a standby. A primary writes as writer, from the index first on.
	primary bool
	writer  writer
	first   int
	// ordered says that the directory holds an order: an operator has promoted or resumed it.
	ordered bool
	// known has the writers that the directory continues or was told to replace.
	known writerSet
	// timeline is where the directory reads its dropped entries, and archives its new ones.
	timeline record

	// newest, holder and fenced are the result of the last comparison with the archive.
	newest record
	holder writer
	fenced bool

	newKey bool // the directory has the key that a key change has introduced
	clone  bool // it was made with cp, which it cannot know: only its payments differ
}

var (
	errFenced      = errors.New("another writer has taken over")
	errKeyReplaced = errors.New("the node's key was replaced")
	errDiffers     = errors.New("the archive has entries that the log lacks")
	errDropped     = errors.New("the archive ends before the log begins")
)

func (d *directory) canSign() bool { return d.newKey || !d.log.hasKeyChange() }

// writes reports whether the directory accepts payments.
func (d *directory) writes() bool { return d.primary && !d.fenced && d.canSign() }

func (d *directory) append(kind entryKind) {
	d.log = d.log.with(newEntry(d.writer, kind, d.clone))
}

// compare reads the archive, as a node does at its start and every minute. It returns the files of
// the winning timeline.
func (p protocol) compare(d *directory, a archive) []file {
	winner, keyReplaced := p.winner(a, d.newest)
	view := p.view(a, winner)
	resumes, holder := resumesIn(view, winner)
	d.newest, d.holder = winner, holder
	if d.primary && winner.writer == d.writer {
		// A clone or a rolled-back volume finds a record that its writer has signed elsewhere.
		d.timeline = winner
	}
	accepted := d.known.with(d.writer)
	// A fence ends only if the archive names the directory's own writer after all, as when its
	// record arrives late and wins.
	fenced := !accepted.has(holder) || (d.fenced && holder != d.writer)
	switch p.without {
	case voidOrderStaysVoid:
		fenced = !accepted.has(holder)
	case ordersExpire:
		fenced = fenced && !(d.ordered && d.timeline.writer != d.writer)
	case rankResumes:
		fenced = fenced || resumes&^accepted != 0
	case winnerIsUnfenced:
		fenced = fenced || d.fenced
	case verifyRecords:
		fenced = fenced || a.forged
	}
	lacksKeyChange := keyReplaced && !d.log.hasKeyChange() && p.obeys(keepKeyChanges)
	d.fenced = fenced || lacksKeyChange
	return view
}

// update is juno restore --update from the archive, or juno scrub --from for a former primary.
func (p protocol) update(d *directory, a archive, partial bool) error {
	view := p.compare(d, a)
	archived, err := historyOf(view)
	switch {
	case a.forged && !partial:
		return errForged
	case err != nil:
		return err
	case !archived.extends(d.log) && d.log.extends(archived):
		// The log is ahead. Its last entries may be abandoned, or may just not be archived yet.
		return nil
	case !archived.extends(d.log):
		return errDiffers
	}
	d.log, d.timeline, d.fenced = archived, d.newest, false
	d.known = (d.known | archived.writers()).with(d.holder).with(d.newest.writer)
	if p.obeys(updateEndsOrder) {
		// The directory now knows its successor, so its old order would replace that writer.
		p.retireWriter(d)
	}
	return nil
}

// retireWriter makes a directory a standby.
func (p protocol) retireWriter(d *directory) {
	if p.obeys(knowEarlierSelf) {
		// A record of this writer may still be on its way, and must not fence the directory.
		d.known = d.known.with(d.writer)
	}
	d.primary, d.ordered, d.writer, d.first = false, false, 0, 0
}

// takeOver makes a directory a primary with a new writer id.
func (p protocol) takeOver(d *directory, id writer, ordered bool) {
	p.retireWriter(d)
	d.primary, d.ordered, d.writer, d.first, d.fenced = true, ordered, id, len(d.log)+1, false
}

// resume is juno resume after its comparison with the archive, which may have failed. It uploads
// nothing.
func (p protocol) resume(d *directory, id writer) error {
	if d.fenced {
		return errFenced
	}
	if !d.canSign() {
		return errKeyReplaced
	}
	p.takeOver(d, id, true)
	d.append(resumeEntry)
	return nil
}

// promoteOffline is juno promote --force during an outage. A later round signs the record.
func (p protocol) promoteOffline(d *directory, id writer) error {
	if !d.canSign() {
		return errKeyReplaced
	}
	d.known = d.known.with(d.holder)
	p.takeOver(d, id, true)
	return nil
}

// promoteFlags are the flags of juno promote.
type promoteFlags struct{ abandon, force bool }

// promote is juno promote up to its uploads, which it returns.
func (p protocol) promote(d *directory, a archive, id writer, f promoteFlags) ([]upload, error) {
	view := p.compare(d, a)
	if a.forged && !f.force {
		return nil, errForged
	}
	if !f.abandon && p.obeys(catchUp) {
		if hasForeignEntries(view, d.log, func(e entry) bool { return e.kind() == strayPayment }) {
			return nil, errDiffers
		}
		if err := p.update(d, a, f.force); err != nil {
			return nil, err
		}
	}
	_, keyReplaced := p.winner(a, d.newest)
	if !d.canSign() || (keyReplaced && !d.newKey && p.obeys(keepKeyChanges)) {
		return nil, errKeyReplaced
	}
	// The order names everybody whom the operator could see.
	d.known = d.known.with(d.holder).with(d.newest.writer)
	for _, f := range view {
		d.known |= f.upTo.writers()
	}
	p.takeOver(d, id, true)
	p.sign(d, a)
	return p.announce(d.timeline, a), nil
}

// hasForeignEntries reports whether a view has an entry that a log lacks and a function selects.
func hasForeignEntries(view []file, log history, selects func(entry) bool) bool {
	return slices.ContainsFunc(view, func(f file) bool {
		return slices.ContainsFunc(f.upTo.after(log), selects)
	})
}

func anyEntry(entry) bool { return true }

// sign gives a directory a record that outranks the newest one that it has seen.
func (p protocol) sign(d *directory, a archive) {
	r := d.timeline
	if r.writer == d.writer && compareRanks(r, d.newest) > 0 {
		return // an earlier upload of this record has not arrived
	}
	if r.writer != d.writer {
		// The writer begins its timeline. A later record of the same writer keeps the branch point,
		// because the files in its folder continue from there.
		folders := archivedPart(p.view(a, d.newest), d.log)
		own := archivedPart(p.view(a, d.timeline), d.log)
		if len(own) > len(folders) && p.obeys(branchFromOwn) {
			// The log may have dropped entries that only its own timeline has.
			folders = own
		}
		r = record{writer: d.writer, first: d.first, base: d.log[:len(folders)], folders: folders}
	}
	r.number, r.newKey = d.newest.number+1, d.log.hasKeyChange()
	d.timeline = r
}

// announce returns the uploads that must precede the files of a timeline.
func (p protocol) announce(timeline record, a archive) (uploads []upload) {
	if timeline.number == 0 {
		return nil
	}
	_, stored := slices.BinarySearchFunc(a.records, timeline, compareRanks)
	if !stored {
		uploads = append(uploads, upload{record: timeline})
	}
	if !a.gapMarker && (!stored || p.obeys(markerBeforeFiles)) {
		uploads = append(uploads, upload{})
	}
	if !p.obeys(recordBeforeMarker) {
		slices.Reverse(uploads)
	}
	return uploads
}

// round is an archive round of a primary up to its uploads. It returns those even with an error.
func (p protocol) round(d *directory, a archive) ([]upload, error) {
	view := p.compare(d, a)
	if d.fenced {
		return nil, errFenced
	}
	if !p.continues(d, view) {
		// Another copy of this writer, or a standby that took over by a write, may be the one that
		// the applications use. Only an operator's command may abandon its entries.
		fromOtherCopy := func(e entry) bool {
			stray := e.kind() == strayPayment && !d.known.has(e.writer())
			return stray || e.writer() == d.writer
		}
		spared := hasForeignEntries(view, d.log, fromOtherCopy) && p.obeys(spareOtherCopies)
		if !d.ordered || spared || !p.obeys(branchOnConflict) {
			return nil, errDiffers
		}
		p.sign(d, a)
	}
	uploads, own := p.announce(d.timeline, a), p.view(a, d.timeline)
	if hasForeignEntries(own, d.log, anyEntry) && p.obeys(readOwnTimeline) {
		// The timeline had lost its record or its rank, which hid that another writer has continued
		// it. The record brings those entries back, and fences this directory if they are a resume.
		d.fenced = !d.known.with(d.writer).has(holderOf(own, d.timeline))
		if d.fenced {
			return uploads, errFenced
		}
		return uploads, errDiffers
	}
	archived := len(archivedPart(own, d.log))
	if archived < d.dropped {
		return nil, errDropped
	}
	if archived < len(d.log) {
		uploads = append(uploads, upload{file: file{d.timeline.writer, archived + 1, d.log}})
	}
	return uploads, nil
}

// continues reports whether a primary can add its entries to the winning timeline, whose files are
// given, without a new record.
func (p protocol) continues(d *directory, view []file) bool {
	if d.timeline.writer != d.newest.writer {
		return false
	}
	compared := view
	if !p.obeys(compareAllFiles) {
		byEnd := func(a, b file) int { return len(a.upTo) - len(b.upTo) }
		compared = []file{slices.MaxFunc(view, byEnd)}
	}
	if hasForeignEntries(compared, d.log, anyEntry) {
		return false
	}
	// An order is carried out only when the archive names its writer as the primary. The entries of
	// a resumed writer usually do that, and a promoted writer always needs its record.
	whole := file{d.timeline.writer, 1, d.log}
	return !d.ordered || holderOf([]file{whole}, d.newest) == d.writer
}

// drop is log_kept = archived: the log drops the entries that were read back from the archive.
func (p protocol) drop(d *directory, a archive) {
	view := p.view(a, d.timeline)
	archived := len(archivedPart(view, d.log))
	if !p.obeys(dropOwnHistory) {
		for _, f := range view {
			archived = max(archived, min(len(f.upTo), len(d.log)))
		}
	}
	d.dropped = max(d.dropped, archived)
}
