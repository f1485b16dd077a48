package files

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/internal/sys/vfs"
	"juno/verify"
	"juno/wal"
)

// intactBytes is the field Expected of a finding that reports a wal.CorruptError or a wal.Damage,
// and identifies such a finding.
const intactBytes = "bytes that their checksums confirm"

// listDamage gives each damaged range of the log one finding, if the verification has found damage.
// The verification itself stops at the first damage. listDamage opens the log in the tolerant mode,
// which reads past damage. Its findings replace that first one if they cover the same file.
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
	first, rest := v.Findings[n], n
	var all []juno.Finding
	for _, d := range log.Damage() {
		// Damage outside the entries counts at the entry where the verification has stopped.
		f := juno.Finding{
			Check: audit.CheckChain, FirstBad: first.FirstBad, Expected: intactBytes,
			Actual: d.Reason,
		}
		what := "the damaged bytes hold no entry, but the verification cannot pass them"
		if d.First != 0 {
			f.FirstBad, f.From, f.To = d.First, d.First, d.Last+1
			what = fmt.Sprintf("entries %d to %d cannot be read", d.First, d.Last)
		}
		f.Detail = fmt.Sprintf("%s at byte %d: %s; run: juno scrub %s", d.File, d.Offset, what,
			path)
		// Only another copy can supply entries, or show where the log has ended.
		if d.First != 0 || log.TailLost() {
			f.Detail += " --from SOURCE"
		}
		all = append(all, f)
		if strings.HasPrefix(first.Detail, d.File) {
			rest = n + 1
		}
	}
	v.Findings = slices.Concat(v.Findings[:n], all, v.Findings[rest:])
}
