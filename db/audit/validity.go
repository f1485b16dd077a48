package audit

import (
	"errors"
	"fmt"

	"juno"
	"juno/db/state"
)

// CheckSignatures is the name of the check of validity and signatures.
const CheckSignatures = "signatures"

// validity is the check of signatures. It checks that every entry is valid after the log before it,
// and queues the entry's signature for verification.
type validity struct {
	finding juno.Finding
	prefix  *state.Prefix
	pool    *pool
	broken  bool // an entry was refused or is missing, so the later ones cannot be validated
	// newer is why the entry at newerAt was refused, if a later release may accept it.
	newer   error
	newerAt juno.Index
	// before reports whether an entry lies before the end of the range.
	before func(juno.Index) bool
	// batchHead and batchEnd are the first and the last entry of the newest batch.
	batchHead, batchEnd juno.Index
}

func newValidity(prefix *state.Prefix, pool *pool, o *Options) *validity {
	return &validity{
		finding: juno.Finding{
			Check: CheckSignatures, From: max(o.From, o.StateAt.Index+1),
			OK: true,
		},
		prefix: prefix, pool: pool, before: o.before,
	}
}

// entry validates the next entry.
func (v *validity) entry(e *juno.Entry) {
	if v.broken {
		return
	}
	if e.Index != v.prefix.Last()+1 {
		v.broken = true
		v.pool.keep(&v.finding, fault{v.prefix.Last() + 1, "all entries", "a gap", detailMissing})
		return
	}
	if e.Index >= v.finding.From && v.before(e.Index) && v.signature(e) {
		v.finding.Items++
	}
	if err := v.prefix.Append(e); err != nil {
		v.refuse(e, err)
	} else if e.Type == juno.EntryBatchHead {
		v.batchHead, v.batchEnd = e.Index, e.Index+juno.Index(v.prefix.BatchLeft())
		// The head of a batch that reaches into the range has the signature for commands in it.
		if e.Index < v.finding.From && v.batchEnd >= v.finding.From {
			v.signature(e)
		}
	}
}

// wants reports whether an entry must be validated. That includes the rest of a batch that reaches
// beyond the range, because only all its commands together give the hash that its head signs.
func (v *validity) wants(index juno.Index) bool { return v.before(index) || index <= v.batchEnd }

// conclude notes in the finding if the entries have ended inside a batch. It is called when all
// signatures are verified.
func (v *validity) conclude() {
	if v.finding.OK && v.prefix.BatchLeft() > 0 {
		v.finding.Detail = fmt.Sprintf("the commands of the batch in entries %d to %d are not "+
			"proven to be signed: its end was not read", v.batchHead, v.batchEnd)
	}
}

// signature queues the signature of an entry, and reports whether the entry counts as checked. The
// commands of a batch have none of their own: the head of the batch signs their hash.
func (v *validity) signature(e *juno.Entry) bool {
	envelope, signed, err := juno.ClientEnvelope(e)
	if err != nil || !signed {
		// Two kinds of entries count as checked although nothing is queued for them: a command of a
		// batch, which its head signs, and a key operation, whose signatures Prefix.Append checks.
		// Prefix.Append also reports any fault.
		return err == nil && (e.Type == juno.EntryCommand || e.Type == juno.EntryKeyOp)
	}
	signer, known := v.prefix.Keyring().Lookup(envelope.Key)
	if !known {
		// Prefix.Append refuses an entry with an unknown key.
		return false
	}
	s := item{public: signer.Public, index: e.Index, finding: &v.finding, what: signer.Subject}
	v.pool.add(s, v.prefix.Keyring().Cluster(), &envelope)
	return true
}

// refuse records an entry that is not valid at its position.
func (v *validity) refuse(e *juno.Entry, err error) {
	v.broken = true
	if errors.Is(err, juno.ErrNewer) {
		v.newer, v.newerAt = err, e.Index
	}
	expected, actual := "an entry that is valid there", e.Type.String()
	if errors.Is(err, juno.ErrBadSignature) {
		expected, actual = "a valid signature", "one that is not"
	}
	v.pool.keep(&v.finding, fault{e.Index, expected, actual, err.Error()})
}

// forget marks all entries as committed, so that the prefix frees the data for undoing them.
func (v *validity) forget() { v.prefix.Committed(v.prefix.Last()) }

// tooNew returns an error that wraps juno.ErrNewer if the audit stopped at an entry that needs a
// later release of Juno, a certificate proves that entry, nothing is wrong before it, and the chain
// has no fault. The log may then be correct, and this release cannot check it. Without a
// certificate the entry may be forged, so it stays an ordinary fault.
func (a *Auditor) tooNew(findings []juno.Finding) error {
	v, proven := a.valid, a.Proven()
	if v == nil || v.newer == nil || !a.chain.OK || proven == nil ||
		proven.Pos().Index < v.newerAt {
		return nil
	}
	for _, f := range findings {
		if !f.OK && f.FirstBad < v.newerAt {
			return nil
		}
	}
	return fmt.Errorf("committed entry %d: %w", v.newerAt, v.newer)
}
