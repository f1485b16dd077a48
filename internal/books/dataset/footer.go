package dataset

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"

	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

// Query engines skip the parts of a file whose bounds exclude the value that they look for. The
// library compares DECIMAL values as if they were unsigned, so its bounds are wrong if some values
// are negative, and queries would miss rows. This file therefore rewrites the footer, without
// bounds for decimals and without page indexes.

// boundsBytesMax is the length of the longest value that is kept as a bound of a row group. Longer
// values would make the footer large.
const boundsBytesMax = 256

// magic begins and ends a Parquet file.
const magic = "PAR1"

// footerWriter receives the library's output, and passes it on with a rewritten footer. It can also
// put row groups from another file first.
type footerWriter struct {
	to   io.Writer
	at   int64         // bytes that the library has written before the tail
	tail *bytes.Buffer // what comes after the last row group; nil until then

	copied []format.RowGroup // the row groups that precede the library's
	shift  int64             // their size in bytes
	skip   int               // bytes of the library's magic that are still to be left out
}

// beginWith makes the output begin with row groups from another file. content is that file from its
// first byte to the end of these groups. It includes the magic, so the magic that the library
// writes is left out.
func (f *footerWriter) beginWith(groups []format.RowGroup, content []byte) error {
	if len(groups) == 0 {
		return nil
	}
	f.copied, f.shift, f.skip = groups, int64(len(content)-len(magic)), len(magic)
	_, err := f.to.Write(content)
	return err
}

// Write implements io.Writer.
func (f *footerWriter) Write(b []byte) (int, error) {
	if f.tail != nil {
		return f.tail.Write(b)
	}
	return f.forward(b)
}

// forward writes b to the destination, without the first f.skip bytes.
func (f *footerWriter) forward(b []byte) (int, error) {
	skipped := min(f.skip, len(b))
	n, err := f.to.Write(b[skipped:])
	f.at, f.skip = f.at+int64(skipped+n), f.skip-skipped
	return skipped + n, err
}

// addCopied inserts the copied row groups at the front of the footer's list, and shifts the offsets
// of the others.
func (f *footerWriter) addCopied(footer *format.FileMetaData) {
	for i := range footer.RowGroups {
		g := &footer.RowGroups[i]
		g.FileOffset += f.shift
		g.Ordinal += int16(len(f.copied))
		for j := range g.Columns {
			g.Columns[j].MetaData.DataPageOffset += f.shift
		}
	}
	for i := range f.copied {
		footer.NumRows += f.copied[i].NumRows
	}
	footer.RowGroups = slices.Insert(footer.RowGroups, 0, f.copied...)
}

// close closes out, the library's writer that writes to f. It holds back the page indexes and the
// footer that out then writes, and writes the rewritten footer in their place.
func (f *footerWriter) close(out interface {
	io.Closer
	Flush() error
},
) error {
	if err := out.Flush(); err != nil {
		return err
	}
	f.tail = &bytes.Buffer{}
	if err := out.Close(); err != nil {
		return err
	}
	b := f.tail.Bytes()
	// A file ends with the footer, the footer's length and the magic. end becomes the offset of the
	// footer in b, and the loop below lowers it to the offset of the first page index.
	end := len(b) - trailerBytes
	end -= int(binary.LittleEndian.Uint32(b[end:]))
	footer, protocol := format.FileMetaData{}, &thrift.CompactProtocol{}
	if err := thrift.Unmarshal(protocol, b[end:len(b)-trailerBytes], &footer); err != nil {
		return err
	}
	for _, g := range footer.RowGroups {
		for i := range g.Columns {
			c := &g.Columns[i]
			end = min(end, int(c.ColumnIndexOffset-f.at)) // indexes stand before the footer
			c.ColumnIndexOffset, c.ColumnIndexLength = 0, 0
			c.OffsetIndexOffset, c.OffsetIndexLength = 0, 0
			s := &c.MetaData.Statistics
			if c.MetaData.Type == format.FixedLenByteArray ||
				max(len(s.MinValue), len(s.MaxValue)) > boundsBytesMax {
				s.MinValue, s.MaxValue = nil, nil
			}
		}
	}
	f.addCopied(&footer)
	changed, err := thrift.Marshal(protocol, &footer)
	if err != nil {
		return err
	}
	b = append(b[:end:end], changed...)
	b = append(binary.LittleEndian.AppendUint32(b, uint32(len(changed))), magic...)
	_, err = f.forward(b)
	return err
}
