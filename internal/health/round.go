package health

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"time"

	"juno"
	"juno/vfs"
)

// Job is recurring work that any process may do for a ledger's directory. Its value names the file
// there that records the newest round. The file is JSON, serves monitoring only, and proves
// nothing.
type Job string

// The jobs.
const (
	Archive Job = "archive.round"
	Witness Job = "witness.round"
)

// roundBytesMax bounds the file; problemBytesMax leaves space for any escaping.
const (
	roundBytesMax   = 8 << 10
	problemBytesMax = 1000
)

// Round is the record of a job.
type Round struct {
	// Time is when the job last succeeded, and Index the newest entry that it covered. Zero: never.
	Time  juno.Millis `json:"time_ms"`
	Index juno.Index  `json:"index"`
	// Problem is what failed in the newest round.
	Problem string `json:"problem,omitempty"`
}

// Last returns the record in a directory; the zero Round if there is none that can be read.
func (j Job) Last(fsys vfs.FS, dir string) Round {
	var r Round
	b, err := vfs.ReadFile(fsys, filepath.Join(dir, string(j)), roundBytesMax)
	if err != nil || json.Unmarshal(b, &r) != nil {
		return Round{}
	}
	r.Problem = juno.Clean(r.Problem)
	return r
}

// Record replaces the record in a directory.
func (j Job) Record(fsys vfs.FS, dir string, r Round) error {
	r.Problem = r.Problem[:min(len(r.Problem), problemBytesMax)]
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return vfs.WriteFile(fsys, filepath.Join(dir, string(j)), append(b, '\n'))
}

// RoundFacts describes the last cosignature and archive round, for a node that has any.
func RoundFacts(r *juno.NodeReport) (all []juno.Fact) {
	text := func(index juno.Index, ageMillis int64) string {
		if ageMillis < 0 {
			return "none"
		}
		age := time.Duration(ageMillis) * time.Millisecond
		return fmt.Sprintf("%s ago, up to entry %d", age.Round(time.Second), index)
	}
	if r.Witnesses > 0 {
		all = append(all, juno.TextFact("last cosignature", text(r.Cosigned, r.CosignedAgeMillis)))
	}
	if r.Archived > 0 {
		all = append(all,
			juno.TextFact("last archive round", text(r.Archived, r.ArchivedAgeMillis)))
	}
	return all
}
