package failover

import (
	"cmp"
	"errors"
	"slices"
)

// file is an archive file with the entries from first to the end of a history. Its name consists of
// the folder and the two indexes, so files of different histories can have the same name.
type file struct {
	// folder is the writer whose timeline the file was uploaded to.
	folder writer
	first  int
	upTo   history
}

func compareNames(a, b file) int {
	return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(len(a.upTo), len(b.upTo)),
		cmp.Compare(a.folder, b.folder))
}

// record is a promotion record, which begins a timeline. For example, number 1, writer 2 and a base
// of four entries say that writer 2 archives everything from entry 5 on in its own folder. The zero
// record stands for the ledger's first timeline, which has no record.
type record struct {
	number int
	writer writer
	// first is the index of the writer's first own entry. It can be later than the end of base.
	first int
	// base is the history up to the branch point. folders has one byte for each of its entries: the
	// ancestor timeline whose folder holds that entry.
	base    history
	folders string
	// newKey says that the record is signed with the key that a key change has introduced.
	newKey bool
}

func compareRanks(a, b record) int {
	return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.writer, b.writer))
}

// archive is the objects in a bucket. Its slices are sorted, and are shared between states.
type archive struct {
	files   []file
	records []record
	// gapMarker is the file that makes a release without timelines report a gap.
	gapMarker bool
	// forged is a record without a valid signature, whose number is higher than all others.
	forged bool
}

// upload is a request to create one object: a file, a record, or else the gap marker.
type upload struct {
	file   file
	record record
}

// with returns the archive after an upload. An object that has the same name already is kept.
func (a archive) with(u upload) archive {
	switch {
	case u.file != file{}:
		a.files = insert(a.files, u.file, compareNames)
	case u.record != record{}:
		a.records = insert(a.records, u.record, compareRanks)
	default:
		a.gapMarker = true
	}
	return a
}

func insert[T any](sorted []T, item T, compare func(a, b T) int) []T {
	at, exists := slices.BinarySearchFunc(sorted, item, compare)
	if exists {
		return sorted
	}
	return slices.Concat(sorted[:at], []T{item}, sorted[at:])
}

// hasKeyChangeIn reports whether a timeline's folder has a file from after a key change.
func (a archive) hasKeyChangeIn(folder writer) bool {
	return slices.ContainsFunc(a.files, func(f file) bool {
		return f.folder == folder && f.upTo.hasKeyChange()
	})
}

// winner returns the timeline that counts, and whether the archive proves that the node's first key
// was replaced. A directory passes the newest record that it remembers.
func (p protocol) winner(a archive, remembered record) (winner record, keyReplaced bool) {
	records := a.records
	if remembered.number > 0 && p.obeys(rememberRecord) {
		records = insert(records, remembered, compareRanks)
	}
	keyReplaced = a.hasKeyChangeIn(0)
	for _, r := range records {
		if keyReplaced && !r.newKey && p.obeys(keepKeyChanges) {
			// The record is signed with a replaced key, which may have been stolen.
			continue
		}
		if r.number == winner.number && winner == remembered && !p.obeys(highestWins) {
			continue
		}
		winner, keyReplaced = r, keyReplaced || a.hasKeyChangeIn(r.writer)
	}
	return winner, keyReplaced
}

// view returns the files of a timeline and of its ancestors, without the abandoned ones.
func (p protocol) view(a archive, timeline record) []file {
	view := make([]file, 0, len(a.files))
	for _, f := range a.files {
		if p.belongsTo(f, timeline) {
			view = append(view, f)
		}
	}
	return view
}

func (p protocol) belongsTo(f file, timeline record) bool {
	if f.first > len(timeline.base) {
		return f.folder == timeline.writer
	}
	last := len(f.upTo)
	byName := last <= len(timeline.base) && writer(timeline.folders[f.first-1]) == f.folder &&
		writer(timeline.folders[last-1]) == f.folder
	// A resumed writer shares its predecessor's folder, so a late file of the predecessor can
	// arrive before the branch point. Only the hash tells it from the files that count.
	return byName && (timeline.base.extends(f.upTo) || !p.obeys(hashSelectsFiles))
}

// resumesIn returns the resumed writers that have archived entries since a timeline began, and the
// one that ranks highest: by its first index, and then by its id. If there is none, that is the
// timeline's own writer.
func resumesIn(view []file, timeline record) (all writerSet, highest writer) {
	highest, highestIndex := timeline.writer, 0
	for _, f := range view {
		for index := max(f.first, timeline.first); index <= len(f.upTo); index++ {
			e := f.upTo.at(index)
			// The timeline's own writer ranks lowest, even if it began with a resume: whoever was
			// resumed in its timeline has seen its record.
			if e.kind() != resumeEntry || e.writer() == timeline.writer {
				continue
			}
			all = all.with(e.writer())
			if index > highestIndex || (index == highestIndex && e.writer() > highest) {
				highest, highestIndex = e.writer(), index
			}
		}
	}
	return all, highest
}

// holderOf returns the writer that a timeline names as the primary.
func holderOf(view []file, timeline record) writer {
	_, holder := resumesIn(view, timeline)
	return holder
}

// archivedPart returns the longest beginning of a history that the files of a view hold without a
// gap, as the folder of each of its entries.
func archivedPart(view []file, h history) (folders string) {
	// reached[n] is a way to read the first n entries. The view is sorted by first entries.
	reached := make([]string, len(h)+1)
	for _, f := range view {
		if !h.extends(f.upTo) || len(reached[f.first-1]) != f.first-1 {
			continue
		}
		way := []byte(reached[f.first-1])
		for len(way) < len(f.upTo) {
			way = append(way, byte(f.folder))
		}
		reached[len(way)] = string(way)
		if len(way) > len(folders) {
			folders = string(way)
		}
	}
	return folders
}

var (
	errConflict = errors.New("the archive has conflicting histories")
	errGap      = errors.New("the archive has a gap")
	errForged   = errors.New("an invalid record claims to win")
)

// historyOf returns the one history that all files of a view belong to.
func historyOf(view []file) (longest history, _ error) {
	for _, f := range view {
		if f.upTo.extends(longest) {
			longest = f.upTo
		} else if !longest.extends(f.upTo) {
			return "", errConflict
		}
	}
	if len(archivedPart(view, longest)) < len(longest) {
		return "", errGap
	}
	return longest, nil
}

// restore is juno restore of the archive. partial is the flag that skips invalid objects.
func (p protocol) restore(a archive, partial bool) (history, error) {
	if a.forged && !partial {
		return "", errForged
	}
	if a.gapMarker && len(a.records) == 0 && !partial {
		// The record is lost, so the newest entries are hidden.
		return "", errGap
	}
	winner, _ := p.winner(a, record{})
	return historyOf(p.view(a, winner))
}
