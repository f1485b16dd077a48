package files

import (
	"errors"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/db/state"
	"juno/internal/directory/interim"
	"juno/internal/sys/tempdir"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/wal"
)

// skippedTables is the element of Verdict.Skipped that says that state/ was not compared with a
// replay.
const skippedTables = "state/, the tables computed from the log"

// ErrNotCompared is wrapped by Verdict.Missing if the comparison that Options.CompareState asks for
// ends with an error other than db.ErrBehind.
var ErrNotCompared = errors.New("state/ could not be compared with the replay")

// hasTables reports whether there is a state/ that is not known to be empty. verifyOnce has put
// skippedTables into the verdict if the folder exists.
func (d *directory) hasTables() bool {
	names, err := os.ReadDir(d.dir.StatePath())
	return slices.Contains(d.verdict.Skipped, skippedTables) && (err != nil || len(names) > 0)
}

// tables compares state/ with a replay of the log, if the caller asked for that and no other check
// has failed. Unless the comparison ends with an error other than db.ErrBehind, it removes
// skippedTables from Verdict.Skipped, or replaces it with the part of state/ that remains
// unchecked.
func (d *directory) tables() error {
	v := d.verdict
	at := slices.Index(v.Skipped, skippedTables)
	wrong := slices.ContainsFunc(v.Findings, func(f juno.Finding) bool { return !f.OK })
	noBase := v.Start.Index > 0 && d.base == nil
	if at < 0 || !d.options.CompareState || d.options.HashOnly || wrong || noBase {
		return nil
	}
	if !d.hasTables() {
		v.Skipped = slices.Delete(v.Skipped, at, at+1)
		return nil
	}
	f, err := d.compare(d.dir.StatePath())
	if err == nil && f.OK && v.Start.Index == 0 && f.From > 1 {
		f, err = d.compareRestored(f)
	}
	switch {
	case d.ctx.Err() != nil:
		return d.ctx.Err()
	case errors.Is(err, db.ErrBehind):
		v.Skipped[at] = "state/, which is older than the log and is rebuilt when it is opened"
	case err != nil:
		v.Missing = fmt.Errorf("%w: %w", ErrNotCompared, err)
	case f.OK && f.From > 1:
		// The log no longer has the entries that could confirm the older versions in state/.
		v.Skipped[at] = fmt.Sprintf("the history in state/ before entry %d", f.From)
		v.Findings = append(v.Findings, f)
	default:
		f.From = max(f.From, v.Start.Index+1)
		v.Skipped, v.Findings = slices.Delete(v.Skipped, at, at+1), append(v.Findings, f)
	}
	if err == nil && !f.OK && d.onAnotherEngine() {
		v.Findings[len(v.Findings)-1].Detail += "; on CometBFT run juno-comet reset instead, " +
			"because its files may have the wrong state hash too"
	}
	// A successful comparison names in Detail what it has left out.
	if err == nil && f.OK && f.Detail != "" {
		v.Skipped = append(v.Skipped, f.Detail)
		v.Findings[len(v.Findings)-1].Detail = "except " + f.Detail
	}
	return nil
}

// compareRestored completes the finding f about the interim state of a restored directory. That
// state has no earlier history to confirm. But state/ may have a part of it, which readers
// continue.
func (d *directory) compareRestored(f juno.Finding) (juno.Finding, error) {
	whole := filepath.Join(d.dir.Path, interim.WholeName)
	if names, _ := os.ReadDir(whole); len(names) > 0 {
		return d.compare(whole)
	}
	f.From = 1
	return f, nil
}

// onAnotherEngine reports whether the directory's settings name another consensus engine than
// Juno's own, such as CometBFT.
func (d *directory) onAnotherEngine() bool {
	settings, err := d.dir.Settings(os.LookupEnv)
	return err == nil && settings.Engine != datadir.OwnEngine
}

// compare replays the log in a temporary directory, and compares the result with the state in
// a folder. The replay runs at least to the proven head, or to that state's last entry.
func (d *directory) compare(folder string) (_ juno.Finding, err error) {
	scratch, err := tempdir.New()
	if err != nil {
		return juno.Finding{}, err
	}
	var ends []func() error
	defer func() {
		for _, end := range ends {
			err = errors.Join(err, end())
		}
		err = errors.Join(err, scratch.Remove())
	}()
	head := d.verdict.Head()
	// open gives CompareWithReplay the log and the base. With Held, opening the log fails unless it
	// still has the proven head.
	open := func() (db.Options, error) {
		log, err := wal.OpenReadOnly(wal.Options{
			FS: vfs.OS{}, Dir: d.dir.LogPath(), Cluster: d.members.Cluster(), Held: head,
		})
		if err != nil {
			return db.Options{}, err
		}
		ends = append(ends, log.Close)
		if log.Start() != d.verdict.Start {
			return db.Options{}, errMoved
		}
		o := db.Options{
			Genesis: d.dir.Genesis, Log: entryLog{log}, FreeBytes: vfs.OS{}.FreeBytes,
			Base: func() (*db.Base, error) { return d.replayBase(), nil },
		}
		if d.execution != nil {
			o.Observer = d.execution
		}
		return o, nil
	}
	return db.CompareWithReplay(d.ctx, folder, scratch.Path, head.Index, open)
}

// replayBase returns the snapshot that the execution begins with; nil for the genesis.
func (d *directory) replayBase() *db.Base {
	if d.base == nil {
		return nil
	}
	m := d.base.manifest
	elements := func(yield func(state.Element, error) bool) {
		s, err := snapshot.Open(d.ctx, d.base.listed, nil)
		if err != nil {
			yield(state.Element{}, err)
			return
		}
		defer s.Close()
		for e, err := range s.Elements() {
			if !yield(state.Element{Key: e.Key, Value: e.Value}, err) {
				return
			}
		}
	}
	return &db.Base{Pos: m.Pos, StateHash: m.StateHash, Elements: elements}
}

// entryLog is the db.Log of a replay. It offers only entries, because a replay stores nothing about
// certificates or the ends of epochs.
type entryLog struct{ *wal.Log }

// Archived implements db.Log.
func (entryLog) Archived() bool { return false }

// Epochs implements db.Log.
func (entryLog) Epochs() ([]juno.EpochChange, error) { return nil, nil }

// Certificates implements db.Log.
func (entryLog) Certificates(_, _ juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return func(func(*juno.QuorumCertificate, error) bool) {}
}
