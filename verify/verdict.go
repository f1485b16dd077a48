package verify

import (
	"fmt"

	"juno"
	"juno/internal/query/known"
)

// Assumption is what every proof depends on, whether of a whole ledger or of one entry. It is not
// needed for the history up to an entry that the verifier already knows.
const Assumption = "nobody has the keys of a third or more of the voters of any epoch, however " +
	"old: whoever has can write another history from there on, and only an entry that you know " +
	"shows it"

// witnessAssumption replaces Assumption for a history that witnesses have cosigned.
const witnessAssumption = "one of these witnesses is honest, and has forgotten nothing: " +
	"whoever has the keys of all of them can show another history"

// Verdict is the result of verifying a directory, an export or a snapshot.
type Verdict struct {
	Ledger juno.ClusterID
	Pinned bool // whether it is the ledger that the caller expected
	// Start is the position before the first entry in the files, and Held is the position of the
	// last entry.
	Start, Held juno.Pos
	// Proven is the newest position that a commit certificate proves; nil if none does.
	Proven *ProvenPosition
	// Base is the proven state that the execution began with; nil if there is none.
	Base *ProvenState
	// Missing says why something on which everything else depends, such as the base state, is not
	// proven, or why a requested check could not be carried out; nil if nothing is missing. It is a
	// *ClaimError if the reason is that the base state is only one node's claim.
	Missing error
	// Findings has one record for each check.
	Findings []juno.Finding
	// Known says that the history goes through an entry that the caller knows.
	Known bool
	// Witnessed is the newest entry that enough of the caller's witnesses have seen, and Witnesses
	// lists them. It is nil if the caller named none, or if their check has failed or was not
	// reached.
	Witnessed *juno.Pos
	Witnesses []Seen
	// Skipped names what was not checked, mostly because the caller did not want it.
	Skipped []string
	// Recoveries lists the recoveries by which the ledger continues other ledgers.
	Recoveries Recoveries
}

// Head returns the newest position that is proven to be committed, by a certificate or by the base
// state. The verdict covers the entries up to it. If Witnessed is set, Head is no later than that
// entry.
func (v *Verdict) Head() juno.Pos {
	// With no proof at all, the head is the position before entry 1. After a recovery its hash
	// differs from the ledger's id, so take it from Start if the files begin there.
	head := juno.Pos{Hash: v.Ledger}
	if v.Start.Index == 0 && v.Start.Hash != (juno.Hash{}) {
		head = v.Start
	}
	if v.Base != nil {
		head = v.Base.Pos()
	}
	if v.Proven != nil && v.Proven.Pos().Index >= head.Index {
		head = v.Proven.Pos()
	}
	if v.Witnessed != nil && v.Witnessed.Index < head.Index {
		head = *v.Witnessed
	}
	return head
}

// Unproven returns the number of entries in the files after Head.
func (v *Verdict) Unproven() uint64 {
	return uint64(v.Held.Index - min(v.Head().Index, v.Held.Index))
}

// Verified reports whether no check has failed, and the entries up to Head are proven.
func (v *Verdict) Verified() bool { return v.Problem() == "" }

// Problem says in one line why the verdict is not "verified"; empty if it is.
func (v *Verdict) Problem() string {
	if v.Missing != nil {
		return v.Missing.Error()
	}
	// A check of a known position is undecided if the files have no hash at that index. It is the
	// problem only if no other check has failed.
	if err := known.Undecided(v.Findings); err != nil {
		return err.Error()
	}
	for i := range v.Findings {
		if f := &v.Findings[i]; !f.OK && !known.IsUndecided(f) {
			return f.String()
		}
	}
	// A base state that the successor may not have inherited counts only if a proven position lies
	// at or after it. The check of the chain then links the two.
	if b := v.Base; b != nil && b.unlinked &&
		(v.Proven == nil || v.Proven.pos.Index < b.pos.Index) { // rule: recovery-state
		return fmt.Sprintf("the state at %s is a predecessor's, and only the entries from there "+
			"to the recovery can show that this ledger has inherited it", b.pos)
	}
	// The files have entries, but the proven head lies before the first of them.
	if v.Head().Index < v.Held.Index && v.Head().Index <= v.Start.Index { // rule: nothing-proven
		return fmt.Sprintf("%d entries are held, and no certificate proves any of them",
			v.Unproven())
	}
	return ""
}

// Summary says in one line what the verdict is, for people.
func (v *Verdict) Summary() string {
	if problem := v.Problem(); problem != "" {
		return "NOT verified: " + juno.Clean(problem)
	}
	s := fmt.Sprintf("verified, ledger %s", v.Ledger)
	if !v.Pinned {
		s += " (not pinned)"
	}
	head := v.Head()
	switch n := head.Index - min(v.Start.Index, head.Index); n {
	case 0:
		s += fmt.Sprintf(", no entries, at %d/%s", head.Index, head.Hash)
	case 1:
		s += fmt.Sprintf(", 1 entry to %d/%s", head.Index, head.Hash)
	default:
		s += fmt.Sprintf(", %d entries to %d/%s", n, head.Index, head.Hash)
	}
	if v.byRecovery() {
		s += ", proven by the recovery and not by voters"
	}
	behind := "not proven to be committed"
	if v.Witnessed != nil {
		s += fmt.Sprintf(", cosigned by %s", seenBy(v.Witnesses))
		behind = "not cosigned"
	}
	if n := v.Unproven(); n == 1 {
		s += fmt.Sprintf("; 1 entry held behind it, %s", behind)
	} else if n > 1 {
		s += fmt.Sprintf("; %d entries held behind it, %s", n, behind)
	}
	for i, what := range v.Skipped {
		if i == 0 {
			s += "; not checked: " + what
		} else {
			s += ", " + what
		}
	}
	return s
}

// byRecovery reports whether the head is the entry of a recovery, which no voter has attested.
func (v *Verdict) byRecovery() bool {
	return v.Proven != nil && v.Proven.pos == v.Head() && len(v.Proven.nodes) == 0
}

// Assumed returns the assumption behind the verdict, for people. It is empty if the verdict is not
// "verified", or if the caller knows an entry.
func (v *Verdict) Assumed() string {
	switch {
	case v.Known || !v.Verified():
		return ""
	case v.Witnessed != nil:
		return witnessAssumption
	}
	return Assumption
}

// CheckRecord is one check in the JSON form of a verdict.
type CheckRecord struct {
	Check    string     `json:"check"`
	OK       bool       `json:"ok"`
	From     juno.Index `json:"from"`
	To       juno.Index `json:"to"`
	Items    uint64     `json:"items"`
	FirstBad juno.Index `json:"first_bad,omitempty"`
	Expected string     `json:"expected,omitempty"`
	Actual   string     `json:"actual,omitempty"`
	Detail   string     `json:"detail,omitempty"`
}

// PosRecord is a position in the JSON form of a verdict.
type PosRecord struct {
	Index juno.Index `json:"index"`
	Hash  string     `json:"hash"`
}

func posRecord(p juno.Pos) PosRecord { return PosRecord{p.Index, p.Hash.String()} }

// VerdictRecord is the JSON form of a verdict. Problem, and the Expected, Actual and Detail of each
// check, have passed through juno.Clean.
type VerdictRecord struct {
	Verified bool      `json:"verified"`
	Problem  string    `json:"problem,omitempty"`
	Ledger   string    `json:"ledger"`
	Pinned   bool      `json:"pinned"`
	Start    PosRecord `json:"start"`
	Proven   PosRecord `json:"proven"`
	Attested []string  `json:"attested"` // the voters whose signatures prove the head
	// Witnesses have seen the head, if the caller named some.
	Witnesses []SeenRecord `json:"witnesses,omitempty"`
	Held      PosRecord    `json:"held"`
	Unproven  uint64       `json:"held_not_proven"`
	// Base says how the state that the execution began with is proven; empty if it is not.
	Base string `json:"base"`
	// ClaimedBy is the node that claims the base state, if that state is only a claim.
	ClaimedBy  string        `json:"claimed_by,omitempty"`
	NotChecked []string      `json:"not_checked"`
	Assumed    string        `json:"assumed,omitempty"`
	Checks     []CheckRecord `json:"checks"`
	// Recoveries lists the recoveries by which the ledger continues other ledgers. ByRecovery says
	// that one of them proves the head, and no voter does.
	Recoveries []RecoveryRecord `json:"recoveries,omitempty"`
	ByRecovery bool             `json:"proven_by_recovery,omitempty"`
}

// Record returns the JSON form.
func (v *Verdict) Record() VerdictRecord {
	r := VerdictRecord{
		Verified: v.Verified(), Problem: juno.Clean(v.Problem()), Ledger: v.Ledger.String(),
		Pinned: v.Pinned, Start: posRecord(v.Start), Proven: posRecord(v.Head()),
		Attested: []string{}, Held: posRecord(v.Held), Unproven: v.Unproven(),
		NotChecked: append([]string{}, v.Skipped...), Assumed: v.Assumed(),
		Checks: CheckRecords(v.Findings), Witnesses: seenRecords(v.Witnesses),
		Recoveries: v.Recoveries.Records(), ByRecovery: v.byRecovery(),
	}
	if v.Base != nil {
		r.Base = v.Base.String()
	}
	if claim, ok := v.Missing.(*ClaimError); ok {
		r.ClaimedBy = claim.By.String()
	}
	// A certificate also proves the entries before its own, but says nothing about a later head,
	// which the base state proves.
	if v.Proven != nil && v.Proven.Pos().Index >= v.Head().Index {
		r.Attested = names(v.Proven.nodes)
	}
	return r
}

// CheckRecords returns the JSON form of findings.
func CheckRecords(all []juno.Finding) []CheckRecord {
	records := make([]CheckRecord, len(all))
	for i, f := range all {
		records[i] = CheckRecord{
			Check: f.Check, OK: f.OK, From: f.From, To: f.To, Items: f.Items, FirstBad: f.FirstBad,
			Expected: juno.Clean(f.Expected), Actual: juno.Clean(f.Actual),
			Detail: juno.Clean(f.Detail),
		}
	}
	return records
}
