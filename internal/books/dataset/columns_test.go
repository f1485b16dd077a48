package dataset

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"

	"juno"
	"juno/internal/test/testenv"
)

// someTable returns a table with values of every type, many of them NULL, and its file.
func someTable(t *testing.T, random *rand.Rand, rows int) []byte {
	t.Helper()
	columns := []juno.Column{
		{Name: "text", Kind: juno.Text},
		{Name: "amount", Kind: juno.Exact},
		{Name: "index", Kind: juno.Integer},
		{Name: "rate", Kind: juno.Float},
		{Name: "at", Kind: juno.Instant},
		{Name: "none", Kind: juno.Text},
	}
	table := &juno.FixedRows{Shape: columns}
	nulls := random.IntN(4)
	for range rows {
		row := []juno.Value{
			{Kind: juno.Text, Text: strings.Repeat("x", random.IntN(1<<random.IntN(11)))},
			exact(juno.NewAmount(random.Int64() >> random.IntN(63)).String()),
			{Kind: juno.Integer, Integer: random.Int64() - random.Int64()},
			{Kind: juno.Float, Float: random.NormFloat64()},
			{Kind: juno.Text, Text: juno.Millis(random.Int64N(1 << 42)).String()},
			{},
		}
		for i := range row {
			if random.IntN(4) < nulls {
				row[i] = juno.Value{}
			}
		}
		table.Cells = append(table.Cells, row)
	}
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: 9}, table); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// What WriteParquet writes is read as the library reads it.
func TestColumns(t *testing.T) {
	testenv.Slow(t)
	random := rand.New(rand.NewPCG(15, 4))
	for _, rows := range []int{0, 1, 7, 63, 64, 65, 129, 1000, 3000, parquetGroupRows + 100} {
		file := someTable(t, random, rows)
		_, want := parquetBack(t, file)
		in, err := openParquet(bytes.NewReader(file), int64(len(file)))
		if err != nil {
			t.Fatal(err)
		}
		for i := range want {
			row, err := in.row()
			if err != nil || len(row) != len(want[i]) {
				t.Fatalf("row %d of %d: %v, %v", i, rows, row, err)
			}
			for j := range row {
				if got := row[j].String(); got != want[i][j] {
					t.Fatalf("row %d of %d, column %d: %.80q, want %.80q", i, rows, j, got,
						want[i][j])
				}
			}
		}
		if row, err := in.row(); row != nil || err != nil {
			t.Errorf("after %d rows: %v, %v", rows, row, err)
		}
	}
}

// Texts may be as long as commands, and stand in no header.
func TestLongTexts(t *testing.T) {
	table := &juno.FixedRows{Shape: []juno.Column{{Name: "text", Kind: juno.Text}}}
	for i := range 30 {
		text := strings.Repeat(string(rune('a'+i%26)), juno.CommandTextBytesMax)
		table.Add(juno.Value{Kind: juno.Text, Text: text})
	}
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: 9}, table); err != nil {
		t.Fatal(err)
	}
	in, err := openParquet(bytes.NewReader(file.Bytes()), int64(file.Len()))
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range table.Cells {
		got, err := in.row()
		if err != nil || string(got[0].ByteArray()) != want[0].Text {
			t.Fatalf("row %d: %v", i, err)
		}
	}
}

// memoryMax is what a hostile file may take: its pages, and as much again, since memory is counted
// that was given back.
const memoryMax = 2 * pagesBytesMax

// readHostile reads a file, and wants an error that calls it wrong, or none, and little memory.
func readHostile(t *testing.T, what string, file []byte) error {
	t.Helper()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	in, err := openParquet(bytes.NewReader(file), int64(len(file)))
	for row := (parquet.Row{}); err == nil && row != nil; {
		row, err = in.row()
	}
	runtime.ReadMemStats(&after)
	if took := after.TotalAlloc - before.TotalAlloc; took > memoryMax {
		t.Fatalf("%s: took %d bytes", what, took)
	}
	if err != nil && !errors.Is(err, errWrong) {
		t.Fatalf("%s: %v", what, err)
	}
	return err
}

// Any bytes changed, a file takes little memory, and makes no panic.
func TestChangedColumns(t *testing.T) {
	testenv.Slow(t)
	random := rand.New(rand.NewPCG(15, 5))
	file := someTable(t, random, 300)
	footer := int(binary.LittleEndian.Uint32(file[len(file)-8:])) + 8
	for range 3_000 {
		changed := bytes.Clone(file)
		for range 1 + random.IntN(3) {
			at := random.IntN(len(file))
			if random.IntN(2) == 0 {
				at = len(file) - 1 - random.IntN(footer)
			}
			changed[at] = []byte{0, 1, 0x7f, 0x80, 0xff, byte(random.Uint32())}[random.IntN(6)]
		}
		_ = readHostile(t, "changed", changed)
	}
}

// A page of one column, as somebody makes it who wants to take all memory.
func TestHostilePages(t *testing.T) {
	var file bytes.Buffer
	table := &juno.FixedRows{
		Shape: []juno.Column{{Name: "text", Kind: juno.Text}},
		Cells: [][]juno.Value{{{Kind: juno.Text, Text: "x"}}},
	}
	if _, err := WriteParquet(&file, Table{Decimals: 9}, table); err != nil {
		t.Fatal(err)
	}
	packer, err := zstd.NewWriter(nil)
	if err != nil {
		t.Fatal(err)
	}
	const many = 1<<31 - 1
	uvarints := func(all ...uint64) (b []byte) {
		for _, n := range all {
			b = binary.AppendUvarint(b, n)
		}
		return b
	}
	one := uvarints(128, 4, 1, 2)
	for what, page := range map[string]struct {
		levels, content []byte
		packed          []byte // instead of content
		change          func(*format.PageHeader)
		right           bool
	}{
		"right":         {levels: []byte{2, 1}, content: append(one, 'x'), right: true},
		"long run":      {levels: append(uvarints(2*many), 1), content: append(one, 'x')},
		"long packed":   {levels: append(uvarints(2*many+1), 1), content: append(one, 'x')},
		"many lengths":  {levels: []byte{2, 1}, content: append(uvarints(128, 4, many, 2), 'x')},
		"large blocks":  {levels: []byte{2, 1}, content: append(uvarints(many, 1, 1, 2), 'x')},
		"long text":     {levels: []byte{2, 1}, content: append(uvarints(128, 4, 1, many), 'x')},
		"padded":        {levels: []byte{2, 1}, content: append(one, "xy"...)},
		"negative text": {levels: []byte{2, 1}, content: append(uvarints(128, 4, 1, 1), 'x')},
		"unpacks to a gigabyte": {
			levels: []byte{2, 1}, packed: longFrame(1 << 30),
			change: func(h *format.PageHeader) { h.UncompressedPageSize = 100 },
		},
		"says so": {
			levels: []byte{2, 1}, content: append(one, 'x'),
			change: func(h *format.PageHeader) { h.UncompressedPageSize = many },
		},
		"is so long": {
			levels: []byte{2, 1}, content: append(one, 'x'),
			change: func(h *format.PageHeader) { h.CompressedPageSize = many },
		},
		"has many rows": {
			levels: []byte{2, 1}, content: append(one, 'x'),
			change: func(h *format.PageHeader) { h.DataPageHeaderV2.V.NumValues = many },
		},
	} {
		if page.packed == nil {
			page.packed = packer.EncodeAll(page.content, nil)
		}
		size := len(page.levels) + len(page.content)
		err := readHostile(t, what, withPage(t, file.Bytes(), page.levels, page.packed, size,
			page.change))
		if (err == nil) != page.right {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// Pages that are large one after the other, each in another column, are in memory together.
func TestLargePages(t *testing.T) {
	testenv.Slow(t)
	packer, err := zstd.NewWriter(nil)
	if err != nil {
		t.Fatal(err)
	}
	levels := []byte{2, 1}
	page := func(size int) []byte {
		content := binary.AppendUvarint([]byte{128, 1, 4, 1}, uint64(2*size))
		content = append(content, make([]byte, size)...)
		packed := packer.EncodeAll(content, nil)
		head, err := thrift.Marshal(&thrift.CompactProtocol{}, &format.PageHeader{
			Type:                 format.DataPageV2,
			CompressedPageSize:   int32(len(levels) + len(packed)),
			UncompressedPageSize: int32(len(levels) + len(content)),
			DataPageHeaderV2: thrift.New(format.DataPageHeaderV2{
				NumValues: 1, NumRows: 1, Encoding: format.DeltaLengthByteArray,
				DefinitionLevelsByteLength: int32(len(levels)),
			}),
		})
		if err != nil {
			t.Fatal(err)
		}
		return append(append(head, levels...), packed...)
	}
	const count = 3
	small, large := page(1), page(pagesBytesMax/count+1)
	all, err := newPages()
	if err != nil {
		t.Fatal(err)
	}
	var columns []*columnReader
	for i := range count {
		rows := slices.Repeat([][]byte{small}, count)
		rows[i] = large
		text := slices.Concat(rows...)
		c, err := all.newColumn(bytes.NewReader(text), parquet.ByteArray, &format.ColumnMetaData{
			Codec: format.Zstd, NumValues: count, TotalCompressedSize: int64(len(text)),
		}, count)
		if err != nil {
			t.Fatal(err)
		}
		columns = append(columns, c)
	}
	for row := range count {
		for i, c := range columns {
			_, err := c.next()
			if last := row == count-1 && i == count-1; last != errors.Is(err, errWrong) {
				t.Errorf("row %d, column %d: %v", row, i, err)
			}
		}
	}
}

// longFrame returns the frame of so many equal bytes, in blocks of four bytes.
func longFrame(size int) []byte {
	const blockBytes = 128 << 10
	frame := []byte{0x28, 0xb5, 0x2f, 0xfd, 0, 7 << 3}
	for ; size > blockBytes; size -= blockBytes {
		frame = append(frame, 1<<1, blockBytes<<3>>8&0xff, blockBytes<<3>>16, 'x')
	}
	return append(frame, 1|1<<1, blockBytes<<3>>8&0xff, blockBytes<<3>>16, 'x')
}

// withPage puts another page into the place of the only one of a file.
func withPage(
	t *testing.T, file, levels, packed []byte, size int,
	change func(*format.PageHeader),
) []byte {
	t.Helper()
	in, err := parquet.OpenFile(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	protocol := &thrift.CompactProtocol{}
	meta := *in.Metadata()
	chunk := &meta.RowGroups[0].Columns[0].MetaData
	head, _ := thriftBytesOf(file[chunk.DataPageOffset:], 0)
	h := &format.PageHeader{}
	if err := thrift.Unmarshal(protocol, file[chunk.DataPageOffset:][:head], h); err != nil {
		t.Fatal(err)
	}
	h.UncompressedPageSize = int32(size)
	h.CompressedPageSize = int32(len(levels) + len(packed))
	h.DataPageHeaderV2.V.DefinitionLevelsByteLength = int32(len(levels))
	if change != nil {
		change(h)
	}
	page, err := thrift.Marshal(protocol, h)
	if err != nil {
		t.Fatal(err)
	}
	page = append(append(page, levels...), packed...)
	chunk.TotalCompressedSize = int64(len(page))
	footer, err := thrift.Marshal(protocol, &meta)
	if err != nil {
		t.Fatal(err)
	}
	out := append(bytes.Clone(file[:chunk.DataPageOffset]), page...)
	out = binary.LittleEndian.AppendUint32(append(out, footer...), uint32(len(footer)))
	return append(out, "PAR1"...)
}

// A small footer can claim or describe far more than fits in memory.
func TestHostileFooter(t *testing.T) {
	fileOf := func(footer []byte) []byte {
		file := append([]byte("PAR1"), footer...)
		return append(binary.LittleEndian.AppendUint32(file, uint32(len(footer))), "PAR1"...)
	}
	// This row group does have all the column chunks that it claims, so the library would decode
	// them. Each takes three bytes in the file, and several hundred in memory.
	const chunks = 2 << 20
	manyChunks := slices.Concat([]byte{0x49, 0x1c, 0x19, 0xfc}, binary.AppendUvarint(nil, chunks),
		bytes.Repeat([]byte{0x26, 0, 0}, chunks), []byte{0, 0})
	for _, footer := range [][]byte{
		manyChunks,
		append([]byte{0x15, 2, 0x19, 0xfc}, binary.AppendUvarint(nil, 1<<31-1)...),
		append([]byte{0x15, 2, 0x18}, binary.AppendUvarint(nil, 1<<31-1)...),
		bytes.Repeat([]byte{0x1c}, 1<<19),
		bytes.Repeat([]byte{0x19, 0x1c}, 1<<18),
		nil,
	} {
		if readHostile(t, "footer", fileOf(footer)) == nil {
			t.Errorf("%.20x was read", footer)
		}
	}
	// The library limits the depth of a schema, but accepts 65,535 columns side by side.
	const columns = 12_000
	wide := format.FileMetaData{Version: 2, Schema: make([]format.SchemaElement, 1+columns)}
	wide.Schema[0].NumChildren = thrift.New(int32(columns))
	for i := range columns {
		wide.Schema[1+i] = format.SchemaElement{
			Name: "column" + strconv.Itoa(i), Type: thrift.New(format.Int64),
			RepetitionType: thrift.New(format.Optional),
		}
	}
	footer, err := thrift.Marshal(&thrift.CompactProtocol{}, &wide)
	if err != nil {
		t.Fatal(err)
	}
	if readHostile(t, "wide", fileOf(footer)) == nil {
		t.Error("12,000 columns were read")
	}
	if _, err := openParquet(bytes.NewReader(nil), 0); !errors.Is(err, errWrong) {
		t.Errorf("an empty file: %v", err)
	}
}
