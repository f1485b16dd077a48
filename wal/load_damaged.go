package wal

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"path/filepath"
	"slices"

	"juno"
)

// segmentsMissingMax is about how many files of a log may be missing. If more seem to be, a stray
// file with a high number is the likelier explanation.
const segmentsMissingMax = 1 << 16

// loadTolerant loads a Tolerant log. It tries the ordinary load first. If that fails or TIP
// contradicts it, loadDamaged turns the damaged segments into regions.
func loadTolerant(o *Options) (*contents, error) {
	// Read TIP first. If a writer is running, the copy must not be newer than the segments.
	tip, err := readTipCopy(o)
	if err != nil {
		return nil, err
	}
	c, err := loadWithRetry(o.FS, o.Dir, o.Cluster)
	_, damaged := damageIn(err)
	switch {
	case err == nil && !c.contradicts(tip):
		// The log loaded as an undamaged one.
	case err == nil, damaged, errors.Is(err, ErrVersion), errors.Is(err, ErrCluster),
		errors.Is(err, ErrNoLog) && tip != nil:
		// A damaged header can also look like a newer version or another cluster, and lost files
		// like no log at all. loadDamaged decides.
		if c, err = loadDamaged(o, tip, err); err != nil {
			return nil, err
		}
	default:
		return nil, err
	}
	if _, err = o.FS.Stat(filepath.Join(o.Dir, tailLostName)); errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	c.tailLost = true
	return c, err
}

// contradicts reports whether TIP describes more than was loaded, or another last segment. A TIP of
// another cluster or of an earlier segment contradicts nothing.
func (c *contents) contradicts(t *tipCopy) bool {
	h := &c.parser.header
	if t == nil || t.header.cluster != h.cluster || t.header.number < h.number {
		return false
	}
	return t.header != *h || t.summary.indexOffset > c.parser.end
}

// damagedLoad holds the state of loading a log that the ordinary load has refused, or that TIP
// contradicts.
type damagedLoad struct {
	*contents
	options *Options
	tip     *tipCopy // nil if there is none
	refusal error    // the error of load; nil if only TIP contradicted it
}

// loadDamaged loads a log with damage, and turns its damaged segments into regions. tip and refusal
// are as in damagedLoad.
func loadDamaged(o *Options, tip *tipCopy, refusal error) (*contents, error) {
	numbers, temporary, err := listSegments(o.FS, o.Dir)
	if err != nil {
		return nil, err
	}
	d := damagedLoad{&contents{temporary: temporary}, o, tip, refusal}
	path := filepath.Join(o.Dir, markerName)
	d.marker, err = readMarker(o.FS, path)
	if errors.Is(err, fs.ErrNotExist) {
		err = corruptAt(path, 0, errMarkerMissing)
	}
	if damage, ok := damageIn(err); ok {
		d.marker, d.sideDamage = &marker{}, []Damage{damage}
	} else if err != nil {
		return nil, err
	}
	for _, step := range []func([]uint64) error{d.readHeaders, d.readSummaries, d.findStart} {
		if err := step(numbers); err != nil {
			return nil, err
		}
	}
	// Isolate each segment that has lost its header or summary, or does not lead to the next one.
	for n := 0; n < len(d.segments)-1; n++ {
		s, next := d.segments[n], d.segments[n+1]
		leadsToNext := !s.headerLost && s.summary != nil && s.summary.tip == next.header.base
		if s.region != nil || leadsToNext {
			continue
		}
		// If no later segment has a known base, readEnd surveys this one together with the last.
		if !slices.ContainsFunc(d.segments[n+1:], (*segment).hasBase) {
			break
		}
		cause := Damage{File: s.path, Reason: "the segment does not end where the next one begins"}
		if d.segments, _, err = isolate(o, d.segments, n, cause); err != nil {
			return nil, err
		}
	}
	return d.contents, d.readEnd()
}

func (s *segment) hasBase() bool { return s.header.base.Hash != noHash }

// readHeaders works out which segments the log has, and lists them in d.segments. A segment whose
// header is damaged or whose file is missing gets a made-up header, and is marked headerLost,
// unless TIP supplies its header.
func (d *damagedLoad) readHeaders(numbers []uint64) error {
	// last becomes the highest segment number that DURABLE, a file name or TIP mentions. newest is
	// the newest intact header, and headers has all the intact ones.
	o, last := d.options, d.marker.segment
	headers := map[uint64]segmentHeader{}
	var newest segmentHeader
	for _, number := range numbers {
		h, ok, err := d.readHeader(number, number == numbers[len(numbers)-1])
		if err != nil {
			return err
		}
		if ok && (o.Cluster == noHash || h.cluster == o.Cluster) {
			headers[number], newest = h, h
		}
		last = max(last, number)
	}
	cluster, fences := cmp.Or(o.Cluster, newest.cluster), byte(0)
	// Ignore a TIP of another cluster. Otherwise TIP can supply the last segment's header.
	if t := d.tip; t != nil && cluster != noHash && cluster != t.header.cluster {
		d.tip = nil
	} else if t != nil && t.header.number >= last {
		last, newest, headers[t.header.number] = t.header.number, t.header, t.header
	}
	// The newest header says which segment is the oldest. If the last header is lost, a Drop may
	// have raised that number since, so do not count earlier files as missing.
	oldest := newest.oldest
	if newest.number != last && len(numbers) > 0 {
		oldest = max(oldest, numbers[0])
	}
	// Give up if no header is intact, unless the caller has named the cluster and the ordinary load
	// has reported damage. Nothing else would show that these files are the caller's log. Also give
	// up if it is unknown which segments the log has.
	unidentified := newest.number == 0 && (o.Cluster == noHash || !errors.Is(d.refusal, ErrCorrupt))
	tooManyMissing := last-oldest > uint64(len(numbers))+segmentsMissingMax
	if unidentified || oldest == 0 || tooManyMissing {
		return cmp.Or(d.refusal, missingSegment(o.Dir, last))
	}
	cluster = cmp.Or(cluster, newest.cluster)
	// A made-up header takes its format version from the previous segment, because a log never
	// returns to an older format.
	for number := oldest; number <= last; number++ {
		h, ok := headers[number]
		if !ok || h.cluster != cluster {
			h = segmentHeader{number: number, oldest: oldest, cluster: cluster, fences: fences}
			ok = false
		}
		fences = h.fences
		d.segments = append(d.segments, &segment{
			path: segmentPath(o.Dir, number), header: h, seed: seedOf(h.salt), headerLost: !ok,
		})
	}
	d.dropped = slices.DeleteFunc(slices.Clone(numbers), func(n uint64) bool { return n >= oldest })
	return nil
}

// readHeader reads the header of a segment, and reports whether it is intact and has the right
// number. last says that this is the last file. A header that counts as a newer format, by the
// rules below, gives ErrVersion.
func (d *damagedLoad) readHeader(number uint64, last bool) (h segmentHeader, ok bool, err error) {
	path := segmentPath(d.options.Dir, number)
	f, err := d.options.FS.Open(path)
	if err != nil {
		return h, false, err
	}
	defer func() { _ = f.Close() }() // only read from
	b, err := readRange(f, 0, segmentHeaderBytes)
	if _, damaged := damageIn(err); damaged {
		return h, false, nil
	} else if err != nil {
		return h, false, err
	}
	h, err = parseSegmentHeader(b)
	if !errors.Is(err, ErrVersion) {
		return h, err == nil && h.number == number, nil
	}
	// The version byte names a newer format, but the byte may itself be damaged. The first of
	// these cases that applies decides:
	//   - If a known version in its place makes the checksum right, the byte is damaged.
	//   - If the checksum is right as it is, the format is newer.
	//   - A newer format may keep its checksum elsewhere. So the last file counts as newer too,
	//     unless TIP knows that segment or a later one.
	sumAt := segmentHeaderBytes - checksumBytes
	newer := crc32.Checksum(b[:sumAt], castagnoli) == binary.BigEndian.Uint32(b[sumAt:])
	for b[7] = formatVersion; b[7] <= tailVersion; b[7]++ {
		if _, err := parseSegmentHeader(b); err == nil {
			return segmentHeader{}, false, nil
		}
	}
	knownToTip := d.tip != nil && d.tip.header.number >= number
	if newer || (last && !knownToTip) {
		return h, false, corruptAt(path, 0, err)
	}
	return h, false, nil
}

// readSummaries reads the summaries that are intact. A segment whose header is lost takes its base
// from the summary of the previous segment.
func (d *damagedLoad) readSummaries([]uint64) error {
	for _, s := range d.segments {
		if s.headerLost {
			if err := d.findSeed(s); err != nil {
				return err
			}
		}
		if s == d.last() || s.seedLost {
			continue
		}
		if err := d.readSummary(s); err != nil {
			return err
		}
	}
	for n := 1; n < len(d.segments); n++ {
		before, s := d.segments[n-1], d.segments[n]
		// The last segment has no summary here, so segment n+1 exists whenever it is looked at.
		bothEndsKnown := before.summary != nil && s.summary != nil && !s.headerLost &&
			d.segments[n+1].hasBase()
		if bothEndsKnown &&
			before.summary.tip != s.header.base && s.summary.tip != d.segments[n+1].header.base {
			// The segment fits neither of its neighbours, so it is from another copy of the log.
			s.headerLost, s.seedLost, s.summary = true, true, nil
		}
		if s.headerLost {
			s.header.base = juno.Pos{}
		}
		if s.headerLost && before.summary != nil {
			s.header.base = before.summary.tip
		}
	}
	return nil
}

// readSummary gives a segment its summary, if that is intact.
func (d *damagedLoad) readSummary(s *segment) error {
	f, err := d.options.FS.Open(s.path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read from
	if s.bytes, err = f.Size(); err != nil || s.bytes <= segmentHeaderBytes {
		return err
	}
	err = s.readSummary(f)
	if _, damaged := damageIn(err); damaged {
		s.summary, s.summaryOffset = nil, 0
		return nil
	}
	return err
}

// findSeed looks for the checksum seed of a segment whose header is lost. It tries what is left of
// the salt, and the seeds that the checksums of the first batch header and of the summary imply. A
// seed is accepted only if two checksums agree with it.
func (d *damagedLoad) findSeed(s *segment) error {
	b, err := readRemains(d.options.FS, s.path)
	const first = segmentHeaderBytes
	if s.seedLost = true; err != nil || len(b) < first+batchHeaderBytes+trailerBytes {
		return err
	}
	// from returns the seed under which the bytes [offset, end) have the checksum stored at end.
	from := func(offset, end int) seed {
		return seedFrom(b[offset:end], int64(offset), binary.BigEndian.Uint32(b[end:]))
	}
	// The salt is the eight bytes before the header's checksum.
	seeds := []seed{
		seedOf(binary.BigEndian.Uint64(b[first-checksumBytes-8:])),
		from(first, first+batchHeaderBytes-checksumBytes),
	}
	body, err := parseSummaryFrame(b[len(b)-summaryFrameBytes:])
	summaryAt := len(b) - summaryFrameBytes - body
	if err == nil && summaryAt >= first {
		seeds = append(seeds, from(summaryAt, len(b)-1-checksumBytes))
	} else {
		summaryAt = len(b)
	}
	// A seed that belongs to an intact header, in this file or another, shows that these are the
	// bytes of another segment.
	foreign, errForeign := parseSegmentHeader(b)
	for _, sum := range seeds {
		taken := func(o *segment) bool { return !o.headerLost && o.seed == sum }
		if errForeign == nil && sum == seedOf(foreign.salt) ||
			slices.ContainsFunc(d.segments, taken) {
			continue
		}
		if confirms(b, sum, int64(summaryAt)) {
			s.seed, s.seedLost = sum, false
			break
		}
	}
	return nil
}

// confirms reports whether two checksums of a segment fit the seed sum. They are either the first
// two items (see scan), or the summary at summaryAt together with the index or the last trailer.
func confirms(b []byte, sum seed, summaryAt int64) bool {
	n := itemBytes(b, sum, segmentHeaderBytes)
	if n > 0 && itemBytes(b, sum, segmentHeaderBytes+n) > 0 {
		return true
	}
	s, err := parseSummary(b[summaryAt:], sum, summaryAt)
	if err != nil {
		return false
	}
	_, err = parseIndex(b[s.indexOffset:summaryAt], sum, s)
	return err == nil || itemBytes(b, sum, max(0, s.indexOffset-trailerBytes)) > 0
}

// findStart works out where the log begins, if the header of its oldest segment is lost.
func (d *damagedLoad) findStart([]uint64) error {
	s, o := d.segments[0], d.options
	if !s.headerLost {
		return nil
	}
	// TIP has the start of the log, which is the base of the segment that it names as the oldest.
	if d.tip != nil && d.tip.header.oldest == s.number() {
		s.header.base = d.tip.start
		return nil
	}
	// Otherwise the summary gives the index of the first entry, and the first checkpoint in the
	// segment's index gives the chain hash before it.
	if s.summary != nil && len(s.summary.runs) > 0 {
		b, err := readRemains(o.FS, s.path)
		if err != nil {
			return err
		}
		b = b[min(s.summary.indexOffset, int64(len(b))):min(s.summaryOffset, int64(len(b)))]
		s.header.base.Index = s.summary.runs[0].first - 1
		if x, err := parseIndex(b, s.seed, s.summary); err == nil {
			s.header.base.Hash = x.at(0).checkpoints[0].before
			return nil
		}
	}
	// Only a first segment that begins with entry 1 has a base that is known without a header.
	if s.number() > 1 || s.header.base.Index > 0 {
		return s.corrupt(0, fmt.Errorf("the header is damaged, and neither the index nor %s says "+
			"where the log begins", tipName))
	}
	s.header.base.Hash = cmp.Or(o.Origin, s.header.cluster)
	return nil
}
