package failover

import (
	"fmt"
	"slices"
)

// bound limits how often the steps of each kind can be taken.
type bound struct {
	payments  int
	takeovers int // promotions and resumes
	delays    int // rounds and promotions that are interrupted
	copies    int // updates of a standby straight from another directory

	strays, clones, lostRecords, forgeries, keyChanges, drops int
}

// world is one state of the model. Its slices are shared between states, and never modified.
type world struct {
	dirs    [3]directory
	archive archive
	// delayed has the remaining uploads of each interrupted round or promotion.
	delayed [][]upload
	// left is the part of the bound that is not used yet.
	left bound

	// Only the properties read the following fields.

	// started has one byte for each writer, in the order of their takeovers.
	started string
	// mistake says that a clone exists, or that a standby has taken over by a write.
	mistake bool
	// retired has the writers of each directory that an operator has made a standby again, and
	// their predecessors.
	retired writerSet
	// lost says that the archive has lost a record.
	lost bool
}

// newWorld returns a primary and two standbys, which all have one archived entry.
func newWorld(b bound) world {
	log := history("").with(newEntry(0, payment, false))
	standby := directory{log: log, known: writerSet(0).with(0)}
	w := world{dirs: [3]directory{standby, standby, standby}, left: b, started: "\x00"}
	w.dirs[0].primary = true
	w.archive = w.archive.with(upload{file: file{0, 1, log}})
	return w
}

// action is a kind of step. Its value is how a trace shows it.
type action string

const (
	actPay            action = "pay"
	actCompare        action = "compare"
	actRound          action = "round"
	actUpdate         action = "update"
	actPromote        action = "promote"
	actAbandon        action = "promote --abandon"
	actPromoteOffline action = "promote --force in an outage"
	actResume         action = "resume"
	actCopy           action = "update from a directory"
	actStray          action = "first write"
	actClone          action = "cp"
	actChangeKey      action = "change key"
	actDrop           action = "drop log"
	actArrive         action = "late upload"
	actLoseRecord     action = "lose record"
	actForge          action = "forge record"
)

// step is one transition. For example, {action: actRound, dir: 1, delayed: true, sent: 1} is a
// round of the second directory that is interrupted after its first upload.
type step struct {
	action action
	dir    int
	// other is the source of a copy, or the position of a delayed upload or of a lost record.
	other int
	// id is the writer id that a takeover draws.
	id      writer
	delayed bool
	sent    int
}

// String returns a line of a trace.
func (s step) String() string {
	text := fmt.Sprintf("%c: %s", 'A'+s.dir, s.action)
	switch s.action {
	case actArrive, actLoseRecord, actForge:
		return fmt.Sprintf("%s %d", s.action, s.other)
	case actCopy, actClone:
		text += fmt.Sprintf(", source %c", 'A'+s.other)
	}
	if s.id != 0 {
		text += fmt.Sprintf(" as writer %d", s.id)
	}
	if s.delayed {
		text += fmt.Sprintf(", interrupted after %d uploads", s.sent)
	}
	return text
}

// uploadsMax is the number of uploads in the longest round: a record, the gap marker and a file.
const uploadsMax = 3

// steps returns the steps that the bound still allows. Some of them may be refused.
func (w *world) steps() (all []step) {
	add := func(allowed bool, s step) {
		if allowed {
			all = append(all, s)
		}
	}
	addUploading := func(s step) {
		add(true, s)
		for s.delayed = true; s.sent < uploadsMax; s.sent++ {
			add(w.left.delays > 0, s)
		}
	}
	for i := range w.dirs {
		d := &w.dirs[i]
		add(true, step{action: actCompare, dir: i})
		add(d.writes() && w.left.payments > 0, step{action: actPay, dir: i})
		add(d.writes() && w.left.keyChanges > 0, step{action: actChangeKey, dir: i})
		add(d.primary && w.left.drops > 0, step{action: actDrop, dir: i})
		add(!d.primary || d.fenced, step{action: actUpdate, dir: i})
		if d.primary {
			addUploading(step{action: actRound, dir: i})
		}
		for _, id := range w.unusedIDs() {
			add(!d.primary && w.left.strays > 0, step{action: actStray, dir: i, id: id})
			if w.left.takeovers > 0 {
				addUploading(step{action: actPromote, dir: i, id: id})
				addUploading(step{action: actAbandon, dir: i, id: id})
				add(true, step{action: actPromoteOffline, dir: i, id: id})
				add(true, step{action: actResume, dir: i, id: id})
			}
		}
		for source := range w.dirs {
			possible := !d.primary && w.dirs[source].primary
			add(possible && w.left.copies > 0, step{action: actCopy, dir: i, other: source})
			add(possible && w.left.clones > 0, step{action: actClone, dir: i, other: source})
		}
	}
	for i := range w.delayed {
		add(true, step{action: actArrive, other: i})
	}
	for i := range w.archive.records {
		add(w.left.lostRecords > 0, step{action: actLoseRecord, other: i})
	}
	add(w.left.forgeries > 0, step{action: actForge})
	return all
}

// unusedIDs returns the ids that the next takeover can draw. Ids are random and decide ties, so the
// search tries them in every order.
func (w *world) unusedIDs() (ids []writer) {
	for id := writer(1); len(ids) < w.left.takeovers+w.left.strays; id++ {
		if !slices.Contains([]writer(w.started), id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// take changes the world by one step. The error is the refusal that an operator would see. A
// refused step may still have changed a directory, which remembers what it has read.
func (p protocol) take(w *world, s step) error {
	d := &w.dirs[s.dir]
	switch s.action {
	case actCompare:
		p.compare(d, w.archive)
	case actUpdate:
		was := *d
		err := p.update(d, w.archive, false)
		if was.primary && !d.primary {
			w.retired |= was.known.with(was.writer)
		}
		return err
	case actRound:
		uploads, err := p.round(d, w.archive)
		p.send(w, s, uploads)
		return err
	case actPay, actChangeKey:
		return w.write(d, s.action)
	case actPromote, actAbandon, actPromoteOffline, actResume, actStray:
		return p.takeWriterStep(w, s)
	case actCopy:
		return p.copyFrom(w, d, w.dirs[s.other])
	case actClone:
		*d = w.dirs[s.other]
		d.clone, w.mistake = true, true
		w.left.clones--
	case actDrop:
		p.drop(d, w.archive)
		w.left.drops--
	case actArrive:
		rest := w.delayed[s.other]
		w.archive, w.delayed = w.archive.with(rest[0]), without(w.delayed, s.other)
		if len(rest) > 1 {
			w.delayed = append(w.delayed, rest[1:])
		}
	case actLoseRecord:
		w.archive.records, w.lost = without(w.archive.records, s.other), true
		w.left.lostRecords--
	case actForge:
		w.archive.forged = true
		w.left.forgeries--
	}
	return nil
}

func without[T any](all []T, i int) []T { return slices.Concat(all[:i], all[i+1:]) }

func (w *world) write(d *directory, a action) error {
	switch {
	case !d.writes():
		return errFenced
	case a == actChangeKey:
		d.append(keyChange)
		d.newKey = true
		w.left.keyChanges--
		return nil
	case d.ordered || d.writer == 0:
		d.append(payment)
	default:
		d.append(strayPayment)
	}
	w.left.payments--
	return nil
}

// takeWriterStep takes a step that draws a writer id.
func (p protocol) takeWriterStep(w *world, s step) (err error) {
	d := &w.dirs[s.dir]
	before := *d
	var uploads []upload
	switch s.action {
	case actStray:
		if d.fenced || !d.canSign() {
			return errFenced
		}
		p.takeOver(d, s.id, false)
		d.append(strayPayment)
		w.started, w.mistake = w.started+string(rune(s.id)), true
		w.left.strays--
		return nil
	case actResume:
		err = p.resume(d, s.id)
	case actPromoteOffline:
		err = p.promoteOffline(d, s.id)
	default:
		// The operator adds --force where the refusal of a forged record asks for it.
		flags := promoteFlags{abandon: s.action == actAbandon, force: w.archive.forged}
		uploads, err = p.promote(d, w.archive, s.id, flags)
	}
	if err != nil {
		return err
	}
	w.started += string(rune(s.id))
	w.left.takeovers--
	p.send(w, s, uploads)
	if s.delayed && !p.obeys(orderFirst) {
		*d = before // the process has crashed before it stored its order
	}
	return nil
}

// send carries out the uploads of a step, or those before its interruption.
func (p protocol) send(w *world, s step, uploads []upload) {
	interrupted := s.delayed && s.sent < len(uploads)
	if interrupted {
		w.delayed = append(slices.Clip(w.delayed), uploads[s.sent:])
		w.left.delays--
		uploads = uploads[:s.sent]
	}
	for _, u := range uploads {
		w.archive = w.archive.with(u)
	}
	if len(uploads) > 0 && !interrupted {
		p.compare(&w.dirs[s.dir], w.archive) // the directory remembers that its record is stored
	}
}

// copyFrom is juno restore --update from a directory. The standby gets its keys and control files,
// except for the order.
func (p protocol) copyFrom(w *world, d *directory, source directory) error {
	if !source.log.extends(d.log) {
		return errDiffers
	}
	p.retireWriter(&source)
	source.known |= d.known
	source.clone = d.clone
	*d = source
	w.left.copies--
	return nil
}
