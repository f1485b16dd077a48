package archive

import (
	"cmp"
	"slices"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
)

// A listing is the list of the archive's files. It is complete if it was not limited to the newest
// ones. A tracker (package coverage) compares each complete listing with the dropped entries, which
// is called a survey, and reports the entries that are neither in the log nor in the archive.
//
// A placeholder is a Part without a name or a file. It stands for parts that were not listed, or
// for a gap, so that the parts after it still form a chain from entry 1.

// listedFor is how often a round lists everything. Other rounds usually list only the end of the
// archive: S3 returns 1,000 names per request, and an archive can gain a part every minute.
const listedFor = 24 * time.Hour

// listedParts is how many of the newest parts every round lists again, so that the loss of one is
// noticed at once. They fit one request.
const listedParts = 500

// listing is the result of the last listing of an archive, and says where the next one begins. The
// zero value lists everything.
type listing struct {
	// all has the parts of the last listing, which may include placeholders without a name.
	all []Part
	// markers has the names of the other objects in the last listing.
	markers []string
	// timeline is the timeline that the last listing showed. New parts go to its folder. It is nil
	// before the first listing.
	timeline *archivefile.Timeline
	// listed is the time of the last listing that found from at 0, or listed not today. Before such
	// a listing, it is the time given to listingNear, if any.
	listed time.Time
	// The next listing begins with the part that has entry number from. It lists everything if from
	// is 0, or if listed is not today. It is expected to reach entry number end, as the last one
	// did.
	from, end juno.Index
	// held is the entry up to which Held has read the archive back. It returns to 0 with every
	// listing that finds from at 0, or listed not today.
	held juno.Index
	// gap is the first missing entry that the last listing has bridged, or 0; see bridge.
	gap juno.Index
	// newest replaces listedParts in tests, unless it is 0.
	newest int
	// needsSnapshot says that a restore can reach the end of the archive only from a new part with
	// a snapshot. It is used only if gap is set.
	needsSnapshot bool
}

// listingNear returns a listing that continues near entry number end, for an archive that was
// complete up to that entry at the given time. It goes back listedParts entries, and so at most
// about that many parts.
func listingNear(end juno.Index, at time.Time) listing {
	return listing{from: end - min(end, listedParts), end: end, listed: at}
}

// Resume takes the archive as complete up to entry number last at the given time. On that
// day, the next listing then begins near that entry. If last is 0, it lists everything.
func (o *Options) Resume(last juno.Index, at time.Time) {
	o.listing = listingNear(last, at)
}

// isCurrent reports whether a time is in the present period, such as today in UTC.
func isCurrent(t time.Time, period time.Duration) bool {
	return t.Truncate(period).Equal(time.Now().Truncate(period))
}

// sound lists the archive, and returns the results of choose for its parts: the best chain, and all
// parts that were not found damaged. check finds the damage. If short is set, the chain ends before
// a damaged part that has no substitute; otherwise such a part is an error. sound also updates
// r.listing, which decides where the next listing begins.
//
// Usually only the end of the archive is listed. The chain then begins with a placeholder for the
// unlisted parts. If such a chain does not reach the end of the archive, the whole archive is
// listed after all.
func (r *reader) sound(short bool, check partCheck) (parts, all []Part, _ error) {
	l := r.listing
	if l.from == 0 || !isCurrent(l.listed, listedFor) {
		l.from, l.held, l.listed = 0, 0, time.Now()
	}
	found, err := archivefile.ListAround(r.ctx, r.from, r.ledger, l.from)
	if err != nil {
		return nil, nil, err
	}
	branched := l.timeline != nil && l.timeline.Writer() != found.Timeline.Writer()
	l.timeline = found.Timeline
	if branched {
		// Another timeline may end earlier, and has other parts.
		l.from, l.end = 0, 0
		return r.sound(short, check)
	}
	// abridged says that the listing goes back as far as was asked, but not to entry 1.
	abridged := found.Has(l.from) && !found.Has(1)
	l.all, l.from, l.markers = nil, 0, found.Markers
	if abridged {
		l.all = []Part{{From: 1, To: found.Parts[0].From}}
	}
	for _, p := range found.Parts {
		l.all = append(l.all, Part(p))
	}
	l.all = r.skipReceivedGap(l.all)
	if r.skipsAcceptedGap {
		l.all = r.skipAcceptedGap(l.all, found)
	}
	if parts, all, err = choose(slices.Clone(l.all), short, check); err != nil {
		return nil, nil, err
	}
	// An archive that has lost its first part can be restored only from a new snapshot.
	l.gap, l.needsSnapshot = 0, !found.Has(1)
	// Only a complete listing can show a gap among the entries that the ledger has dropped.
	if !abridged && r.survey != nil {
		var reached bool
		reached, err = r.survey(r.ctx, found, r.dropped)
		// The chain ends among the dropped entries, so the ledger cannot fill the gap, and the
		// survey allows continuing after it. Choose again, with placeholders across the gap.
		if err == nil && reached && endOf(parts) < r.dropped {
			rest, _, accepted := afterAcceptedGap(all, found)
			l.gap, l.all = endOf(parts)+1, bridge(all, r.dropped)
			parts, all, err = choose(slices.Clone(l.all), short, check)
			// After an accepted gap, a restore must begin with a snapshot. A new one is needed if
			// the chain of the parts after the gap does not reach the end of the archive.
			if accepted && endOf(chain(rest)) < endOf(parts) {
				l.needsSnapshot = true
			}
		}
	}
	if err != nil || len(parts) == 0 {
		return nil, all, err
	}
	end := endOf(parts)
	// An unlisted part may lead further. l.from is 0 here, so this lists everything.
	if abridged && end < max(found.Last(), l.end) {
		return r.sound(short, check)
	}
	// The next listing begins no earlier than the first part that was really listed, nor before the
	// end of the placeholder across a gap.
	l.end, l.from = end, l.nextStart(parts, all)
	l.from = max(l.from, found.Parts[0].From)
	if l.gap > 0 {
		l.from = max(l.from, parts[0].To)
	} else if end < r.dropped { // another node may soon archive the entries in between
		l.from = 0
	}
	return parts, all, nil
}

// nextStart returns the entry with which the next listing begins: the first entry of the earliest
// of the newest listedParts parts that leads to the end of a chain. It need not be a part of that
// chain, which may have one long part in place of thousands of short ones.
func (l *listing) nextStart(chain, all []Part) juno.Index {
	newest := all[max(0, len(all)-cmp.Or(l.newest, listedParts)):]
	best, last := ways(newest), chain[len(chain)-1]
	for _, p := range newest {
		if best[p.From].end == last.To {
			return p.From
		}
	}
	return last.From
}

// endOf returns the last entry of a chain; 0 if it is empty.
func endOf(chain []Part) juno.Index {
	if len(chain) == 0 {
		return 0
	}
	return chain[len(chain)-1].To - 1
}
