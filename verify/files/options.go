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
	// Pinned is the ledger that the files must be of; zero stands for any, and the verdict says so.
	Pinned juno.ClusterID
	// Known is a position that the caller knows to be of the ledger, such as the head that an
	// earlier verdict named; zero for none. The history has to go through it: then nobody can have
	// cut it off before, or written it anew, whichever keys he has.
	Known juno.Pos
	// AlsoKnown are further positions that the history has to go through.
	AlsoKnown []juno.Pos
	// Witnesses are whose cosignatures the caller wants; nil for none. Then the verdict ends with
	// the newest entry that they have seen, whoever has the keys of the ledger's nodes.
	Witnesses *verify.Witnesses
	// Checkpoints are what they may have cosigned: what the ledger keeps (witness.Checkpoints), or
	// better what the witnesses themselves show.
	Checkpoints []string
	// SkipSignatures and SkipReplay leave out the client signatures, and the execution of the log
	// with the state hashes. The chain, the certificates and every change of the membership are
	// always checked; the verdict names what was not.
	SkipSignatures, SkipReplay bool
	// HashOnly is both, on all cores: the chain, the memberships, and a certificate of its head.
	HashOnly bool
	// From and To bound what is reported, [From, To); 0 stands for the ends.
	From, To juno.Index
	// StateBytesMax is the memory of the verification; 0 stands for StateBytesDefault. The state is
	// computed in the directory for temporary files, with a cache of a 32nd of this. The keys of
	// clients must fit, and the whole state if that directory cannot be written. Unless it is 0, it
	// also bounds the state in an export: a small file may unpack into a huge one.
	StateBytesMax int64
	// StateKept says that the caller keeps the state of an export, so that StateBytesMax bounds it
	// even if nothing is executed.
	StateKept bool
	// CompareState has Directory compare state/, from which queries are answered, with a replay in
	// the directory for temporary files. Without it the verdict says that state/ was not checked.
	// HashOnly excludes it.
	CompareState bool
	// Progress is told how many bytes were read, of how many; 0 where that is not known. With
	// CompareState the log is read twice. May be nil.
	Progress func(done, total int64)
}

// StateBytesDefault is the memory that a verification may take where the caller does not say.
const StateBytesDefault = 4 << 30

// executes reports whether a state is needed: to execute entries, or to know whose keys were valid.
func (o *Options) executes() bool { return !o.HashOnly && !(o.SkipSignatures && o.SkipReplay) }

// roomFor returns how much memory is left for a state beside another one, which may be nil.
func (o *Options) roomFor(beside *audit.Memory) int64 {
	room := o.StateBytesMax
	if room <= 0 {
		room = StateBytesDefault
	}
	if beside != nil {
		room -= beside.Bytes()
	}
	return max(room, 1)
}

// ErrRange: none of the entries that a report was asked for are held, or the last ones are not.
var ErrRange = errors.New("no such entries")

// checkRange wants some of the entries [From, To) to be held, and To not to lie beyond the log.
func (o *Options) checkRange(start, held juno.Index) error {
	from, to := max(o.From, start+1), o.To
	if to == 0 {
		to = held + 1
	}
	if o.From == 0 && o.To == 0 || from < to && to <= held+1 {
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

// unprovenMax is the longest stretch without a certificate that a crash can leave: what may be in
// flight, an atomic batch, and the certificates that a node holds back meanwhile.
const unprovenMax = 65_536 + 1 + juno.AtomicCommandsMax + 64

// damage puts a damaged log into a finding, and reports whether err is that.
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

// bad returns a finding that says what is wrong.
func bad(check string, at juno.Index, expected, actual string, err error) juno.Finding {
	return juno.Finding{
		Check: check, From: at, To: at + 1, FirstBad: at, Expected: expected, Actual: actual,
		Detail: err.Error(),
	}
}

// judgeTail looks at the entries after the proven head. Anybody who can write the files can write
// entries there; that the clients' signatures are good says nothing about what is missing between
// them.
func judgeTail(v *verify.Verdict) {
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

// records shows the records of a log to an auditor, and remembers the first that does not hold what
// it says: a file may have millions.
type records struct{ lie *juno.Finding }

func (s *records) show(a *audit.Auditor, r juno.Record) {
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
	if err != nil && s.lie == nil {
		f := bad(checkRecords, r.Index, fmt.Sprintf("a %s record of entry %d", r.Kind, r.Index),
			"another", err)
		s.lie = &f
	}
}
