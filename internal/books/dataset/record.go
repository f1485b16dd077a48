package dataset

import (
	"encoding/binary"
	"math/big"
	"math/bits"
	"slices"

	"github.com/parquet-go/parquet-go"

	"juno"
)

// recorder converts rows of query results to Parquet rows. Its results are valid until reset,
// because it reuses the memory of texts and numbers: a dataset has billions of them.
type recorder struct {
	fields []parquetField
	// unit is 10^scale, for the scale of the DECIMAL columns. small is the same number, or 0 if it
	// does not fit into an int64.
	unit   *big.Int
	small  int64
	values []parquet.Value
	bytes  []byte

	// minute is the text of the last parsed time up to its minute, and start is the beginning of
	// that minute. Most consecutive rows have the same minute.
	minute string
	start  juno.Millis
}

func newRecorder(fields []parquetField, scale int) *recorder {
	r := &recorder{fields: fields, unit: powerOfTen(max(scale, 0))}
	if r.unit.IsInt64() {
		r.small = r.unit.Int64()
	}
	return r
}

func powerOfTen(n int) *big.Int {
	return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(n)), nil)
}

// reset forgets the rows that were made.
func (r *recorder) reset() {
	clear(r.values)
	r.values, r.bytes = r.values[:0], r.bytes[:0]
}

// record converts one row.
func (r *recorder) record(row []juno.Value) (parquet.Row, error) {
	first := len(r.values)
	for i, f := range r.fields {
		v, err := r.value(f, &row[f.source])
		if err != nil {
			return nil, err
		}
		r.add(i, v)
	}
	return slices.Clip(r.values[first:]), nil
}

// copy copies a row that was read from a file, because the reader reuses its memory.
func (r *recorder) copy(row parquet.Row) parquet.Row {
	first := len(r.values)
	for i, v := range row {
		if kind := v.Kind(); kind == parquet.ByteArray || kind == parquet.FixedLenByteArray {
			start := len(r.bytes)
			r.bytes = append(r.bytes, v.ByteArray()...)
			v = kind.Value(r.bytes[start:])
		}
		r.add(i, v)
	}
	return slices.Clip(r.values[first:])
}

// add appends the value of a column to the current row. In an optional column, the definition level
// is 0 for NULL and 1 for any other value.
func (r *recorder) add(column int, v parquet.Value) {
	defined := 1
	if v.IsNull() {
		defined = 0
	}
	r.values = append(r.values, v.Level(0, defined, column))
}

// value converts one value for the column f.
func (r *recorder) value(f parquetField, v *juno.Value) (parquet.Value, error) {
	switch {
	case v.Kind == juno.Null:
		return parquet.NullValue(), nil
	case f.decimal:
		return r.decimal(v), nil
	case f.kind == juno.Integer:
		return parquet.Int64Value(v.Integer), nil
	case f.kind == juno.Float && v.Kind == juno.Integer:
		return parquet.DoubleValue(float64(v.Integer)), nil
	case f.kind == juno.Float:
		return parquet.DoubleValue(v.Float), nil
	case f.kind == juno.Instant:
		t, err := r.time(v.Text)
		return parquet.Int64Value(int64(t)), err
	}
	first := len(r.bytes)
	r.bytes = append(r.bytes, v.Plain()...)
	return parquet.ByteArrayValue(r.bytes[first:]), nil
}

// minuteDigits is the length of a time up to its minute, and instantDigits is its whole length.
const (
	minuteDigits  = len("2026-03-31T23:59:")
	instantDigits = len("2026-03-31T23:59:59.000Z")
)

// time is like juno.ParseMillis, with a fast path for a time in the same minute as the last one.
func (r *recorder) time(text string) (juno.Millis, error) {
	if len(text) == instantDigits && text[:minuteDigits] == r.minute {
		// Only the seconds and the milliseconds remain, as in "59.000Z". Their five digits, read as
		// one number, are the milliseconds since the start of the minute.
		n, ok := juno.Millis(0), text[19] == '.' && text[23] == 'Z' && text[17] < '6'
		for _, i := range [...]int{17, 18, 20, 21, 22} {
			n, ok = 10*n+juno.Millis(text[i]-'0'), ok && text[i] >= '0' && text[i] <= '9'
		}
		if ok {
			return r.start + n, nil
		}
	}
	t, err := juno.ParseMillis(text)
	if err == nil {
		const minute = 60_000
		// The remainder of a time before 1970 is negative.
		r.start = t - (t%minute+minute)%minute
		r.minute = string(append([]byte(nil), text[:minuteDigits]...))
	}
	return t, err
}

// decimalMax is 10^decimalDigitsMax.
var decimalMax = powerOfTen(decimalDigitsMax)

// decimal converts an amount to units of 10^-scale. It returns NULL if v is no amount, or does not
// fit exactly.
func (r *recorder) decimal(v *juno.Value) parquet.Value {
	if v.Kind != juno.Exact {
		return parquet.NullValue()
	}
	a, err := juno.ParseAmount(v.Text)
	if err != nil {
		return parquet.NullValue()
	}
	// The fast path needs no big numbers. The fraction is in lowest terms, so it fits exactly only
	// if its denominator divides the unit.
	if num, den, ok := a.Fraction(); ok && r.small != 0 {
		if r.small%den != 0 {
			return parquet.NullValue()
		}
		return r.number(num, r.small/den)
	}
	units := new(big.Rat).Mul(a.Rat(), new(big.Rat).SetInt(r.unit))
	if !units.IsInt() || units.Num().CmpAbs(decimalMax) >= 0 {
		return parquet.NullValue()
	}
	return parquet.FixedLenByteArrayValue(twosComplement(units.Num()))
}

// number returns a*b as sixteen bytes of big-endian two's complement. a has at most 63 bits, and b
// is positive and has at most 60.
func (r *recorder) number(a, b int64) parquet.Value {
	high, low := bits.Mul64(uint64(max(a, -a)), uint64(b))
	if a < 0 {
		var borrow uint64
		low, borrow = bits.Sub64(0, low, 0)
		high, _ = bits.Sub64(0, high, borrow)
	}
	first := len(r.bytes)
	r.bytes = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(r.bytes, high), low)
	return parquet.FixedLenByteArrayValue(r.bytes[first:])
}

// twosComplement returns a number in sixteen bytes, the highest first.
func twosComplement(n *big.Int) []byte {
	if n.Sign() < 0 {
		n = new(big.Int).Add(n, new(big.Int).Lsh(big.NewInt(1), 128))
	}
	return n.FillBytes(make([]byte, 16))
}
