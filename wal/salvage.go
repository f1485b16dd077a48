package wal

import (
	"errors"
	"fmt"

	"juno"
)

// Salvage reads a log that is too damaged for Verify to begin. It passes the entries before the
// first damage to Visit, unless Visit is nil, and returns that damage, or nil if it finds none in
// the segment files that exist. It uses only the options FS, Dir, Cluster and Visit. Entries that a
// later segment has truncated are visited too.
func Salvage(o VerifyOptions) error {
	numbers, _, err := listSegments(o.FS, o.Dir)
	if err != nil {
		return err
	}
	var tip juno.Pos
	for i, number := range numbers {
		path := segmentPath(o.Dir, number)
		p, entries, damage := salvageSegment(o, path)
		if p == nil {
			return damage
		}
		if i > 0 && p.header.base != tip {
			return corruptAt(path, 0, fmt.Errorf("the segment begins after %v, the one before "+
				"ends with %v", p.header.base, tip))
		}
		var visitErr error
		if o.Visit != nil {
			visitErr = o.Visit(entries)
		}
		if err := errors.Join(damage, visitErr); err != nil {
			return err
		}
		tip = p.tip
	}
	return nil
}

// salvageSegment returns the entries of a segment before its first damage, and that damage. The
// parser is nil if the segment cannot be read at all, or belongs to another cluster.
func salvageSegment(o VerifyOptions, path string) (*parser, []juno.Chained, error) {
	f, err := o.FS.Open(path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	b, err := readWhole(f)
	if err != nil {
		return nil, nil, err
	}
	var entries []juno.Chained
	p, err := newParser(b, visitor{
		entry: func(e *juno.Entry, h juno.Hash) error {
			entries = append(entries, juno.Chained{Entry: *e, Hash: h})
			return nil
		},
		truncate: func(to juno.Pos) error {
			entries = upTo(entries, to.Index)
			return nil
		},
	})
	if err != nil {
		return nil, nil, located(path, err)
	}
	if o.Cluster != (juno.ClusterID{}) && p.header.cluster != o.Cluster {
		return nil, nil, fmt.Errorf("%w: %s", ErrCluster, path)
	}
	damage := located(path, p.segment())
	// The parser may also have reported entries of a faulty batch. Drop those after its tip.
	return p, upTo(entries, p.tip.Index), damage
}

// upTo removes the entries with an index above last from the end of entries.
func upTo(entries []juno.Chained, last juno.Index) []juno.Chained {
	for len(entries) > 0 && entries[len(entries)-1].Index > last {
		entries = entries[:len(entries)-1]
	}
	return entries
}
