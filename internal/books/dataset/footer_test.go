package dataset

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/big"
	"testing"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"

	"juno"
)

// Whoever looks for what is below zero finds it: a row group says nothing wrong of its numbers.
func TestBoundsOfDecimals(t *testing.T) {
	table := &juno.FixedRows{Shape: []juno.Column{{Name: "balance", Kind: juno.Exact}}}
	for n := range int64(9) {
		table.Add(exact(juno.NewAmount(n - 4).String()))
	}
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: 2}, table); err != nil {
		t.Fatal(err)
	}
	in, err := parquet.OpenFile(bytes.NewReader(file.Bytes()), int64(file.Len()))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range in.Metadata().RowGroups[0].Columns {
		s := c.MetaData.Statistics
		if c.MetaData.PathInSchema[0] == "balance" {
			if string(s.MinValue) != "-1" || string(s.MaxValue) != "4" {
				t.Errorf("texts from %q to %q, want -1 to 4", s.MinValue, s.MaxValue)
			}
			continue
		}
		if s.MinValue != nil && (signed(s.MinValue) > -400 || signed(s.MaxValue) < 400) {
			t.Errorf("numbers from %d to %d, want -400 to 400", signed(s.MinValue),
				signed(s.MaxValue))
		}
	}
	if len(in.ColumnIndexes()) > 0 || len(in.OffsetIndexes()) > 0 {
		t.Error("pages have bounds, too")
	}
}

// signed returns the number that twosComplement has made bytes of.
func signed(b []byte) int64 {
	n := new(big.Int).SetBytes(b)
	if b[0] >= 128 {
		n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(8*len(b))))
	}
	return n.Int64()
}

// Whatever a file says of its values that lets programs skip some of them is refused.
func TestForgedBounds(t *testing.T) {
	table := &juno.FixedRows{Shape: []juno.Column{
		{Name: "amount", Kind: juno.Exact},
		{Name: "index", Kind: juno.Integer},
		{Name: "rate", Kind: juno.Float},
	}}
	for n := range int64(9) {
		table.Add(exact(juno.NewAmount(n).String()), juno.Value{Kind: juno.Integer, Integer: n - 4},
			juno.Value{Kind: juno.Float, Float: float64(n) - 4})
	}
	table.Add(juno.Value{}, juno.Value{}, juno.Value{})
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: 2}, table); err != nil {
		t.Fatal(err)
	}
	three := binary.LittleEndian.AppendUint64(nil, 3)
	rate := binary.LittleEndian.AppendUint64(nil, math.Float64bits(-3))
	type (
		chunk      = format.ColumnChunk
		statistics = format.Statistics
	)
	const amount, decimal, index, float = 0, 1, 2, 3
	number := make([]byte, decimalBytes)
	for what, forged := range map[string]struct {
		column int
		change func(*chunk, *statistics)
	}{
		"":            {0, func(*chunk, *statistics) {}},
		"most text":   {amount, func(_ *chunk, s *statistics) { s.MaxValue = []byte("7") }},
		"least text":  {amount, func(_ *chunk, s *statistics) { s.MinValue = []byte("1") }},
		"most index":  {index, func(_ *chunk, s *statistics) { s.MaxValue = three }},
		"least index": {index, func(_ *chunk, s *statistics) { s.MinValue = three }},
		"short index": {index, func(_ *chunk, s *statistics) { s.MinValue = three[:1] }},
		"least rate":  {float, func(_ *chunk, s *statistics) { s.MinValue = rate }},
		"decimal":     {decimal, func(_ *chunk, s *statistics) { s.MinValue = number }},
		"no NULL":     {index, func(_ *chunk, s *statistics) { s.NullCount = 0 }},
		"old bounds":  {index, func(_ *chunk, s *statistics) { s.Max = three }},
		"filter":      {index, func(c *chunk, _ *statistics) { c.MetaData.BloomFilterOffset = 4 }},
		"page bounds": {index, func(c *chunk, _ *statistics) { c.ColumnIndexOffset = 4 }},
		"page places": {index, func(c *chunk, _ *statistics) { c.OffsetIndexOffset = 4 }},
	} {
		text := withFooter(t, file.Bytes(), func(m *format.FileMetaData) {
			c := &m.RowGroups[0].Columns[forged.column]
			forged.change(c, &c.MetaData.Statistics)
		})
		if err := readHostile(t, what, text); (err == nil) != (what == "") {
			t.Errorf("%q: %v", what, err)
		}
	}
}

// withFooter changes what a file says of itself.
func withFooter(t *testing.T, file []byte, change func(*format.FileMetaData)) []byte {
	t.Helper()
	end := len(file) - trailerBytes
	begin := end - int(binary.LittleEndian.Uint32(file[end:]))
	footer, protocol := format.FileMetaData{}, &thrift.CompactProtocol{}
	if err := thrift.Unmarshal(protocol, file[begin:end], &footer); err != nil {
		t.Fatal(err)
	}
	change(&footer)
	changed, err := thrift.Marshal(protocol, &footer)
	if err != nil {
		t.Fatal(err)
	}
	out := append(bytes.Clone(file[:begin]), changed...)
	return append(binary.LittleEndian.AppendUint32(out, uint32(len(changed))), "PAR1"...)
}
