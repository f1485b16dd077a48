// Package walport presents a log of package wal, which may be damaged, as the consensus core reads
// and repairs it. The node and the simulator share it.
//
// Reads return what is intact. The core sees damage as gaps. It fetches patches, which are a peer's
// copies of the lost data, and offers them to the log. The package decides nothing: the core
// chooses what to fetch, and the log verifies it. Read walport.go first.
//
// Beside its entries, a log stores records about them. A proof is a record with the commit
// certificate of an entry, which holds the votes of a quorum. A checkpoint record has the voters'
// signatures on the hash of the state. An epoch is a period with one membership, and an epoch
// record proves its end.
//
// The rules version of a ledger says how its commands are executed, and an upgrade raises it. A
// fenced log is one that early releases refuse to open, because its entries may need rules that
// they do not know.
package walport

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"strconv"
	"strings"

	"juno"
	"juno/cluster/loss"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// Options returns the options for a ledger's log in the folder dir. held, unless it is zero, is a
// position at which the caller has the ledger's state; see wal.Options.Held. A new log is fenced if
// the genesis has rules that the first releases do not know. The field Genesis.Contracts holds the
// rules version.
func Options(fsys vfs.FS, dir string, g *juno.Genesis, held juno.Pos) wal.Options {
	return wal.Options{
		FS: fsys, Dir: dir, Cluster: g.ID(), Origin: g.Origin(), Held: held,
		Fenced: g.Contracts >= juno.RulesJournal,
	}
}

// CreateEmpty makes the log of a node that has no entry yet.
func CreateEmpty(fsys vfs.FS, dir string, g *juno.Genesis) error {
	log, err := wal.Create(Options(fsys, dir, g, juno.Pos{}), juno.Pos{Hash: g.Origin()})
	if err != nil {
		return err
	}
	return log.Close()
}

// Entries returns the entries [lo, hi). It stops before their payloads exceed bytesMax, but returns
// at least one entry. With an error, it returns the entries before the one that failed.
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

// Records is log.Records without the damaged records: it skips every wal.ErrCorrupt, and yields any
// other error.
func Records(log *wal.Log, k juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error] {
	return func(yield func(juno.Record, error) bool) {
		for r, err := range log.Records(k, lo, hi) {
			if !errors.Is(err, wal.ErrCorrupt) && !yield(r, err) {
				return
			}
		}
	}
}

// Collect returns the Records of some kinds, one kind after the other.
func Collect(
	log *wal.Log, lo, hi juno.Index, kinds ...juno.RecordKind,
) (all []juno.Record, _ error) {
	for _, k := range kinds {
		for r, err := range Records(log, k, lo, hi) {
			if err != nil {
				return nil, err
			}
			all = append(all, r)
		}
	}
	return all, nil
}

// Gaps implements cluster.Log. Each damaged part of the log gives one Gap for its
// entries, which is zero if no entry is lost, and one Gap for each range of lost records.
func Gaps(log *wal.Log) (all []loss.Gap) {
	for _, d := range log.Damage() {
		all = append(all, loss.Gap{})
		if d.First != 0 {
			d.Proof.Index = max(d.Proof.Index, d.Last)
			all[len(all)-1] = loss.Gap{First: d.First, Last: d.Last, Proof: d.Proof}
		}
		for _, h := range d.History {
			all = append(all, loss.Gap{Kind: h.Kind, First: h.First, Last: h.Last})
		}
	}
	return all
}

// Offer implements cluster.Log. A patch that is not marked Committed is offered under a
// separate source name, so that its sender is not reported as wrong: a correct node may have
// different entries at indexes that are not committed.
func Offer(log *wal.Log, p loss.Patch) (wrong []juno.NodeID, _ error) {
	source := fmt.Sprintf("%s%d", sourcePrefix, p.From)
	if !p.Committed {
		source += ", uncommitted"
	}
	sources, err := log.Offer(wal.Patch{
		Source: source, Entries: p.Entries, Records: p.Records, Known: p.Known,
	})
	// The source of an uncommitted patch does not parse as a number, and so is skipped.
	for _, s := range sources {
		number, ours := strings.CutPrefix(s, sourcePrefix)
		if id, err := strconv.ParseUint(number, 10, 32); ours && err == nil {
			wrong = append(wrong, juno.NodeID(id))
		}
	}
	return wrong, err
}

const sourcePrefix = "node "

// FenceBefore fences a log if one of the entries that are about to be appended may raise the rules
// version.
func FenceBefore(log *wal.Log, g *juno.Genesis, entries []juno.Entry) error {
	if log.Fenced() {
		return nil
	}
	for i := range entries {
		if raisesRules(g, &entries[i]) {
			return log.Fence()
		}
	}
	return nil
}

// raisesRules reports whether an entry asks for an upgrade, or enables contracts where the genesis
// has none. It does not check that the signer is allowed to. That is known only when the entry is
// executed, and the log must be fenced before the entry is written.
func raisesRules(g *juno.Genesis, e *juno.Entry) bool {
	switch {
	case e.Type == juno.EntryMode:
		m, err := juno.ParseModeChange(e.Payload)
		return err == nil && m.Rules != 0
	case e.Type == juno.EntryCommand && g.Contracts == 0 &&
		bytes.Contains(e.Payload, []byte(juno.VerbContracts)):
		c, err := juno.ParseCommand(e.Payload)
		return err == nil && strings.Trim(c.Text, juno.Blanks) == juno.VerbContracts
	}
	return false
}
