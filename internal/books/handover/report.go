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
	Path  string     // the folder, or the place in a zip file, that was verified
	First juno.Index // the first entry that the package covers; 1 if it has the whole log
	// Proof is the result of verifying the first receipt. All other receipts have the same ledger
	// and position.
	Proof         *verify.QueryReport
	ClosedThrough string // the last day of the closed books at that position, or ""
	End           string // the period's last millisecond
	// These count the journal entries dated in the period, their postings, and the entries among
	// them that were recorded after End.
	Entries, Lines, LateEntries int64

	Version  int      // of the package's format
	After    juno.Pos // the position of the package that this one continues; zero for none
	Currency string   // the reporting currency, or ""
	// Restatements counts the restatements that were made to this package's figures after their
	// days were closed, or to the figures of the earlier packages of its chain after they were
	// written.
	Restatements int
	Warnings     []string // the warnings in README.txt
	// Changed lists the results, of the package's own period or of earlier days, that have changed
	// since they were reported.
	Changed []ChangedResult
	// Reduced is the reason why Write fell back to version 1 of the format, or empty.
	Reduced string

	unsigned bool     // the files have no receipts; see WriteUnsigned
	alerts   []string // further warnings that are in no file
	// amends has what the package says about the results of earlier periods.
	amends amendments
	// ignored has the names of files that a file manager added, which are not checked.
	ignored              []string
	figures              figures
	backdated, reversals entryCount
	// follows says that the package was verified together with the previous package of its chain.
	// continued says the same of the next package. compared says that its receipts were compared
	// with a ledger.
	follows, continued, compared bool
}

func (r *Report) position() string { return positionText(r.Proof.Head.Pos) }

// positionText returns INDEX/HASH, or "" for no position.
func positionText(p juno.Pos) string {
	if p.Index == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%s", p.Index, p.Hash)
}

// Summary says in one line what the package holds.
func (r *Report) Summary() string {
	return fmt.Sprintf("%s to %s, journal entries: %d, lines: %d, entries recorded later: %d",
		r.From, r.To, r.Entries, r.Lines, r.LateEntries)
}

// Omission describes what the package lacks. It applies only if First is above 1.
func (r *Report) Omission() string {
	return fmt.Sprintf("the changes of accounts and the postings of zero in entries 1 to %d, "+
		"which were recorded before the period", r.First-1)
}

// describe says what is proven and what is not, without the warnings and the limits.
func (r *Report) describe() string {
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
	r.describeCoverage(line)
	if r.unsigned {
		line("because every file is what that ledger gives; the package itself has no receipts")
	} else {
		line("%s", p.Reason())
	}
	for _, s := range p.Witnesses {
		line("proven: %s has seen that entry, at %s or before; witnesses do not check rows",
			juno.Clean(s.Name), s.At)
	}
	if r.ClosedThrough >= r.To.String() {
		line("proven: the books were closed through %s", juno.Clean(r.ClosedThrough))
	} else if !r.continued {
		line("not proven: that no later entry is dated in or before the period; it was not closed")
	}
	return b.String()
}

// limits returns the lines about what the proof covers and assumes. They are mostly the same for
// all packages of a chain.
func (r *Report) limits() []string {
	all := []string{
		"covers: the postings dated in the period, balances, accounts and their changes, and keys",
	}
	if r.Version > 1 {
		all = append(all, "covers: "+details)
	}
	all = append(all, "not covered: "+neverCovered)
	for line := range strings.Lines(r.Proof.Recoveries.String()) {
		all = append(all, strings.TrimSuffix(line, "\n"))
	}
	all = append(all, "assumed: nobody has the keys of a third or more of the voters of any epoch")
	if !r.Proof.Pinned {
		all = append(all, "not checked: that this is the ledger you mean; anyone can make one, so "+
			"pass --ledger")
	}
	if r.After.Index != 0 && !r.compared {
		all = append(all, "not checked: whether a later closing tag or price has changed the "+
			"result of an open period; pass --against")
	}
	return all
}

// neverCovered names what no package proves.
const neverCovered = "refused commands, balance assertions, imports and the data of contracts"

// ignoredNamed is the most ignored files that the text names. There can be many, as macOS can add
// one for each file.
const ignoredNamed = 5

// details describes the contents that a package of version 1 lacks, apart from the later reversals
// and the backdated entries.
const details = "financial statements, tags, links of reversals and captures, cosigners, " +
	"pending entries, prices, restatements"

// uncovered returns the facts of the ledger about which the package says nothing.
func (r *Report) uncovered() []string {
	all := []string{
		fmt.Sprint("anything recorded after entry ", r.Proof.Head.Index),
		neverCovered,
	}
	if r.Version <= callerlessVersion {
		all = append(all, "the callers of commands, if the ledger has recorded any")
	}
	if r.Version == 1 {
		return append(all, details+", later reversals and backdated entries")
	}
	if r.After.Index == 0 {
		all = append(all, "entries dated before the period that were not recorded during it; "+
			"they are only summed in the opening balances")
	}
	if r.First > 1 {
		all = append(all, fmt.Sprintf("cosigners and callers of entries 1 to %d, and restatements "+
			"from before a day of the period was closed", r.First-1))
	}
	return all
}

// describeCoverage calls line for what this package covers and what was not checked. It leaves out
// neverCovered, which limits states once for a whole chain.
func (r *Report) describeCoverage(line func(string, ...any)) {
	if r.Version > 1 {
		line("covers: later reversals: %d, backdated entries: %d", r.reversals.n, r.backdated.n)
	}
	for _, text := range r.uncovered() {
		if text != neverCovered {
			line("not covered: %s", text)
		}
	}
	if r.After.Index != 0 && !r.follows {
		line("not checked: the package that it continues, read at %s; name its folder first",
			positionText(r.After))
	}
	if n := len(r.ignored); n > 0 {
		line("not checked: files of a file manager or a spreadsheet: %d, such as %+.80q", n,
			r.ignored[:min(n, ignoredNamed)])
	}
	if r.compared {
		line("proven: the ledger to compare with has this history, and gives the same rows")
	}
}

// MarshalJSON returns the record that juno verify --format json prints.
func (r *Report) MarshalJSON() ([]byte, error) {
	record := map[string]any{
		"verified": true, "ledger": r.Proof.Cluster.String(), "pinned": r.Proof.Pinned,
		"from": r.From.String(), "to": r.To.String(), "position": r.position(),
		"time": r.Proof.Head.Time.String(), "closed_through": r.ClosedThrough,
		"timezone": r.Zone, "end": r.End, "skipped_entries": r.First - 1,
		"entries": r.Entries, "lines": r.Lines, "late_entries": r.LateEntries,
		"version": r.Version, "after": positionText(r.After), "currency": r.Currency,
		"not_covered": r.uncovered(), "compared": r.compared,
		"ignored_files":   append([]string{}, r.ignored...),
		"changed_results": append([]ChangedResult{}, r.Changed...),
		"warnings":        append([]string{}, Chain{r}.Warnings()...),
	}
	if r.unsigned {
		record["unsigned"] = true
	}
	if r.Version > 1 {
		record["backdated_entries"], record["later_reversals"] = r.backdated.n, r.reversals.n
		record["restatements"] = r.Restatements
	}
	return json.Marshal(record)
}
