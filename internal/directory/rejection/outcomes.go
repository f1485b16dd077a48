package rejection

import (
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

const (
	// OutcomesFileName is the name of the control file that stores Outcomes.
	OutcomesFileName = "outcomes.rejected"
	// OutcomesMax bounds the memory for Outcomes, and the time to collect them. The voters confirm
	// a state every few seconds, so far fewer entries are normally unconfirmed.
	OutcomesMax = 500_000
	// outcomesBytesMax leaves space for the longest error code in every outcome.
	outcomesBytesMax = OutcomesMax * 100
	// digestDigits suffice to notice a difference that no adversary has chosen.
	digestDigits = 16
)

// Outcomes are the results of consecutive entries in a rejected state, from the entry First on. The
// node may have reported them to its clients, so they are kept for a comparison with the right
// results. They are stored until a state that the voters have confirmed has those entries. With the
// consensus engine CometBFT, that is only after a reset, in another process.
type Outcomes struct {
	// Folder is the name of the quarantine's folder, such as 20270104T101500.000.
	Folder string     `json:"folder"`
	First  juno.Index `json:"first"`
	All    []Outcome  `json:"all"`
}

// Last returns the index of the last entry.
func (o *Outcomes) Last() juno.Index { return o.First + juno.Index(len(o.All)) - 1 }

// Outcome is what a comparison needs of a result.
type Outcome struct {
	// Code is empty for an applied command.
	Code juno.Code `json:"code,omitempty"`
	// Digest is the beginning of the result's hash, in hexadecimal.
	Digest string `json:"digest"`
}

// OutcomeOf returns the outcome of a result.
func OutcomeOf(r *juno.Result) Outcome {
	return Outcome{r.Code, r.Hash().String()[:digestDigits]}
}

// String returns "applied", or a text such as "refused with E-FUNDS".
func (o Outcome) String() string {
	if o.Code == "" {
		return "applied"
	}
	return "refused with " + string(o.Code)
}

// ReadOutcomes returns the outcomes that a directory stores, or nil if it has none.
func ReadOutcomes(fsys vfs.FS, dir string) (*Outcomes, error) {
	return controlfile.ReadJSON[*Outcomes](fsys, filepath.Join(dir, OutcomesFileName),
		outcomesBytesMax)
}

// WriteOutcomes replaces the outcomes of a directory, durably and atomically.
func WriteOutcomes(fsys vfs.FS, dir string, o *Outcomes) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, OutcomesFileName), o)
}

// ClearOutcomes removes the outcomes of a directory durably, if it has any.
func ClearOutcomes(fsys vfs.FS, dir string) error { return remove(fsys, dir, OutcomesFileName) }
