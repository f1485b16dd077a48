package scrub

import (
	"encoding/json"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// recordBytesMax bounds the file. problemBytesMax bounds a message in it, and leaves space for a
// cursor and any escaping.
const (
	recordBytesMax  = 64 << 10
	problemBytesMax = 1000
)

// record is the progress of a directory's passes. Its file is JSON and proves nothing; without
// it a pass begins anew.
type record struct {
	Passes uint64 `json:"passes"`
	// Wanted is the value that Passes must reach to satisfy all requests. Until then, passes run at
	// full speed.
	Wanted uint64 `json:"wanted,omitempty"`
	// Began, Ended and Problem describe the last complete pass.
	Began   juno.Millis `json:"began_ms"`
	Ended   juno.Millis `json:"ended_ms"`
	Problem string      `json:"problem,omitempty"`
	// Pass is the pass that is under way, or nil. It is replaced and never changed in place, so a
	// copy of the record can be saved without the lock.
	Pass *pass `json:"pass,omitempty"`
}

// pass is the progress of one pass. Part is an index into Options.Parts, Cursor the argument of
// that part's next step, and Bytes the amount read so far.
type pass struct {
	Began     juno.Millis `json:"began_ms"`
	Requested bool        `json:"requested,omitempty"`
	Part      int         `json:"part"`
	Cursor    []byte      `json:"cursor,omitempty"`
	Bytes     int64       `json:"bytes"`
	Problem   string      `json:"problem,omitempty"`
}

// load reads the record in a file, or returns an empty one if it cannot. Request never wants more
// than two further passes, so a higher Wanted is lowered.
func load(fsys vfs.FS, file string) (r record) {
	b, err := vfs.ReadFile(fsys, file, recordBytesMax)
	if err != nil || json.Unmarshal(b, &r) != nil {
		return record{}
	}
	r.Wanted, r.Problem = min(r.Wanted, r.Passes+2), juno.Clean(r.Problem)
	return r
}

// Last fills in a report from a directory's file, for a reader of a ledger that another process
// runs. It returns the message about a part that the last pass could not read, or "".
func Last(fsys vfs.FS, file string, to *juno.StorageReport) (problem string) {
	r := load(fsys, file)
	r.report(to)
	return r.Problem
}

func (r *record) save(fsys vfs.FS, file string) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return vfs.WriteFile(fsys, file, append(b, '\n'))
}

// report fills in the progress. An age of -1 means that no pass has been completed.
func (r *record) report(to *juno.StorageReport) {
	to.Scrubs, to.ScrubAgeMillis, to.ScrubbedBytes = r.Passes, -1, 0
	if r.Passes > 0 {
		to.ScrubAgeMillis = max(0, time.Since(r.Ended.Time()).Milliseconds())
	}
	if r.Pass != nil {
		to.ScrubbedBytes = r.Pass.Bytes
	}
}

// next returns the pass that is due, or else how long to wait before asking again. A pass that
// nobody has requested does not run before earliest. A request replaces such a pass if one is under
// way.
func (r *record) next(now, earliest time.Time, period time.Duration) (*pass, time.Duration) {
	requested := r.Wanted > r.Passes
	if !requested {
		if period == 0 {
			return nil, time.Hour
		}
		// A pass that began in the future is the work of a wrong clock, and delays nothing.
		if began := r.Began.Time(); r.Pass == nil && !began.After(now) &&
			began.Add(period).After(earliest) {
			earliest = began.Add(period)
		}
		if wait := earliest.Sub(now); wait > 0 {
			return nil, min(wait, time.Hour)
		}
	}
	if r.Pass == nil || requested && !r.Pass.Requested {
		r.Pass = &pass{Began: juno.Millis(now.UnixMilli()), Requested: requested}
	}
	return r.Pass, 0
}

// advance records the progress of the pass that is under way, and ends that pass if it is complete.
func (r *record) advance(p pass, complete bool, now time.Time) {
	p.Problem = p.Problem[:min(len(p.Problem), problemBytesMax)]
	r.Pass = &p
	if !complete {
		return
	}
	// A pass that nobody has requested does not count while a request is waiting, because the
	// request wants a pass that began after it.
	if p.Requested || r.Wanted <= r.Passes {
		r.Passes++
	}
	r.Pass, r.Began, r.Ended, r.Problem = nil, p.Began, juno.Millis(now.UnixMilli()), p.Problem
}
