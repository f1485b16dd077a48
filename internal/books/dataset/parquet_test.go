package dataset

import (
	"bytes"
	"encoding/hex"
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/parquet-go/parquet-go"

	"juno"
)

func exact(s string) juno.Value { return juno.Value{Kind: juno.Exact, Text: s} }

// parquetBack reads a file back: names of the columns, and for each row its values as text.
func parquetBack(t *testing.T, file []byte) (names []string, rows [][]string) {
	t.Helper()
	f, err := parquet.OpenFile(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	for _, field := range f.Schema().Fields() {
		names = append(names, field.Name()+" "+field.Type().String())
	}
	for _, group := range f.RowGroups() {
		in := group.Rows()
		for buffer := make([]parquet.Row, 16); ; {
			n, err := in.ReadRows(buffer)
			for _, row := range buffer[:n] {
				var texts []string
				for _, v := range row {
					texts = append(texts, v.String())
				}
				rows = append(rows, texts)
			}
			if err != nil || n == 0 {
				break
			}
		}
		if err := in.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return names, rows
}

// TestParquet writes every kind of value and reads it back with the types that others will see.
func TestParquet(t *testing.T) {
	columns := []juno.Column{
		{Name: "name", Kind: juno.Text},
		{Name: "balance", Kind: juno.Exact},
		{Name: "index", Kind: juno.Integer},
		{Name: "rate", Kind: juno.Float},
		{Name: "hash", Kind: juno.Blob},
		{Name: "any"},
		{Name: "at", Kind: juno.Instant},
	}
	text := func(s string) juno.Value { return juno.Value{Kind: juno.Text, Text: s} }
	table := &juno.FixedRows{Shape: columns, Cells: [][]juno.Value{
		{
			text("é, \"quoted\"\n"), exact("-12.5"),
			{Kind: juno.Integer, Integer: math.MinInt64},
			{Kind: juno.Float, Float: 0.25},
			{Kind: juno.Blob, Blob: []byte{0, 255}},
			text("x"), text("2026-03-31T23:59:59.001Z"),
		},
		{text(""), exact("1%3"), {}, {}, {}, {Kind: juno.Integer, Integer: 7}, {}},
		{{}, exact("0.001"), {}, {}, {}, {}, {}},
		{{}, exact("0.0000000000000000001"), {}, {}, {}, {}, {}},
		{{}, exact("99999999999999999999.99"), {}, {}, {}, {}, {}},
		{{}, exact("100000000000000000000"), {}, {}, {}, {}, {}},
		{{}, {}, {}, {}, {}, {}, {}},
	}}
	var file bytes.Buffer
	of := Table{Name: "t", Ledger: juno.ClusterID{7}, Decimals: 18, Software: "test"}
	if _, err := WriteParquet(&file, of, table); err != nil {
		t.Fatal(err)
	}
	f, err := parquet.OpenFile(bytes.NewReader(file.Bytes()), int64(file.Len()))
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := f.Lookup("juno.ledger"); got != (juno.ClusterID{7}).String() {
		t.Errorf("the file is of ledger %q", got)
	}
	names, rows := parquetBack(t, file.Bytes())
	wantNames := []string{
		"name STRING", "balance STRING", "balance_decimal DECIMAL(38,18)", "index INT(64,true)",
		"rate DOUBLE", "hash STRING", "any STRING",
		"at TIMESTAMP(isAdjustedToUTC=true,unit=MILLIS)",
	}
	if !slices.Equal(names, wantNames) {
		t.Errorf("columns %q, want %q", names, wantNames)
	}
	null := parquet.NullValue().String()
	units := func(text string) string {
		n, _ := new(big.Int).SetString(text, 10)
		return string(twosComplement(n))
	}
	want := [][]string{
		{
			"é, \"quoted\"\n", "-12.5", units("-12500000000000000000"), "-9223372036854775808",
			"0.25", "00ff", "x", "1775001599001",
		},
		{"", "1%3", null, null, null, null, "7", null},
		{null, "0.001", units("1000000000000000"), null, null, null, null, null},
		{null, "0.0000000000000000001", null, null, null, null, null, null},
		{
			null, "99999999999999999999.99", units("99999999999999999999990000000000000000"),
			null, null, null, null, null,
		},
		{null, "100000000000000000000", null, null, null, null, null, null},
		{null, null, null, null, null, null, null, null},
	}
	if len(rows) != len(want) {
		t.Fatalf("%d rows, want %d", len(rows), len(want))
	}
	for i := range want {
		if !slices.Equal(rows[i], want[i]) {
			t.Errorf("row %d: %q, want %q", i, rows[i], want[i])
		}
	}
}

// TestTwosComplement has the bytes that other readers expect.
func TestTwosComplement(t *testing.T) {
	for n, want := range map[int64]string{
		0: "00000000000000000000000000000000", 258: "00000000000000000000000000000102",
		-1: "ffffffffffffffffffffffffffffffff", -256: "ffffffffffffffffffffffffffffff00",
	} {
		if got := hex.EncodeToString(twosComplement(big.NewInt(n))); got != want {
			t.Errorf("%d is %s, want %s", n, got, want)
		}
	}
}

// TestParquetOfManyRows fills more than one row group, and without a scale there are no decimals.
func TestParquetOfManyRows(t *testing.T) {
	const count = parquetGroupRows + 10
	table := &juno.FixedRows{Shape: []juno.Column{{Name: "balance", Kind: juno.Exact}}}
	for i := range int64(count) {
		table.Cells = append(table.Cells, []juno.Value{exact(juno.NewAmount(i).String())})
	}
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: -1}, table); err != nil {
		t.Fatal(err)
	}
	names, rows := parquetBack(t, file.Bytes())
	if want := []string{"balance STRING"}; !slices.Equal(names, want) || len(rows) != count {
		t.Fatalf("columns %q, %d rows; want %q, %d", names, len(rows), want, count)
	}
	for i, row := range rows {
		if want := juno.NewAmount(int64(i)).String(); row[0] != want {
			t.Fatalf("row %d is %q, want %q", i, row, want)
		}
	}
}

// TestParquetNames: whoever asks chooses what columns are called.
func TestParquetNames(t *testing.T) {
	table := &juno.FixedRows{}
	var row []juno.Value
	for _, name := range []string{
		"", "", "-", "a", "a", "a_2", "a,decimal(99:99)", `"`, "a\" json:\"b", "`", "\\", "\x00\n",
		"count(*)", "a.b", "F0", "é", "\xff", "optional", "list.element",
	} {
		table.Shape = append(table.Shape, juno.Column{Name: name, Kind: juno.Float})
		row = append(row, juno.Value{Kind: juno.Integer, Integer: int64(len(row))})
	}
	table.Cells = [][]juno.Value{row}
	var file bytes.Buffer
	if _, err := WriteParquet(&file, Table{Decimals: 2}, table); err != nil {
		t.Fatal(err)
	}
	names, rows := parquetBack(t, file.Bytes())
	slices.Sort(names)
	if len(slices.Compact(names)) != len(row) || len(rows) != 1 {
		t.Fatalf("columns %q, %d rows; want %d columns", names, len(rows), len(row))
	}
	for i, text := range rows[0] {
		if want := strconv.Itoa(i); text != want {
			t.Errorf("column %d is %s, want %s", i, text, want)
		}
	}
}

// Times and numbers are what the slow and plain ways give, whatever came before.
func TestRecorder(t *testing.T) {
	random := rand.New(rand.NewPCG(15, 3))
	instants := []parquetField{{kind: juno.Instant}}
	of := newRecorder(instants, 0)
	at := juno.Millis(1_774_999_999_000)
	for range 20_000 {
		at += juno.Millis(random.IntN(9_000))
		text := []byte(at.String())
		if random.IntN(4) == 0 {
			text[random.IntN(len(text))] = "0156789:.Z-/"[random.IntN(12)]
		}
		want, wantErr := juno.ParseMillis(string(text))
		row, err := of.record([]juno.Value{{Kind: juno.Text, Text: string(text)}})
		if (err == nil) != (wantErr == nil) || err == nil && row[0].Int64() != int64(want) {
			t.Fatalf("%s: %v, %v; want %d, %v", text, row, err, want, wantErr)
		}
		of.reset()
	}
	for range 20_000 {
		scale := random.IntN(decimalDigitsMax + 1)
		of := newRecorder([]parquetField{{decimal: true}}, scale)
		a, err := juno.NewRatio(random.Int64()>>random.IntN(63)*int64(1-2*random.IntN(2)),
			[]int64{1, 2, 3, 5, 10, 1000, 1e9, 1e18}[random.IntN(8)])
		if err != nil {
			t.Fatal(err)
		}
		want := "<null>"
		units := new(big.Rat).Mul(a.Rat(), new(big.Rat).SetInt(powerOfTen(scale)))
		if units.IsInt() && units.Num().CmpAbs(decimalMax) < 0 {
			want = string(twosComplement(units.Num()))
		}
		row, err := of.record([]juno.Value{exact(a.String())})
		if err != nil {
			t.Fatal(err)
		}
		got := "<null>"
		if !row[0].IsNull() {
			got = string(row[0].ByteArray())
		}
		if got != want {
			t.Fatalf("%s with %d places: %x, want %x", a, scale, got, want)
		}
	}
}

func TestRecorderBefore1970(t *testing.T) {
	of := newRecorder([]parquetField{{kind: juno.Instant}}, 0)
	for at := juno.Millis(-150_000); at < 150_000; at += 7_500 {
		row, err := of.record([]juno.Value{{Kind: juno.Instant, Text: at.String()}})
		if err != nil || row[0].Int64() != int64(at) {
			t.Errorf("%s: %v, %v; want %d", at, row, err, at)
		}
	}
}
