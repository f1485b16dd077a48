package health

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"time"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// Job is recurring work that any process may do for a ledger's directory. A round is one run of
// a job. The value of a Job is the name of the file in the directory that holds its Round. The
// file is JSON, serves monitoring only, and proves nothing.
type Job string

// Archive copies new entries to an archive, and Witness asks the witnesses to cosign the log.
const (
	Archive Job = "archive.round"
	Witness Job = "witness.round"
)

// roundBytesMax bounds the file of a Job. problemBytesMax bounds Round.Problem, so that it fits
// into the file even if JSON escapes every byte.
const (
	roundBytesMax   = 8 << 10
	problemBytesMax = 1000
)

// Round is the record of a job: its last success, and any problem of its newest round.
type Round struct {
	// Time is when the job last succeeded, and Index is the newest entry that it covered then. Time
	// is zero if the job has never succeeded, unless archiver.InheritRound has set it in a
	// recovered ledger.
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
	return controlfile.Replace(fsys, filepath.Join(dir, string(j)), append(b, '\n'))
}

// RoundFacts describes the last cosignature if the node has witnesses, and the last archive
// round if any entry has been archived.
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
