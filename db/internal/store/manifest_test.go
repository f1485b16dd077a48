package store

import (
	"encoding/binary"
	"hash/crc32"
	"slices"
	"testing"

	"github.com/dgraph-io/badger/v4/pb"
	"google.golang.org/protobuf/proto"
)

func appendChangeSet(t *testing.T, m manifest, changes ...*pb.ManifestChange) manifest {
	b, err := proto.Marshal(&pb.ManifestChangeSet{Changes: changes})
	if err != nil {
		t.Fatal(err)
	}
	m = binary.BigEndian.AppendUint32(slices.Clip(m), uint32(len(b)))
	return append(binary.BigEndian.AppendUint32(m, crc32.Checksum(b, castagnoli)), b...)
}

func TestManifestChanges(t *testing.T) {
	create := func(id uint64, level uint32) *pb.ManifestChange {
		return &pb.ManifestChange{Id: id, Op: pb.ManifestChange_CREATE, Level: level}
	}
	remove := func(id uint64) *pb.ManifestChange {
		return &pb.ManifestChange{Id: id, Op: pb.ManifestChange_DELETE}
	}
	head := make(manifest, manifestHeadBytes)
	flushed := appendChangeSet(t, appendChangeSet(t, head), create(1, 0))
	compacted := appendChangeSet(t, flushed, create(2, 6), create(4, 6), remove(1))
	later := appendChangeSet(t, compacted, create(3, 0))
	rewritten := appendChangeSet(t, head, create(4, 6), create(5, 0), create(7, 6))
	skipping := appendChangeSet(t, rewritten, create(9, 0))
	for name, c := range map[string]struct {
		now, earlier         manifest
		compactions, outputs int
		skips                bool
	}{
		"a flush":                {flushed, nil, 0, 0, false},
		"an incomplete set":      {compacted[:len(compacted)-1], flushed, 0, 0, false},
		"a skipped number":       {compacted, flushed, 1, 2, true},
		"a flush that overtakes": {later, flushed, 1, 2, false},
		"a rewritten file":       {rewritten, later, 1, 1, false},
		"a skip after a rewrite": {skipping, rewritten, 0, 0, true},
	} {
		got := c.now.since(c.earlier)
		if got.compactions != c.compactions || got.outputs != c.outputs ||
			c.now.skipsTable(0) != c.skips {
			t.Errorf("%s: %+v, skips a table: %t", name, got, c.now.skipsTable(0))
		}
	}
}

func FuzzAuditRecord(f *testing.F) {
	f.Add(appendAuditRecord(nil, auditRecord{length: 4711, sum: 7, built: 3}))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := parseAuditRecord(b)
		if again := appendAuditRecord(nil, r); err == nil && !slices.Equal(again, b) {
			t.Errorf("%x is written as %x", b, again)
		}
		manifest(b).skipsTable(0)
	})
}
