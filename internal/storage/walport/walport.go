// Package walport presents a log of package wal, which may be damaged, as the consensus core reads
// and repairs it. The node and the simulator share it.
//
// Reads return what is intact. Damage becomes gaps, and the patches of peers become offers. The
// package decides nothing: the core chooses what to fetch, and the log proves it.
package walport

import (
	"errors"
	"fmt"
	"iter"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sys/optional"
	"juno/wal"
)

// Entries returns the entries [lo, hi), cut short once they take more than bytesMax of payload, but
// never to none; or those before an error.
func Entries(log *wal.Log, lo, hi juno.Index, bytesMax int) (all []juno.Entry, _ error) {
	size := 0
	for e, err := range log.Entries(lo, hi) {
		if err != nil {
			return all, err
		}
		if size += len(e.Payload); size > bytesMax && len(all) > 0 {
			break
		}
		all = append(all, e)
	}
	return all, nil
}

// Records yields the intact records of a kind of history about [lo, hi), as log.Records. Its
// errors are not those of damage.
func Records(log *wal.Log, k juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error] {
	return func(yield func(juno.Record, error) bool) {
		for r, err := range log.Records(k, lo, hi) {
			if !errors.Is(err, wal.ErrCorrupt) && !yield(r, err) {
				return
			}
		}
	}
}

// Gaps implements optional.RepairableLog.
func Gaps(log *wal.Log) (all []optional.Gap) {
	for _, d := range log.Damage() {
		all = append(all, optional.Gap{})
		if d.First != 0 {
			d.Proof.Index = max(d.Proof.Index, d.Last)
			all[len(all)-1] = optional.Gap{First: d.First, Last: d.Last, Proof: d.Proof}
		}
		for _, h := range d.History {
			all = append(all, optional.Gap{Kind: h.Kind, First: h.First, Last: h.Last})
		}
	}
	return all
}

// Offer implements optional.RepairableLog. What a node has not committed counts as another source:
// a correct node may have other entries there.
func Offer(log *wal.Log, p optional.Patch) (wrong []juno.NodeID, _ error) {
	source := fmt.Sprintf("%s%d", sourcePrefix, p.From)
	if !p.Committed {
		source += ", uncommitted"
	}
	sources, err := log.Offer(wal.Patch{
		Source: source, Entries: p.Entries, Records: p.Records, Known: p.Known,
	})
	for _, s := range sources {
		number, ours := strings.CutPrefix(s, sourcePrefix)
		if id, err := strconv.ParseUint(number, 10, 32); ours && err == nil {
			wrong = append(wrong, juno.NodeID(id))
		}
	}
	return wrong, err
}

const sourcePrefix = "node "
