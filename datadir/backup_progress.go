package datadir

import "juno/internal/sys/vfs"

// countingFS reports the bytes that vfs.Copy writes. One goroutine uses it.
type countingFS struct {
	vfs.FS
	bytes    int64
	progress func(bytes int64)
}

// Create implements vfs.FS.
func (c *countingFS) Create(path string) (vfs.File, error) {
	f, err := c.FS.Create(path)
	if err != nil {
		return nil, err
	}
	return countingFile{f, c}, nil
}

type countingFile struct {
	vfs.File
	counter *countingFS
}

// WriteAt implements io.WriterAt.
func (f countingFile) WriteAt(b []byte, at int64) (int, error) {
	n, err := f.File.WriteAt(b, at)
	f.counter.bytes += int64(n)
	f.counter.progress(f.counter.bytes)
	return n, err
}
