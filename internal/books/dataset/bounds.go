package dataset

import (
	"bytes"
	"encoding/binary"
	"math"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/format"
)

// Query engines skip the row groups whose bounds exclude the value that they look for. Wrong bounds
// therefore hide rows from a query, although a full scan finds them all. So the verifier checks
// every value against its bounds.

// hiding is the end of the error message for a file with wrong or unverifiable bounds.
const hiding = "what the file says of its least and greatest values does not fit, or is more " +
	"than juno dataset writes; older versions wrote such files: write the dataset again, to " +
	"another place"

// plain reports whether a column chunk has no metadata for skipping rows other than the bounds that
// are verified: no page index, no Bloom filter, no bounds in the deprecated fields, and no bounds
// of decimals.
func plain(c *format.ColumnChunk) bool {
	s := &c.MetaData.Statistics
	return c.ColumnIndexOffset == 0 && c.OffsetIndexOffset == 0 &&
		c.MetaData.BloomFilterOffset == 0 && s.Min == nil && s.Max == nil &&
		(c.MetaData.Type != format.FixedLenByteArray || s.MinValue == nil && s.MaxValue == nil)
}

// bounds are the statistics that the footer declares for one column in a row group.
type bounds struct {
	least, greatest []byte // nil if the file has none
	nulls           int64  // the declared NULLs that have not been read yet
}

func newBounds(s *format.Statistics) bounds {
	return bounds{least: s.MinValue, greatest: s.MaxValue, nulls: s.NullCount}
}

// have reports whether a value is within the bounds.
func (b *bounds) have(kind parquet.Kind, v []byte) bool {
	return (b.least == nil || ordered(kind, b.least, v)) &&
		(b.greatest == nil || ordered(kind, v, b.greatest))
}

// ordered reports whether a <= b, for two encoded values of a kind. It also returns true if either
// is NaN.
func ordered(kind parquet.Kind, a, b []byte) bool {
	if kind == parquet.ByteArray {
		return bytes.Compare(a, b) <= 0
	}
	if len(a) != 8 || len(b) != 8 {
		return false
	}
	x, y := binary.LittleEndian.Uint64(a), binary.LittleEndian.Uint64(b)
	if kind == parquet.Double {
		return !(math.Float64frombits(x) > math.Float64frombits(y)) // NaN has no order
	}
	return int64(x) <= int64(y)
}
