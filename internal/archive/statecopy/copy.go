package statecopy

import (
	"context"
	"errors"
	"iter"
	"os"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/directory/rejection"
	"juno/internal/sys/owner"
	"juno/internal/sys/vfs"
	"juno/wal"
)

// ErrUnfit means that a state does not agree with the log which it should continue.
var ErrUnfit = errors.New("its state does not fit the restored log")

// Copy is a copy of a state that Check has found intact.
type Copy struct {
	Path string
	// First is the first entry after which the state can be read.
	First juno.Index
	// Log is an open log that continues the state.
	Log *wal.Log
}

// Dropped returns the last entry that a directory's log has dropped. It returns 0 if there is none,
// or if the log cannot be read.
func Dropped(dir *datadir.Directory) juno.Index {
	log, err := wal.OpenReader(vfs.OS{}, dir.LogPath(), dir.Genesis.ID())
	if err != nil {
		return 0
	}
	defer log.Close()
	return log.Start().Index
}

// Take copies the state of a directory, whose node may be running, to a new folder. The log must be
// read afterwards, so that the state is not ahead of it.
func Take(from *datadir.Directory, to string) error {
	if _, rejected := rejection.Read(vfs.OS{}, from.Path); rejected {
		return rejection.Err(from.Path)
	}
	if err := db.CopyState(from.StatePath(), to); err != nil {
		return errors.Join(err, os.RemoveAll(to))
	}
	return errors.Join(owner.Inherit(to), owner.InheritAll(to))
}

// Check reads the whole of a state that Take has made, and compares its position with a log. It
// returns db.ErrBehind if the log has dropped entries that the state needs.
func Check(ctx context.Context, path string, g *juno.Genesis, log *wal.Log) (*Copy, error) {
	first, err := db.CheckState(ctx, db.Options{
		Dir: path, Genesis: g, Log: entryLog{log}, FreeBytes: vfs.OS{}.FreeBytes,
	})
	if err != nil {
		return nil, err
	}
	return &Copy{Path: path, First: first, Log: log}, nil
}

// entryLog is the db.Log of a state that answers no query, and so needs no certificates.
type entryLog struct{ *wal.Log }

// Archived implements db.Log.
func (entryLog) Archived() bool { return false }

// Epochs implements db.Log.
func (entryLog) Epochs() ([]juno.EpochChange, error) { return nil, nil }

// Certificates implements db.Log.
func (entryLog) Certificates(_, _ juno.Index) iter.Seq2[*juno.QuorumCertificate, error] {
	return func(func(*juno.QuorumCertificate, error) bool) {}
}
