package files

import (
	"errors"
	"fmt"

	"juno"
	"juno/db/audit"
	"juno/verify"
	"juno/wal"
)

// Options say what is verified.
type Options struct {
	// Pinned is the ledger that the files must belong to. verify.Unpinned accepts any ledger, and
	// the verdict says so. Zero gives verify.ErrNoPin, except for a directory with its own keys, a
	// snapshot in such a directory, and NewExportAudit.
	Pinned juno.ClusterID
	// Known, unless zero, is a position that the caller knows to be in the ledger, such as the head
	// of an earlier verdict. The history must pass through it. Nobody can then have truncated or
	// rewritten the history up to that position, even with all the keys.
	Known juno.Pos
	// AlsoKnown are further positions that the history has to go through.
	AlsoKnown []juno.Pos
	// Witnesses, unless nil, names the witnesses whose cosignatures the caller requires. A
	// successful verdict then ends no later than the newest entry that they have seen, and does not
	// depend on the keys of the ledger's nodes.
	Witnesses *verify.Witnesses
	// Checkpoints are signed statements of the log's size and Merkle root (see verify.Checkpoint),
	// which may carry the cosignatures of those witnesses. They can come from the ledger
	// (witness.Checkpoints), or better from the witnesses themselves.
	Checkpoints []string
	// SkipSignatures leaves out the client signatures. SkipReplay leaves out the execution of the
	// log, and the state hashes. Neither leaves out the chain, the certificates or a membership
	// change. The verdict names what was skipped.
	SkipSignatures, SkipReplay bool
	// HashOnly implies both. Directory then uses all cores, and checks the chain, the
	// memberships, and a certificate of the head.
	HashOnly bool
	// From and To limit the report to the entries [From, To); 0 means no limit.
	From, To juno.Index
	// StateBytesMax limits the memory of the verification; 0 means StateBytesDefault. The state is
	// computed in the directory for temporary files, with a cache of 1/32 of this size, within
	// fixed bounds. The clients' keys must fit in memory, and so must the whole state if that
	// directory cannot be written. Unless it is 0, it also limits the state in an export that is
	// loaded or kept, because a small file may decompress to a huge state.
	StateBytesMax int64
	// StateKept says that the caller keeps the state of an export, so that StateBytesMax bounds it
	// even if nothing is executed.
	StateKept bool
	// CompareState makes Directory compare state/, from which queries are answered, with a replay
	// in the directory for temporary files. Without it, the verdict says that state/ was not
	// checked. HashOnly turns it off.
	CompareState bool
	// Progress, unless nil, receives the number of bytes read and their total, which is 0 if
	// unknown. With CompareState the log may be read twice.
	Progress func(done, total int64)
}

// StateBytesDefault is the default of Options.StateBytesMax.
const StateBytesDefault = 4 << 30

// executes reports whether the checks need a state: either to execute entries, or to know which
// clients' keys were valid at each entry.
func (o *Options) executes() bool { return !o.HashOnly && !(o.SkipSignatures && o.SkipReplay) }

// memoryLeft returns the memory limit in bytes, less the size of beside, which may be nil. It
// returns at least 1.
func (o *Options) memoryLeft(beside *audit.Memory) int64 {
	left := o.StateBytesMax
	if left <= 0 {
		left = StateBytesDefault
	}
	if beside != nil {
		left -= beside.Bytes()
	}
	return max(left, 1)
}

// ErrRange means that the files hold none of the entries [From, To), or end before entry To-1.
var ErrRange = errors.New("no such entries")

// checkRange returns ErrRange unless the entries (start, held] include some of [From, To), and
// reach To-1. It returns nil if neither From nor To is set.
func (o *Options) checkRange(start, held juno.Index) error {
	from, to := max(o.From, start+1), o.To
	if to == 0 {
		to = held + 1
	}
	wholeLog := o.From == 0 && o.To == 0
	if wholeLog || (from < to && to <= held+1) {
		return nil
	}
	return fmt.Errorf("%w: asked for [%d,%d), held are [%d,%d)", ErrRange, from, to, start+1,
		held+1)
}

// skipped names what the options leave out.
func (o *Options) skipped() []string {
	var all []string
	if o.SkipSignatures || o.HashOnly {
		all = append(all, "client signatures")
	}
	if o.SkipReplay || o.HashOnly {
		all = append(all, "execution and state hashes")
	}
	if o.HashOnly {
		all = append(all, "order of terms and times")
	}
	if o.From > 1 {
		all = append(all, fmt.Sprintf("entries before %d but for chain and certificates", o.From))
	}
	if o.To > 0 {
		all = append(all, fmt.Sprintf("entries from %d on but for chain and certificates", o.To))
	}
	return all
}

// The names of checks that only files need.
const (
	checkSnapshot = "snapshot"
	checkFile     = "file"
	checkEpochs   = "epochs"
	checkRecords  = "records"
)

// unprovenMax is the most entries without a certificate that a crash can leave at the end of a log.
// It is the sum of the entries in flight (65,536), an atomic batch with its head, and the entries
// whose certificates a node holds back meanwhile (64).
const unprovenMax = 65_536 + 1 + juno.AtomicCommandsMax + 64

// damage reports whether err is a wal.CorruptError, and if so records it in f.
func damage(f *juno.Finding, err error) bool {
	var corrupt *wal.CorruptError
	if !errors.As(err, &corrupt) {
		return false
	}
	f.OK, f.FirstBad = false, max(f.FirstBad, corrupt.Index)
	f.Detail = fmt.Sprintf("%s at byte %d", corrupt.File, corrupt.Offset)
	f.Expected, f.Actual = intactBytes, corrupt.Reason
	return true
}

// bad returns a failed finding for one entry.
func bad(check string, at juno.Index, expected, actual string, err error) juno.Finding {
	return juno.Finding{
		Check: check, From: at, To: at + 1, FirstBad: at, Expected: expected, Actual: actual,
		Detail: err.Error(),
	}
}

// checkTail refuses more entries after the proven head than a crash can leave. Anyone who can write
// the files can append entries there. Even valid client signatures do not show that no entries are
// missing between them.
func checkTail(v *verify.Verdict) {
	if v.Unproven() > unprovenMax { // rule: tail
		from := v.Head().Index + 1
		v.Findings = append(v.Findings, juno.Finding{
			Check: audit.CheckProofs, From: from, To: v.Held.Index + 1, FirstBad: from,
			Expected: "a commit certificate that covers it",
			Actual:   fmt.Sprintf("none, nor for the %d entries after it", v.Unproven()-1),
			Detail: "nothing proves that these entries are what was committed; after a crash, " +
				"opening the ledger once writes what is missing",
		})
	}
}

// certificateOf returns the certificate in a proof record.
func certificateOf(r juno.Record) (*juno.QuorumCertificate, error) {
	c, err := juno.ParseProof(r.Bytes)
	if err != nil {
		return nil, err
	}
	if c.Pos.Index != r.Index { // rule: record-index
		return nil, fmt.Errorf("it holds the certificate of entry %d", c.Pos.Index)
	}
	return c, nil
}

// endOf returns the end of an epoch in an epoch record.
func endOf(r juno.Record) (*juno.EpochChange, error) {
	e, err := juno.ParseEpochRecord(r.Bytes)
	if err != nil {
		return nil, err
	}
	if e.Certificate.Pos.Index != r.Index { // rule: epoch-record-index
		return nil, fmt.Errorf("it holds the end of an epoch at %d", e.Certificate.Pos.Index)
	}
	change := e.Change()
	return &change, nil
}

// records passes the records of a log to an auditor. It keeps a finding only for the first
// malformed record, because a file may have millions.
type records struct{ firstBad *juno.Finding }

func (s *records) feed(a *audit.Auditor, r juno.Record) {
	var err error
	switch r.Kind {
	case juno.RecordProof:
		var c *juno.QuorumCertificate
		if c, err = certificateOf(r); err == nil {
			a.Certificate(c)
		}
	case juno.RecordEpoch:
		var e *juno.EpochChange
		if e, err = endOf(r); err == nil {
			a.Epoch(e)
		}
	}
	if err != nil && s.firstBad == nil {
		f := bad(checkRecords, r.Index, fmt.Sprintf("a %s record of entry %d", r.Kind, r.Index),
			"another", err)
		s.firstBad = &f
	}
}
