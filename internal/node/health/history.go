package health

import (
	"fmt"

	"juno"
	"juno/internal/text/redact"
)

// HistoryFacts describes, for a status display, which entries a node retains and the condition
// of its archive.
func HistoryFacts(h *juno.HistoryReport) (all []juno.Fact) {
	if h.LogFrom > 1 {
		all = append(all, juno.TextFact("history", fmt.Sprintf(
			"queries from entry %d, log from entry %d (log_kept = %s)",
			h.From, h.LogFrom, h.LogKept)))
	}
	// Only a restored ledger rebuilds a history that its log has.
	if h.LogFrom == 1 && h.Rebuild != "" {
		all = append(all, juno.TextFact("history", "being built after a restore, "+h.Rebuild))
	}
	if h.Archive != "" {
		all = append(all, juno.TextFact("archive", h.Archive))
	}
	if redact.Incomplete(h.Archive) {
		all = append(all, juno.TextFact("archive prefix",
			"not reported; if juno.conf has the ellipsis too, replace it with the real prefix"))
	}
	if h.StandbyProblem != "" {
		all = append(all, juno.TextFact("standby problem", h.StandbyProblem))
	}
	if h.ArchiveProblem != "" {
		all = append(all, juno.TextFact("archive problem", h.ArchiveProblem))
	}
	if h.Verified > 0 {
		all = append(all,
			juno.TextFact("archive read back", fmt.Sprint("up to entry ", h.Verified)))
	}
	return all
}

// SharedArchive returns an archive that so many voters have in their settings that the
// remaining ones are no quorum; empty if there is none. A location whose path the node has
// hidden in its report does not count.
func SharedArchive(config *juno.EpochConfig, voters []*juno.NodeReport) string {
	named := map[string]int{}
	for _, r := range voters {
		archive := r.History.Archive
		if archive == "" || redact.Incomplete(archive) {
			continue
		}
		named[archive]++
		if named[archive] > len(config.Voters)-config.Quorum() {
			return archive
		}
	}
	return ""
}
