package wal

import (
	"errors"
	"path/filepath"

	"juno"
	"juno/internal/storage/folder"
	"juno/vfs"
)

// copiesMax bounds how often Copy begins anew.
const copiesMax = 5

// Copy copies a log that may be open elsewhere to a directory that does not exist. In the copy,
// whose ends are returned, is everything that was durable before. What is written meanwhile does no
// harm; where the log's owner cuts it or drops its beginning, it is copied again.
func Copy(fsys vfs.FS, from, to string, cluster juno.ClusterID) (start, tip juno.Pos, err error) {
	for range copiesMax {
		if start, tip, err = copyOnce(fsys, from, to, cluster); err == nil {
			return start, tip, nil
		}
		if errRemove := folder.Remove(fsys, to); errRemove != nil {
			return start, tip, errRemove
		}
	}
	return start, tip, err
}

func copyOnce(
	fsys vfs.FS, from, to string, cluster juno.ClusterID,
) (start, tip juno.Pos, err error) {
	if err := vfs.MkdirAllSync(fsys, to); err != nil {
		return start, tip, err
	}
	// First what says how much is durable: with one that is newer than the segments, their end
	// would count as missing.
	err = vfs.Copy(fsys, filepath.Join(from, markerName), filepath.Join(to, markerName))
	if err != nil {
		return start, tip, err
	}
	err = folder.Copy(fsys, from, to, func(from, to string) error {
		if _, ok := parseSegmentName(filepath.Base(from)); !ok {
			return nil
		}
		return vfs.Copy(fsys, from, to)
	})
	if err != nil {
		return start, tip, err
	}
	if err := cutToStored(fsys, from, to, cluster); err != nil {
		return start, tip, err
	}
	r, err := OpenReader(fsys, to, cluster)
	if err != nil {
		return start, tip, err
	}
	return r.Start(), r.Tip(), r.Close()
}

// cutToStored cuts off the end of a copy that a power failure would take from the original, which
// would then go on with other entries.
func cutToStored(fsys vfs.FS, from, to string, cluster juno.ClusterID) error {
	c, err := load(fsys, to, cluster)
	if err != nil {
		return err
	}
	end, err := c.storedEnd(fsys, segmentPath(from, c.last().number()))
	if err != nil || end == c.parser.end {
		return err
	}
	f, err := fsys.OpenReadWrite(c.last().path)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(end), f.Sync(), f.Close())
}
