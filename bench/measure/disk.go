package measure

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"syscall"
)

// blockBytes is the unit of st_blocks, whatever the file system's own block size is (stat(2)).
const blockBytes = 512

// DirBytes returns the bytes that the file system has allocated for everything below a
// directory. Holes in preallocated files do not count.
func DirBytes(dir string) (int64, error) {
	total := int64(0)
	err := filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		stat, ok := info.Sys().(*syscall.Stat_t)
		if !ok {
			return fmt.Errorf("measure: %s: no block count on this system", name)
		}
		total += stat.Blocks * blockBytes
		return nil
	})
	return total, err
}
