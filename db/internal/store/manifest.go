package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/pb"
	"google.golang.org/protobuf/proto"

	"juno/internal/sys/vfs"
)

// Badger's manifest consists of a header and a list of change sets. Each set has its length (4),
// its CRC-32C (4) and a message. A flush appends a set that creates a table. A compaction appends a
// set that also deletes its inputs. The first set lists the tables that existed when the file was
// written. That list is empty until badger rewrites the file, which it does only after a process
// has deleted more than 10,000 tables.
const manifestHeadBytes, changeSetHeadBytes = 8, 8

// manifest is the content of a manifest file. It is empty for a new store.
type manifest []byte

// readManifest returns the manifest of the store in dir, or nil if the store has none yet.
func readManifest(dir string) (m manifest, err error) {
	err = vfs.Patiently(func() (err error) {
		m, err = os.ReadFile(filepath.Join(dir, ManifestName))
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return m, err
}

// tableChanges summarizes consecutive change sets.
type tableChanges struct {
	// end is the offset after the last complete set.
	end int
	// compactions counts the sets that delete a table.
	compactions int
	// outputs counts the tables that those compactions have created.
	outputs int
	// created has the numbers of all new tables.
	created []uint64
	// merged has the numbers of the new tables below level 0, which only a compaction creates.
	merged []uint64
	// listed describes the tables in created, in the same order.
	listed []listedTable
	// deleted has the numbers of the tables that the sets delete.
	deleted []uint64
}

// listedTable is the manifest's description of a table.
type listedTable struct {
	id          uint64
	level       uint32
	compression options.CompressionType
}

// remaining returns the new tables that were not deleted again.
func (c *tableChanges) remaining() map[uint64]listedTable {
	all := make(map[uint64]listedTable, len(c.listed))
	for _, t := range c.listed {
		all[t.id] = t
	}
	for _, id := range c.deleted {
		delete(all, id)
	}
	return all
}

// changes summarizes the change sets from the offset from on. It ignores an incomplete last set,
// which is still being appended or was left by a crash.
func (m manifest) changes(from int) tableChanges {
	c := tableChanges{end: min(max(from, manifestHeadBytes), len(m))}
	for len(m)-c.end >= changeSetHeadBytes {
		head, body := m[c.end:], m[c.end+changeSetHeadBytes:]
		length := binary.BigEndian.Uint32(head)
		var set pb.ManifestChangeSet
		if uint64(length) > uint64(len(body)) ||
			crc32.Checksum(body[:length], castagnoli) != binary.BigEndian.Uint32(head[4:]) ||
			proto.Unmarshal(body[:length], &set) != nil {
			break
		}
		c.add(set.Changes)
		c.end += changeSetHeadBytes + int(length)
	}
	return c
}

// add adds one change set to the summary.
func (c *tableChanges) add(set []*pb.ManifestChange) {
	before := len(c.created)
	for _, change := range set {
		if change.Op != pb.ManifestChange_CREATE {
			c.deleted = append(c.deleted, change.Id)
			continue
		}
		c.listed = append(c.listed,
			listedTable{change.Id, change.Level, options.CompressionType(change.Compression)})
		c.created = append(c.created, change.Id)
		if change.Level > 0 {
			c.merged = append(c.merged, change.Id)
		}
	}
	// A set that does not only create tables deletes some, and so comes from a compaction.
	if created := len(c.created) - before; created < len(set) {
		c.compactions++
		c.outputs += created
	}
}

// since summarizes the changes that were made after the manifest had the content earlier.
func (m manifest) since(earlier manifest) tableChanges {
	if bytes.HasPrefix(m, earlier) {
		return m.changes(len(earlier))
	}
	// Badger has rewritten the file, which only a compaction does. So count one compaction, whose
	// outputs are the tables below level 0 that the earlier manifest did not have. Outputs in level
	// 0 cannot be counted, because they look like flushes.
	c := m.changes(0)
	known := slices.Sorted(slices.Values(earlier.changes(0).created))
	c.compactions, c.outputs = 1, 0
	for _, id := range c.merged {
		if _, found := slices.BinarySearch(known, id); !found {
			c.outputs++
		}
	}
	return c
}

// skipsTable reports whether, after the offset from, badger has given a number to a table that it
// never listed, and has then listed a higher number. That is the trace of a lost table, but also of
// a failed flush or of a crash during a compaction.
func (m manifest) skipsTable(from int) bool {
	if len(m) < manifestHeadBytes+changeSetHeadBytes {
		return false
	}
	// first is the end of the first change set. That set lists only the tables that existed when
	// the file was written, so its numbers may have gaps, and it is never examined.
	first := manifestHeadBytes + changeSetHeadBytes +
		int(binary.BigEndian.Uint32(m[manifestHeadBytes:]))
	// known is the highest number before the examined part. Badger numbers new tables
	// consecutively, so the later numbers should be known+1, known+2, and so on without a gap.
	known := slices.Max(append(m[:min(max(from, first), len(m))].changes(0).created, 0))
	later := slices.DeleteFunc(m.changes(0).created, func(id uint64) bool { return id <= known })
	slices.Sort(later)
	later = slices.Compact(later)
	return len(later) > 0 && later[len(later)-1] != known+uint64(len(later))
}
