package files

import (
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/verify"
	"juno/vfs"
	"juno/wal"
)

// intactBytes is the field Expected of a finding that reports a wal.CorruptError or a wal.Damage,
// and identifies such a finding.
const intactBytes = "bytes that their checksums confirm"

// listDamage adds a finding for each damaged range of the log, if the verification has found
// damage. The verification itself stops at the first damage. listDamage opens the log in the
// tolerant mode, which reads past damage, and inserts its findings after that first one.
func listDamage(path string, v *verify.Verdict) {
	damaged := func(f juno.Finding) bool { return f.Expected == intactBytes }
	n := slices.IndexFunc(v.Findings, damaged)
	dir, err := datadir.Open(path)
	if n < 0 || err != nil {
		return
	}
	log, err := wal.OpenReadOnly(wal.Options{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(), Origin: dir.Genesis.Origin(),
		Tolerant: true,
	})
	if err != nil {
		return // the finding of the first damage has to suffice
	}
	defer log.Close()
	var all []juno.Finding
	for _, d := range log.Damage() {
		f := juno.Finding{
			Check: audit.CheckChain, FirstBad: d.First, Expected: intactBytes, Actual: d.Reason,
			Detail: fmt.Sprintf("%s at byte %d: the damaged bytes are outside the entries; juno "+
				"scrub repairs them", d.File, d.Offset),
		}
		// First is 0 if the damage affects no entry.
		if d.First != 0 {
			f.From, f.To = d.First, d.Last+1
			f.Detail = fmt.Sprintf("%s at byte %d: entries %d to %d cannot be read; juno scrub "+
				"repairs them from another copy", d.File, d.Offset, d.First, d.Last)
		}
		all = append(all, f)
	}
	v.Findings = slices.Insert(v.Findings, n+1, all...)
}
