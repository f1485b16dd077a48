package failover

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// property names a promise of the protocol.
type property string

const (
	onePrimary      property = "after one round, exactly one directory writes and is archived"
	repairable      property = "promote --abandon resolves whatever a round cannot"
	honestRound     property = "after a successful round, the archive restores to the log"
	promotionStops  property = "a successful promotion fences every other directory"
	staysFenced     property = "a fence ends only if the archive names the directory as the primary"
	nothingSkipped  property = "a plain promotion abandons no entry that it could see"
	noStaleOrder    property = "a round displaces no writer that took over later"
	clonesKept      property = "a round abandons no entry of another copy of its writer"
	entriesKept     property = "every entry can be read from its directory or from the archive"
	oldKeyIsUseless property = "a replaced key cannot take the ledger over"
	oldReaders      property = "a release without timelines takes no abandoned end for the ledger"
	noFalseGap      property = "an interrupted promotion leaves no gap"
)

// violation is a broken property.
type violation struct {
	property property
	detail   string
}

func broken(p property, format string, args ...any) *violation {
	return &violation{p, fmt.Sprintf(format, args...)}
}

// checkStep checks the properties of a step that was not refused.
func (p protocol) checkStep(before, after *world, s step) *violation {
	complete := len(after.delayed) == len(before.delayed)
	was, is := before.dirs[s.dir], after.dirs[s.dir]
	if was.primary && was.fenced && is.writes() && is.writer == was.writer {
		winner, _ := protocol{}.winner(before.archive, was.newest)
		if holder := holderOf(p.view(before.archive, winner), winner); holder != is.writer {
			return broken(staysFenced, "writer %d is the primary, not %d", holder, is.writer)
		}
	}
	switch {
	case s.action == actRound:
		return p.checkRound(before, after, s.dir, complete)
	case (s.action == actPromote || s.action == actAbandon) && complete:
		return p.checkPromotion(before, after, s)
	}
	return nil
}

func (p protocol) checkRound(before, after *world, dir int, complete bool) *violation {
	d := after.dirs[dir]
	winner, _ := p.winner(before.archive, record{})
	view := p.view(before.archive, winner)
	startedLater := func(w writer) bool {
		return strings.IndexByte(before.started, byte(w)) >
			strings.IndexByte(before.started, byte(d.writer))
	}
	// A writer that puts its lost record back cannot know whether another one has seen that record.
	if holder := holderOf(view, winner); startedLater(holder) && !before.lost {
		return broken(noStaleOrder, "writer %d goes on after writer %d", d.writer, holder)
	}
	laterStray := func(e entry) bool { return e.kind() == strayPayment && startedLater(e.writer()) }
	if hasForeignEntries(view, d.log, laterStray) && !before.lost {
		return broken(noStaleOrder, "writer %d abandons a standby's first write", d.writer)
	}
	sameWriter := func(e entry) bool { return e.writer() == d.writer }
	if hasForeignEntries(view, d.log, sameWriter) && !before.lost {
		return broken(clonesKept, "writer %d", d.writer)
	}
	if restored, err := p.restore(after.archive, true); complete && restored != d.log {
		return broken(honestRound, "the log is %x, a restore %x, %v", d.log, restored, err)
	}
	return nil
}

func (p protocol) checkPromotion(before, after *world, s step) *violation {
	archived, err := p.restore(before.archive, true)
	if s.action == actPromote && err == nil && !before.lost &&
		!after.dirs[s.dir].log.extends(archived) {
		return broken(nothingSkipped, "the archive had %x", archived)
	}
	for i, other := range after.dirs {
		p.compare(&other, after.archive)
		// A directory that remembers a lost record with a higher number wins, as in a tie.
		if i != s.dir && other.writes() && !before.lost {
			return broken(promotionStops, "%c still writes", 'A'+i)
		}
	}
	return nil
}

// checkState checks the properties that hold in every state.
func (p protocol) checkState(w *world) *violation {
	a := w.archive
	inTimeline := func(f file) bool { return f.folder != 0 }
	if slices.ContainsFunc(a.files, inTimeline) && !a.gapMarker {
		return broken(oldReaders, "a timeline has files, and the gap marker is missing")
	}
	if a.gapMarker && len(a.records) == 0 && !w.lost {
		return broken(noFalseGap, "the gap marker has no record")
	}
	for i, d := range w.dirs {
		if len(archivedPart(p.view(a, d.timeline), d.log)) < d.dropped {
			return broken(entriesKept, "%c cannot read the entries that it has dropped", 'A'+i)
		}
	}
	for _, f := range a.files {
		if !p.canList(a, f) && !w.lost {
			return broken(entriesKept, "no timeline leads to the file %x", f.upTo)
		}
	}
	winner, _ := p.winner(a, record{})
	if a.hasKeyChangeIn(0) && winner.number > 0 && !winner.newKey {
		return broken(oldKeyIsUseless, "the record of writer %d wins", winner.writer)
	}
	return p.checkOutcome(w)
}

// canList reports whether some timeline has the whole history of a file, even an abandoned one.
func (p protocol) canList(a archive, f file) bool {
	leadsToFile := func(timeline record) bool {
		return timeline.writer == f.folder &&
			len(archivedPart(p.view(a, timeline), f.upTo)) == len(f.upTo)
	}
	return leadsToFile(record{}) || slices.ContainsFunc(a.records, leadsToFile)
}

var roundOrders = [][3]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}}

// checkOutcome lets the faults end, and every primary make one round, in every order. The delayed
// uploads do not arrive here: the search also visits the states in which they have.
func (p protocol) checkOutcome(w *world) *violation {
	var tried [][3]int
	for _, order := range roundOrders {
		// Orders that differ only in the positions of the standbys have the same outcome.
		primaries := [3]int{}
		for n, i := range slices.DeleteFunc(slices.Clone(order[:]), w.isStandby) {
			primaries[n] = i + 1
		}
		if slices.Contains(tried, primaries) {
			continue
		}
		tried = append(tried, primaries)
		settled := *w
		problem := p.settle(&settled, order)
		if problem == "" {
			continue
		}
		if !p.needsOperator(&settled) {
			return broken(onePrimary, "after rounds in the order %v, %s", order, problem)
		}
		if v := p.checkRepair(&settled); v != nil {
			return v
		}
	}
	return nil
}

func (w *world) isStandby(dir int) bool { return !w.dirs[dir].primary }

// settle makes one round of each primary, and lets all compare. It returns what is wrong then,
// or "".
func (p protocol) settle(w *world, order [3]int) string {
	var fenced []int
	for _, i := range order {
		if w.dirs[i].primary && errors.Is(p.take(w, step{action: actRound, dir: i}), errFenced) {
			fenced = append(fenced, i)
		}
	}
	for _, i := range fenced {
		// A record that another round has put back may have ended the fence.
		_ = p.take(w, step{action: actRound, dir: i}) // the outcome is examined below
	}
	var writers []directory
	for i := range w.dirs {
		if !w.dirs[i].primary {
			continue
		}
		p.compare(&w.dirs[i], w.archive)
		if w.dirs[i].writes() {
			writers = append(writers, w.dirs[i])
		}
	}
	if len(writers) != 1 {
		return fmt.Sprintf("%d directories write", len(writers))
	}
	if restored, err := p.restore(w.archive, true); restored != writers[0].log {
		return fmt.Sprintf("the log is %x, a restore %x, %v", writers[0].log, restored, err)
	}
	// The primary is ready if its next round has nothing to do.
	if uploads, err := p.round(&writers[0], w.archive); err != nil || len(uploads) > 0 {
		return fmt.Sprintf("the next round has %d uploads, %v", len(uploads), err)
	}
	return ""
}

// needsOperator lists the cases in which the protocol does not promise one primary by itself.
func (p protocol) needsOperator(w *world) bool {
	if w.mistake {
		// Nothing tells a clone or a test copy from the real primary.
		return true
	}
	winner, keyReplaced := p.winner(w.archive, w.highestRemembered())
	holder := holderOf(p.view(w.archive, winner), winner)
	for _, d := range w.dirs {
		if d.primary && d.writer == holder {
			// A late upload can replace the holder's key. A record can also arrive late, win, and
			// be lost again before its own writer has seen it.
			lacksKey := keyReplaced && !d.log.hasKeyChange()
			return lacksKey || (w.lost && d.newest != winner)
		}
	}
	// The upload of an interrupted takeover has arrived and won, but its writer has ended. An
	// operator has made the directory a standby, or has given it a second order that is void.
	return w.retired.has(holder) || slices.ContainsFunc(w.dirs[:], func(d directory) bool {
		return d.ordered && d.fenced && d.known.has(holder)
	})
}

// checkRepair checks the remedy that a failed round prints: promote --abandon on the directory
// whose history the operator wants to keep. It must work on every directory that has a valid key.
func (p protocol) checkRepair(w *world) *violation {
	const unusedID = 7
	accepted := 0
	for i := range w.dirs {
		repaired := *w
		if p.take(&repaired, step{action: actAbandon, dir: i, id: unusedID}) != nil {
			continue
		}
		accepted++
		problem := p.settle(&repaired, roundOrders[0])
		if problem == "" && !repaired.dirs[i].writes() {
			problem = "another directory writes"
		}
		// A directory that has never seen a lost record may draw too low a number.
		if problem != "" && (!w.lost || w.dirs[i].newest == w.highestRemembered()) {
			return broken(repairable, "after promote --abandon on %c, %s", 'A'+i, problem)
		}
	}
	if accepted == 0 {
		return broken(repairable, "every directory refuses it")
	}
	return nil
}

// highestRemembered returns the highest record that any directory has seen.
func (w *world) highestRemembered() (highest record) {
	for _, d := range w.dirs {
		if compareRanks(d.newest, highest) > 0 {
			highest = d.newest
		}
	}
	return highest
}
