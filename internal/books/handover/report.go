package handover

import (
	"encoding/json"
	"fmt"
	"strings"

	"juno"
	"juno/verify"
)

// Report is what a package proves.
type Report struct {
	Period
	First juno.Index // the log is read from this entry on
	// Proof is that of the first receipt. All others have its ledger and position.
	Proof                       *verify.QueryReport
	ClosedThrough               string // the last day of the closed books at that position, or ""
	End                         string // the period's last millisecond
	Entries, Lines, LateEntries int64
}

func (r *Report) position() string {
	return fmt.Sprintf("%d/%s", r.Proof.Head.Index, r.Proof.Head.Hash)
}

// Summary says in one line what the package holds.
func (r *Report) Summary() string {
	return fmt.Sprintf("%s to %s, journal entries: %d, lines: %d, entries recorded later: %d",
		r.From, r.To, r.Entries, r.Lines, r.LateEntries)
}

// Omission says what a package lacks whose First is above 1.
func (r *Report) Omission() string {
	return fmt.Sprintf("the changes of accounts and the postings of zero in entries 1 to %d, "+
		"which were recorded before the period", r.First-1)
}

// String says what is proven, and what is not.
func (r *Report) String() string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	p := r.Proof
	line("proven: the files are the books of ledger %s", p.Cluster)
	line("    for %s", r.Summary())
	line("    later is after %s, the end of the period in the time zone %s", r.End,
		juno.Clean(r.Zone))
	line("    at entry %s of %s", r.position(), p.Head.Time)
	if r.First > 1 {
		line("proven: nothing was changed or added, and no amount of the period left out")
		line("not proven: %s", r.Omission())
	} else {
		line("proven: nothing was changed, added or left out")
	}
	line("proven: debits equal credits, and opening balances plus journal give closing balances")
	line("because %d of the %d voters of epoch %d signed that, and it takes %d: %s", len(p.Signers),
		p.Voters, p.Epoch, p.Faulty+1, juno.NodeNames(p.Signers))
	for _, s := range p.Witnesses {
		line("proven: %s has seen that entry, at %s or before; witnesses do not check rows",
			juno.Clean(s.Name), s.At)
	}
	b.WriteString(p.Recoveries.String())
	line("assumed: nobody has the keys of a third or more of the voters of any epoch")
	if r.ClosedThrough >= r.To.String() {
		line("proven: the books were closed through %s", juno.Clean(r.ClosedThrough))
	} else {
		line("not proven: that no later entry is dated in or before the period; it was not closed")
	}
	if !p.Pinned {
		line("not checked: that this is the ledger you mean; anyone can make one, so pass --ledger")
	}
	return b.String()
}

// MarshalJSON returns the record that juno verify --format json prints.
func (r *Report) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{
		"verified": true, "ledger": r.Proof.Cluster.String(), "pinned": r.Proof.Pinned,
		"from": r.From.String(), "to": r.To.String(), "position": r.position(),
		"time": r.Proof.Head.Time.String(), "closed_through": r.ClosedThrough,
		"timezone": r.Zone, "end": r.End, "skipped_entries": r.First - 1,
		"entries": r.Entries, "lines": r.Lines, "late_entries": r.LateEntries,
	})
}
