package node

import (
	"fmt"
	"slices"

	"juno"
	"juno/db/audit"
	"juno/db/executor"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/salvage"
)

// tolerateBadSignatures turns a failed check of the client signatures into a warning. A quorum has
// committed the entries, and after a disaster there may be no other history.
func (i *importer) tolerateBadSignatures() {
	v := i.info.Verdict
	failed := func(f juno.Finding) bool { return f.Check == audit.CheckSignatures && !f.OK }
	if n := slices.IndexFunc(v.Findings, failed); n >= 0 {
		i.faults = append(i.faults, v.Findings[n])
		v.Findings = slices.Delete(v.Findings, n, n+1)
		v.Skipped = append(v.Skipped, "client signatures")
	}
}

// reportChecks runs after an import has executed its entries. checkpoints has compared that
// execution with the state hashes that the voters have signed. update is ImportOptions.Update.
//
// A plain import warns of the failed checks in i.faults and of a wrong checkpoint. With update, a
// wrong checkpoint is an error instead. If nothing has failed, the copy's mark records that a later
// update need not check these entries again.
func (i *importer) reportChecks(l *Ledger, checkpoints *executor.Checkpoints, update bool) error {
	members, err := salvage.Members(l.dir, l.log.wal())
	if err != nil {
		return err
	}
	last := i.info.Tip.Index
	// An update reports the execution and the checkpoints in its verdict (import_verdict.go).
	if update {
		executed, err := i.executionFinding(l)
		if err != nil {
			return err
		}
		compared := checkpoints.Finding(members, executed.From, executed.To)
		if err := i.completeVerdict(executed, compared); err != nil {
			return err
		}
	}
	if f := checkpoints.Finding(members, 1, last+1); !f.OK {
		i.faults = append(i.faults, f)
	}
	for _, f := range i.faults {
		l.warn(fmt.Sprintf("entry %d fails the check %q: %s. A copy with that entry does not "+
			"pass juno verify: prefer another source, or restore with --to %d",
			f.FirstBad, f.Check, juno.Clean(f.Detail), f.FirstBad-1))
	}
	// Both notes spare a later update the audit of these entries. Verified also makes the copy a
	// standby.
	var notes copymark.Notes
	if update {
		notes.Verified = last
	} else if len(i.faults) == 0 {
		notes.Audited = last
	}
	return copymark.Write(i.fsys, i.path, notes)
}
