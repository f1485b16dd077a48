package dataset

import (
	"bufio"
	"encoding/binary"
	"io"
	"math"
	"slices"

	"github.com/klauspost/compress/zstd"
	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

// The Parquet library trusts the files that it reads: a file of a hundred bytes can make it
// allocate all memory. So this file decodes untrusted files itself. It supports only what
// WriteParquet writes: optional columns, data pages of version 2, Zstandard, and one encoding for
// each type.

const (
	// footerBytesMax bounds a file's metadata. Each column of a row group takes about 200 bytes,
	// plus two bounds of up to boundsBytesMax. A row group has up to parquetGroupRows rows.
	footerBytesMax = 16 << 20
	// footerItemsMax bounds the total number of list items in the metadata. An item may take one
	// byte in the file, and several hundred in memory.
	footerItemsMax = 1 << 16
	// columnsMax bounds the columns of a file. It is well above what the widest table has.
	columnsMax = 100
	// pageHeaderBytesMax bounds the header of a page, which normally has about 30 bytes.
	pageHeaderBytesMax = 4 << 10
	// pagesBytesMax bounds the pages that are in memory, one of each column. A page has 256 KiB,
	// and up to 64 rows more, whose texts have up to 64 KiB.
	pagesBytesMax = 256 << 20
)

// pages is the state that the column readers of a file share.
type pages struct {
	bytes  int64 // an upper bound on the memory of their current pages
	unpack *zstd.Decoder
}

func newPages() (*pages, error) {
	d, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecodeAllCapLimit(true))
	return &pages{unpack: d}, err
}

// columnReader reads the values of a column in one row group.
type columnReader struct {
	all  *pages
	in   *bufio.Reader
	kind parquet.Kind
	size int   // the bytes of a value, or 0 if that varies
	rows int64 // the rows in the pages not loaded yet

	bytes   int64   // this reader's share of all.bytes
	packed  []byte  // the page as it is in the file
	defined []bool  // for each unread row of the page, whether it has a value
	levels  []bool  // the buffer that defined points into
	values  []byte  // the unread values of the page
	content []byte  // the buffer that values points into
	lengths []int32 // the length of each text of the page
	texts   int     // how many of lengths have been used
	bounds  bounds
}

// newColumn returns a reader for one column chunk, which has rows values of the given kind.
func (p *pages) newColumn(
	r io.ReaderAt, kind parquet.Kind, c *format.ColumnMetaData, rows int64,
) (*columnReader, error) {
	if c.Codec != format.Zstd || c.DictionaryPageOffset != 0 || c.NumValues != rows ||
		c.DataPageOffset < 0 || c.TotalCompressedSize < 0 {
		return nil, wrongf("column %.80q is not as juno dataset writes it", c.PathInSchema)
	}
	part := io.NewSectionReader(r, c.DataPageOffset, c.TotalCompressedSize)
	return &columnReader{
		all: p, in: bufio.NewReaderSize(part, 4*pageHeaderBytesMax), kind: kind,
		size: valueBytes[kind], rows: rows, bounds: newBounds(&c.Statistics),
	}, nil
}

// next returns the next value. It is valid until the next call.
func (c *columnReader) next() (parquet.Value, error) {
	for len(c.defined) == 0 {
		if err := c.load(); err != nil {
			return parquet.Value{}, err
		}
	}
	defined := c.defined[0]
	if c.defined = c.defined[1:]; !defined {
		c.bounds.nulls--
		return parquet.NullValue(), nil
	}
	size := c.size
	if size == 0 {
		size = int(c.lengths[c.texts])
		c.texts++
	}
	v := c.values[:size:size]
	c.values = c.values[size:]
	if !c.bounds.have(c.kind, v) { // rule: bounds-value
		return parquet.Value{}, wrongf("programs miss rows that are there: %s", hiding)
	}
	switch c.kind {
	case parquet.Int64:
		return parquet.Int64Value(int64(binary.LittleEndian.Uint64(v))), nil
	case parquet.Double:
		return parquet.DoubleValue(math.Float64frombits(binary.LittleEndian.Uint64(v))), nil
	case parquet.FixedLenByteArray:
		return parquet.FixedLenByteArrayValue(v), nil
	}
	return parquet.ByteArrayValue(v), nil
}

// valueBytes has the supported kinds of columns, and the size of their values. It is 0 if the size
// varies.
var valueBytes = map[parquet.Kind]int{
	parquet.Int64: 8, parquet.Double: 8, parquet.FixedLenByteArray: decimalBytes,
	parquet.ByteArray: 0,
}

// load reads the next page.
func (c *columnReader) load() error {
	h, err := c.header()
	if err != nil {
		return err
	}
	v2 := &h.DataPageHeaderV2.V
	rows, levels := int64(v2.NumValues), int(v2.DefinitionLevelsByteLength)
	packed, unpacked := int(h.CompressedPageSize), int(h.UncompressedPageSize)
	encoding := format.Plain
	if c.size == 0 {
		encoding = format.DeltaLengthByteArray
	}
	// Accept only the kind of page that WriteParquet writes, with sizes that fit together. The
	// definition levels come first and are not compressed, so both sizes include them.
	if h.Type != format.DataPageV2 || v2.Encoding != encoding ||
		v2.RepetitionLevelsByteLength != 0 || v2.IsCompressed.Valid && !v2.IsCompressed.V ||
		rows <= 0 || rows > c.rows || levels < 0 || levels > packed || levels > unpacked {
		return wrongf("a page is not as juno dataset writes it")
	}
	// Enforce the memory limit before anything is allocated. Count capacities, because the buffers
	// stay as large as the largest page so far. Each row takes one byte for its level and four for
	// its length.
	before := c.bytes
	c.bytes = int64(max(packed, cap(c.packed))) + int64(max(unpacked, cap(c.content))) +
		5*max(rows, int64(cap(c.levels))) // a level and a length for each
	if c.all.bytes += c.bytes - before; c.all.bytes > pagesBytesMax { // rule: parquet-pages
		return wrongf("its pages take more than %d bytes", pagesBytesMax)
	}
	c.rows -= rows
	c.packed = slices.Grow(c.packed[:0], packed)[:packed]
	if _, err := io.ReadFull(c.in, c.packed); err != nil {
		return wrongf("page: %w", err)
	}
	c.levels = slices.Grow(c.levels[:0], int(rows))
	var count int
	if c.levels, count = appendLevels(c.levels, c.packed[:levels], int(rows)); count < 0 {
		return wrongf("a page has not one level for each of its %d rows", rows)
	}
	c.content = slices.Grow(c.content[:0], unpacked-levels)
	content := c.content[: 0 : unpacked-levels]
	if c.values, err = c.all.unpack.DecodeAll(c.packed[levels:], content); err != nil {
		return wrongf("page: %w", err)
	}
	c.defined = c.levels
	if c.size == 0 {
		return c.loadLengths(count)
	}
	if len(c.values) != count*c.size {
		return wrongf("a page has %d bytes for %d values", len(c.values), count)
	}
	return nil
}

// header reads the header of a page.
func (c *columnReader) header() (*format.PageHeader, error) {
	if c.rows == 0 {
		return nil, wrongf("a column ends before the others")
	}
	head, err := c.in.Peek(pageHeaderBytesMax)
	if err != nil && err != io.EOF {
		return nil, err
	}
	n, ok := thriftBytesOf(head, 0)
	h := &format.PageHeader{}
	if ok {
		err = thrift.Unmarshal(&thrift.CompactProtocol{}, head[:n], h)
	}
	if !ok || err != nil || h.CompressedPageSize < 0 || h.UncompressedPageSize < 0 {
		return nil, wrongf("a page has no header")
	}
	_, err = c.in.Discard(n)
	return h, err
}

// appendLevels decodes the definition levels of a page, in Parquet's hybrid RLE encoding with a
// width of one bit. It appends for each row whether it has a value, and returns the number of
// values, or -1 if b does not encode that many rows.
func appendLevels(all []bool, b []byte, rows int) ([]bool, int) {
	count := 0
	for len(all) < rows {
		// Each run begins with a varint. Its lowest bit tells a repeated value (0) from packed bits
		// (1). The other bits are the number of rows or of packed bytes, which must not be 0.
		head, n := binary.Uvarint(b)
		if n <= 0 || len(b) == n || head < 2 {
			return nil, -1
		}
		b = b[n:]
		left := uint64(rows - len(all))
		if head&1 == 0 { // a run of one value
			if head>>1 > left {
				return nil, -1
			}
			for range head >> 1 {
				all = append(all, b[0] == 1)
				count += int(b[0] & 1)
			}
			b = b[1:]
			continue
		}
		if head>>1 > min((left+7)/8, uint64(len(b))) {
			return nil, -1
		}
		for range head >> 1 { // eight values in each byte
			for bit := 0; bit < 8 && len(all) < rows; bit++ {
				all = append(all, b[0]>>bit&1 == 1)
				count += int(b[0] >> bit & 1)
			}
			b = b[1:]
		}
	}
	return all, count
}

// loadLengths reads the lengths of the page's count texts, which precede the texts.
func (c *columnReader) loadLengths(count int) error {
	var ok bool
	c.texts = 0
	if c.lengths, c.values, ok = appendDeltas(c.lengths[:0], c.values, count); !ok {
		return wrongf("a page has not one length for each of its %d texts", count)
	}
	sum := int64(0)
	for _, n := range c.lengths {
		if sum += int64(n); n < 0 || sum > int64(len(c.values)) {
			return wrongf("a page has longer texts than bytes")
		}
	}
	if sum != int64(len(c.values)) { // rule: parquet-texts
		return wrongf("a page has %d bytes for texts of %d", len(c.values), sum)
	}
	return nil
}

// appendDeltas decodes exactly count numbers in the encoding DELTA_BINARY_PACKED, appends them, and
// returns the bytes that follow them.
func appendDeltas(all []int32, b []byte, count int) (_ []int32, rest []byte, ok bool) {
	const blockValues, parts = 128, 4 // the parameters that the library writes with
	w := &thriftWalk{rest: b}         // Thrift uses the same varints
	if w.uvarint() != blockValues || w.uvarint() != parts || w.uvarint() != uint64(count) {
		return nil, nil, false
	}
	// The first number is stored as it is. Each later block has the smallest difference between two
	// consecutive numbers, the bit width of each of its parts, and then the amounts by which the
	// differences exceed the smallest.
	last := zigzag(w.uvarint())
	all = slices.Grow(all, count)
	if count > 0 {
		all = append(all, int32(last))
	}
	for len(all) < count && !w.bad {
		least := zigzag(w.uvarint())
		widths := w.rest[:min(parts, len(w.rest))]
		w.skip(parts)
		for _, width := range widths {
			packed := w.rest
			if len(all) == count {
				break // parts without a value have no bytes
			}
			if width > 32 {
				return nil, nil, false
			}
			w.skip(uint64(width) * blockValues / parts / 8)
			for i := 0; i < blockValues/parts && len(all) < count && !w.bad; i++ {
				last += least + int64(bitsAt(packed, i*int(width), width))
				all = append(all, int32(last))
			}
		}
	}
	return all, w.rest, !w.bad
}

// zigzag decodes a signed number from the zigzag encoding: 0, 1, 2 and 3 stand for 0, -1, 1 and -2.
func zigzag(n uint64) int64 { return int64(n>>1) ^ -int64(n&1) }

// bitsAt returns the little-endian number of width bits, at most 32, that begins at bit at.
func bitsAt(b []byte, at int, width byte) uint64 {
	var word [8]byte
	copy(word[:], b[min(at/8, len(b)):])
	return binary.LittleEndian.Uint64(word[:]) >> (at % 8) & (1<<width - 1)
}
