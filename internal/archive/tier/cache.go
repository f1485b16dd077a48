package tier

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"juno"
	"juno/internal/sys/vfs"
)

// fileBytesMin is the least disk space that is counted for a file, since a chunk may be a single
// short entry.
const fileBytesMin = 4 << 10

// cache keeps the files of the chunks that were used last. They are never synced.
type cache struct {
	fsys     vfs.FS
	dir      string
	bytesMax int64

	mu     sync.Mutex
	chunks []*chunk // proven, ascending by their last entries
	bytes  int64    // of these, and of those that wait for their proof
	// clock counts the uses of the cache. It orders the chunks for eviction, and names their files.
	clock uint64
}

func newCache(fsys vfs.FS, dir string, bytesMax int64) *cache {
	c := &cache{fsys: fsys, dir: dir, bytesMax: bytesMax}
	c.clear()
	return c
}

// clear removes all files. What cannot be removed is left to the next start.
func (c *cache) clear() {
	names, _ := c.fsys.List(c.dir)
	for _, name := range names {
		_ = c.fsys.Remove(filepath.Join(c.dir, name))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.chunks, c.bytes = nil, 0
}

// search returns the position in c.chunks of the first chunk that ends at or after an entry, and
// whether it ends exactly there.
func (c *cache) search(index juno.Index) (int, bool) {
	return slices.BinarySearchFunc(c.chunks, index, func(k *chunk, index juno.Index) int {
		return cmp.Compare(k.last.Index, index)
	})
}

// has reports whether an entry is cached. That counts as a use of its chunk.
func (c *cache) has(index juno.Index) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.find(index) != nil
}

// acquire returns the chunk that has an entry, or nil. The chunk's file stays until the caller
// calls release, even if the chunk is evicted, replaced or discarded before that.
func (c *cache) acquire(index juno.Index) *chunk {
	c.mu.Lock()
	defer c.mu.Unlock()
	k := c.find(index)
	if k != nil {
		k.readers++
	}
	return k
}

// release ends a read of a chunk that acquire has returned.
func (c *cache) release(k *chunk) {
	c.mu.Lock()
	defer c.mu.Unlock()
	k.readers--
	c.deleteIfUnused(k)
}

// find returns the chunk that has an entry, or nil. The caller holds c.mu.
func (c *cache) find(index juno.Index) *chunk {
	i, _ := c.search(index)
	if i == len(c.chunks) || c.chunks[i].after.Index >= index {
		return nil
	}
	c.clock++
	c.chunks[i].used = c.clock
	return c.chunks[i]
}

// write makes space for a chunk and writes its file. After a success, the caller must call either
// publish or discard.
func (c *cache) write(k *chunk, data []byte) error {
	c.mu.Lock()
	c.clock++
	k.path = filepath.Join(c.dir, strconv.FormatUint(c.clock, 10))
	k.bytes = int64(max(len(data), fileBytesMin))
	c.bytes += k.bytes
	c.evict()
	c.mu.Unlock()
	err := c.fsys.MkdirAll(c.dir)
	var f vfs.File
	if err == nil {
		f, err = c.fsys.Create(k.path)
	}
	if err == nil {
		_, err = f.Write(data)
		err = cmp.Or(err, f.Close())
	}
	if err != nil {
		c.discard(k)
		return fmt.Errorf("write the cache: %w", err)
	}
	return nil
}

// evict removes the chunks that were used least recently, until the cache is within its limit or
// has only unpublished chunks. The caller holds c.mu.
func (c *cache) evict() {
	for c.bytes > c.bytesMax {
		var oldest *chunk
		for _, k := range c.chunks {
			if oldest == nil || k.used < oldest.used {
				oldest = k
			}
		}
		if oldest == nil {
			return
		}
		c.remove(oldest)
	}
}

// publish lets readers find a chunk that is proven. It replaces a chunk with the same last entry.
func (c *cache) publish(k *chunk) {
	c.mu.Lock()
	defer c.mu.Unlock()
	i, known := c.search(k.last.Index)
	if known {
		c.remove(c.chunks[i])
	}
	c.clock++
	k.used, c.chunks = c.clock, slices.Insert(c.chunks, i, k)
}

// discard removes a chunk, published or not.
func (c *cache) discard(k *chunk) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.remove(k)
}

// remove takes a chunk out of the cache. A second call for the same chunk does no harm. The caller
// holds c.mu.
func (c *cache) remove(k *chunk) {
	if i, known := c.search(k.last.Index); known && c.chunks[i] == k {
		c.chunks = slices.Delete(c.chunks, i, i+1)
	}
	c.bytes, k.bytes = c.bytes-k.bytes, 0
	c.deleteIfUnused(k)
}

// deleteIfUnused deletes the file of a chunk that has been removed and has no readers. The caller
// holds c.mu.
func (c *cache) deleteIfUnused(k *chunk) {
	if k.bytes == 0 && k.readers == 0 {
		// If this fails, clear removes the file later.
		_ = c.fsys.Remove(k.path)
	}
}
