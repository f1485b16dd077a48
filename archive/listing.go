package archive

import (
	"cmp"
	"slices"
	"time"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/sys/inside"
)

// listedFor is how often a round lists everything. Any other round lists only the end of the
// archive: S3 returns 1,000 names per request, and an archive can gain a part every minute.
const listedFor = 24 * time.Hour

// listedParts is how many of the newest parts every round lists again, so that the loss of one is
// noticed at once. They fit one request.
const listedParts = 500

// listing says where the next listing of an archive begins. The zero value lists everything.
type listing struct {
	all     []Part   // of the last listing
	markers []string // likewise
	// timeline is that of the last listing, and gets the new parts. It is nil before the first.
	timeline  *archivefile.Timeline
	listed    time.Time  // when everything was last listed
	from, end juno.Index // the parts with these entries are expected; from 0: all are listed
	held      juno.Index // up to which Held has read back since everything was listed
	gap       juno.Index // the first entry that the last listing has bridged, or 0
	newest    int        // tests lower listedParts
	// needsSnapshot says that a restore reaches the end of that listing only from a new snapshot.
	needsSnapshot bool
}

// listingNear returns the listing of an archive that was complete up to an entry at some time.
func listingNear(end juno.Index, at time.Time) listing {
	return listing{from: end - min(end, listedParts), end: end, listed: at}
}

// InternalResume continues after the round of an earlier process, so that only the first round of
// a day lists the whole archive. It is for Juno's own programs.
func (o *Options) InternalResume(_ inside.Key, last juno.Index, at time.Time) {
	o.listing = listingNear(last, at)
}

// isCurrent reports whether a time is in the present period, such as today in UTC.
func isCurrent(t time.Time, period time.Duration) bool {
	return t.Truncate(period).Equal(time.Now().Truncate(period))
}

// sound is choose among the listed parts. A first part without a name stands for those that were
// not listed. Unless the others lead to the end of the archive, everything is listed after all.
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
	abridged := found.Has(l.from) && !found.Has(1)
	l.all, l.from, l.markers = nil, 0, found.Markers
	if abridged {
		l.all = []Part{{From: 1, To: found.Parts[0].From}}
	}
	for _, p := range found.Parts {
		l.all = append(l.all, Part(p))
	}
	if r.skipsAcceptedGap {
		l.all = r.skipAcceptedGap(l.all, found)
	}
	if parts, all, err = choose(slices.Clone(l.all), short, check); err != nil {
		return nil, nil, err
	}
	l.gap, l.needsSnapshot = 0, !found.Has(1)
	if !abridged && r.survey != nil {
		var reached bool
		reached, err = r.survey(r.ctx, found, r.dropped)
		if err == nil && reached && endOf(parts) < r.dropped {
			rest, _, accepted := afterAcceptedGap(all, found)
			l.gap, l.all = endOf(parts)+1, bridge(all, r.dropped)
			parts, all, err = choose(slices.Clone(l.all), short, check)
			if accepted && endOf(chain(rest)) < endOf(parts) {
				l.needsSnapshot = true
			}
		}
	}
	if err != nil || len(parts) == 0 {
		return nil, all, err
	}
	end := endOf(parts)
	if abridged && end < max(found.Last(), l.end) {
		return r.sound(short, check)
	}
	l.end, l.from = end, parts[max(0, len(parts)-cmp.Or(l.newest, listedParts))].From
	l.from = max(l.from, found.Parts[0].From)
	if l.gap > 0 {
		l.from = max(l.from, parts[0].To)
	} else if end < r.dropped { // another node may soon archive the entries in between
		l.from = 0
	}
	return parts, all, nil
}

// endOf returns the last entry of a chain; 0 if it is empty.
func endOf(chain []Part) juno.Index {
	if len(chain) == 0 {
		return 0
	}
	return chain[len(chain)-1].To - 1
}
