package wal

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/sys/folder"
	"juno/internal/sys/vfs"
)

// copiesMax limits the attempts of Copy.
const copiesMax = 5

// Copy copies a log, which another process may be writing, to a directory that is empty or absent.
// It refuses any other directory with an error that wraps fs.ErrExist. It returns the start and the
// tip of the copy, which holds everything that was durable before the call. Concurrent appends do
// no harm. A concurrent truncate or Drop can spoil the copy, so after an error Copy removes the
// copy and starts again, for at most five attempts.
func Copy(fsys vfs.FS, from, to string, cluster juno.ClusterID) (start, tip juno.Pos, err error) {
	switch names, err := fsys.List(to); {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return start, tip, err
	case len(names) > 0:
		return start, tip, fmt.Errorf("wal: copy to %s, which is not empty: %w", to, fs.ErrExist)
	}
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

// copyOnce makes one attempt. It copies DURABLE and the segments, and no other files. It then gives
// the copy its own TIP, and opens the copy to check it.
func copyOnce(
	fsys vfs.FS, from, to string, cluster juno.ClusterID,
) (start, tip juno.Pos, err error) {
	if err := vfs.MkdirAllSync(fsys, to); err != nil {
		return start, tip, err
	}
	// Copy DURABLE first. If it were newer than the copied segments, their end would count as
	// missing.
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
	if err := createTip(fsys, to, cluster); err != nil {
		return start, tip, err
	}
	r, err := OpenReader(fsys, to, cluster)
	if err != nil {
		return start, tip, err
	}
	return r.Start(), r.Tip(), r.Close()
}

// cutToStored truncates the copy to the bytes that are on the original's device. A power failure
// could take the others from the original, which would then continue with different entries.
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

// createTip writes the file TIP of a finished copy. Without it, damage to any record of the last
// segment would leave the end of the copy unknown (Log.TailLost). The original's TIP would not do,
// because it may describe more or less than was copied.
func createTip(fsys vfs.FS, dir string, cluster juno.ClusterID) error {
	c, err := load(fsys, dir, cluster)
	if err != nil {
		return err
	}
	v := c.view()
	return vfs.WriteFile(fsys, filepath.Join(dir, tipName), appendTipCopy(nil, &tipCopy{
		closed: true, start: v.start, header: v.last().header, states: v.stateRecords(),
		summary: v.index.summarize(c.parser.end-c.parser.footerBytes, v.tip),
	}))
}
