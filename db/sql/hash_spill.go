package sql

import (
	"hash/maphash"

	"juno/db/internal/vector"
	"juno/internal/sql/types"
)

// spilledRows is a hash table in a temporary file, for rows that exceed the memory. Only the bounds
// of its buckets are in memory. A bucket has the rows of several keys, which SQLite tells apart.
type spilledRows struct {
	rows *rowFile
	// starts has where each bucket begins. Until seal, it has the size of the bucket before.
	starts []int64
	seed   maphash.Seed
}

// bytesPerBucket is how much of the memory for hash tables gives one bucket.
const bytesPerBucket = 64

func (r *run) newSpilledRows() *spilledRows {
	buckets := max(1, r.hashBytesMax()/bytesPerBucket)
	return &spilledRows{r.newRowFile(), make([]int64, buckets+1), maphash.MakeSeed()}
}

// bucketOf returns the bucket of a key, or -1 if it equals nothing. ok is false if it cannot tell.
func (s *spilledRows) bucketOf(keys []hashKey, values []types.Value) (_ int, ok bool) {
	var hash uint64
	for i, v := range values {
		if v.IsNull() {
			return -1, true
		}
		ok = v.Class == types.Integer || v.Class == types.String
		if ok && keys[i].class == classExact {
			v.Text, ok = vector.CanonicalNumber(v.Text)
		}
		if !ok {
			return 0, false
		}
		parts := [3]uint64{hash, uint64(v.Int), maphash.String(s.seed, v.Text)}
		hash = maphash.Comparable(s.seed, parts)
	}
	return int(hash % uint64(len(s.starts)-1)), true
}

// add adds a row, whose last value becomes its bucket.
func (s *spilledRows) add(bucket int, row []types.Value) error {
	before := s.rows.size()
	err := s.rows.add(append(row, types.Int(int64(bucket))))
	s.starts[bucket+1] += s.rows.size() - before
	return err
}

// seal copies the rows to their buckets, in the order in which they were added.
func (s *spilledRows) seal() error {
	added, next := fileRows{of: s.rows, to: s.rows.size()}, int64(0)
	defer added.of.close()
	s.rows = s.rows.file.run.newRowFile()
	for i, size := range s.starts[1:] { // each becomes the end of its bucket as the rows are placed
		s.starts[i+1], next = next, next+size
	}
	for {
		if more, err := added.next(); !more {
			return err
		}
		end := &s.starts[added.row[len(added.row)-1].Int+1]
		if err := s.rows.file.write(added.encoded, *end); err != nil {
			return err
		}
		*end += int64(len(added.encoded))
	}
}
