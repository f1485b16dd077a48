package verify

import (
	"cmp"
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/describe"
	"juno/internal/command/journal"
)

// String says what is proven and what is not, one sentence on each line.
func (r *Report) String() string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	if !r.Verified() {
		line("NOT verified: %s", r.Problem())
	}
	line("proven: entry %d (%s) of %s is committed in ledger %s", r.Pos.Index,
		describe.Kind(r.Type), r.Time, r.Cluster)
	line("proven: its chain hash is %s, and with it everything before it", r.Pos.Hash)
	if len(r.Attested) == 0 {
		line("because the chain leads to the recovery at index %d, which the ledger's id covers; "+
			"no voter attests that entry", r.Certified.Index)
	} else {
		line("because %d of the %d voters of epoch %d attest index %d: %s", len(r.Attested),
			r.Voters, r.Epoch, r.Certified.Index, juno.NodeNames(r.Attested))
	}
	if r.description != "" {
		line("proven: it records: %s", juno.Clean(r.description))
	} else if r.Type == juno.EntryNoop && (r.Result == nil || r.Result.Value == "") {
		line("not claimed: which pending entries it has ended, if any; a query receipt of its " +
			"description in the table log proves that")
	}
	r.describeSigner(line)
	r.describeResult(line)
	r.describeWitnesses(line)
	r.entry.describeKnown(line)
	r.Inherited.describe(line, r.Pos.Index)
	b.WriteString(r.Recoveries.String())
	describeFaulty(line, r.Voters, r.Faulty)
	line("assumed: %s", r.assumed())
	if !r.Pinned {
		line(notPinned)
	}
	return unmistakable(b.String())
}

const notPinned = "not proven: that this is the ledger you mean; compare its hash with one you " +
	"trust"

// describeFaulty adds the line that says how many of the voters may be Byzantine.
func describeFaulty(line func(string, ...any), voters, faulty int) {
	switch {
	case voters == 1:
		line("assumed: the ledger's only voting node is honest")
	case faulty == 0:
		line("assumed: all %d voting nodes are honest; tolerating a dishonest one takes 4", voters)
	default:
		line("assumed: at least %d of the %d voting nodes are honest", voters-faulty, voters)
	}
}

func (r *Report) describeSigner(line func(string, ...any)) {
	if r.Signer == (juno.PublicKey{}) {
		return
	}
	what := "it"
	switch {
	case r.Command != nil && r.Batched > 0:
		what = fmt.Sprintf("request %d, %q, in a batch of %d", r.Request, r.Command.Text, r.Batched)
	case r.Command != nil:
		what = fmt.Sprintf("request %d, %q", r.Request, r.Command.Text)
	case r.Batched > 0:
		what = fmt.Sprintf("the head of a batch of %d commands", r.Batched)
	}
	line("proven: key %s signed %s", r.Signer.ID(), what)
	describeClient(line, r.Client)
	if caller := r.caller(); caller != "" {
		line("proven: that key signed for the caller %q; the ledger does not check that name",
			caller)
	}
	for _, by := range r.Cosigners {
		if !by.Signed {
			line("not proven: that key %s signed it, which it names", by.Key)
			continue
		}
		line("proven: key %s signed it too", by.Key)
		describeClient(line, by.Client)
	}
}

// caller returns the name in the command's clause "by", or "".
func (r *Report) caller() string {
	if r.Command == nil || r.Command.Language != juno.LanguageJournal {
		return ""
	}
	return journal.AuthorityOf(r.Command.Text).Caller
}

func describeClient(line func(string, ...any), client string) {
	if client != "" {
		line("proven: that key is in the genesis, as a key of %q", client)
	} else {
		line("attested only: whose key that is; the genesis does not know it, and the voters " +
			"accepted it")
	}
}

func (r *Report) describeResult(line func(string, ...any)) {
	result := cmp.Or(r.Result, r.claimed)
	if result == nil {
		if r.Command != nil {
			line("not claimed: what came of it; the receipt holds no result, and the command may " +
				"have been refused")
		}
		return
	}
	said := result.Status.String()
	if result.Code != "" {
		said += " " + string(result.Code)
	}
	if result.Value != "" {
		said += fmt.Sprintf(" %q", result.Value)
	}
	verdict, epoch := "claimed only", ""
	if r.ResultProven() {
		verdict = "proven"
	}
	if r.AnswerEpoch != r.Epoch {
		epoch = fmt.Sprintf(" in epoch %d", r.AnswerEpoch)
	}
	line("%s: its result is %s; it was signed%s by %s", verdict, said, epoch,
		describeSigners(r.Answered, r.AnswerFaulty))
}

// describeSigners names the voters that have signed a result, and says how many are required if
// faulty of them may be Byzantine.
func describeSigners(signers []juno.NodeID, faulty int) string {
	names := cmp.Or(juno.NodeNames(signers), "no node")
	if faulty == 0 {
		return names + ", and one signature is required"
	}
	return fmt.Sprintf("%s, and %d signatures are required", names, faulty+1)
}

// Unchecked reports whether the receipt claims that witnesses have seen the entry, but Witness has
// not confirmed any.
func (r *Report) Unchecked() bool { return r.witnessed != nil && len(r.Witnesses) == 0 }

func (r *Report) describeWitnesses(line func(string, ...any)) {
	for _, s := range r.Witnesses {
		line("proven: %s has seen it in the one history that it knows, at %s or before",
			juno.Clean(s.Name), s.At)
	}
	if r.Unchecked() {
		line("not checked: which witnesses have seen it; name their keys with --witness")
	}
}

func names(ids []juno.NodeID) []string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = id.String()
	}
	return all
}

// ReportRecord is the JSON form of a report. The names of clients, witnesses and administrators,
// the command and its value have passed through juno.Clean.
type ReportRecord struct {
	Verified     bool         `json:"verified"`
	Ledger       string       `json:"ledger"`
	Pinned       bool         `json:"pinned"`
	Entry        PosRecord    `json:"entry"`
	Type         string       `json:"type"`
	Time         string       `json:"time"`
	Epoch        uint32       `json:"epoch"`
	Certified    PosRecord    `json:"certified"`
	Attested     []string     `json:"attested"`
	SignedBy     string       `json:"signed_by,omitempty"`
	Client       string       `json:"client,omitempty"`
	Caller       string       `json:"caller,omitempty"`
	CosignedBy   []string     `json:"cosigned_by,omitempty"`
	Text         string       `json:"text,omitempty"`
	Result       string       `json:"result,omitempty"`
	Value        string       `json:"value,omitempty"`
	ResultProven bool         `json:"result_proven"`
	Answered     []string     `json:"answered"`
	Witnesses    []SeenRecord `json:"witnesses,omitempty"`
	Assumed      string       `json:"assumed"`
	Problem      string       `json:"problem,omitempty"` // why it is not verified
	// Recoveries and ByRecovery are as in VerdictRecord.
	Recoveries  []RecoveryRecord   `json:"recoveries,omitempty"`
	ByRecovery  bool               `json:"proven_by_recovery,omitempty"`
	InheritedBy *InheritanceRecord `json:"inherited_by,omitempty"`
}

// SeenRecord is a witness in the JSON form of a report.
type SeenRecord struct {
	Name string `json:"name"`
	Time string `json:"time"`
}

// assumed returns the assumption under which the entry is in the ledger's only history.
func (r *Report) assumed() string {
	if len(r.Witnesses) > 0 {
		return witnessAssumption
	}
	return Assumption
}

// seenRecords returns nil for no witnesses.
func seenRecords(all []Seen) (records []SeenRecord) {
	for _, s := range all {
		records = append(records, SeenRecord{juno.Clean(s.Name), s.At.String()})
	}
	return records
}

// Record returns the JSON form.
func (r *Report) Record() ReportRecord {
	out := ReportRecord{
		Verified: r.Verified(), Problem: r.Problem(),
		Ledger: r.Cluster.String(), Pinned: r.Pinned, Entry: posRecord(r.Pos),
		Type: r.Type.String(), Time: r.Time.String(), Epoch: r.Epoch,
		Certified: posRecord(r.Certified), Attested: names(r.Attested),
		Client: juno.Clean(r.Client), ResultProven: r.ResultProven(), Answered: names(r.Answered),
		Witnesses: seenRecords(r.Witnesses), Assumed: r.assumed(),
		Recoveries: r.Recoveries.Records(), ByRecovery: len(r.Attested) == 0,
		InheritedBy: r.Inherited.record(),
	}
	if r.Signer != (juno.PublicKey{}) {
		out.SignedBy = r.Signer.ID().String()
	}
	for _, by := range r.Cosigners {
		if by.Signed {
			out.CosignedBy = append(out.CosignedBy, by.Key.String())
		}
	}
	if r.Command != nil {
		out.Text, out.Caller = juno.Clean(r.Command.Text), juno.Clean(r.caller())
	}
	if r.Result != nil {
		out.Result = r.Result.Status.String()
		if r.Result.Code != "" {
			out.Result += " " + string(r.Result.Code)
		}
		out.Value = juno.Clean(r.Result.Value)
	}
	return out
}
