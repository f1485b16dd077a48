package postgres

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"strconv"
	"time"

	"juno"
	"juno/internal/sql/numbers"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// textOfBinary returns the text form of an argument in binary format.
func textOfBinary(t types.Type, data []byte) (string, error) {
	size, fixed := sizes[uint32(t)]
	if fixed && t != types.Name && len(data) != int(size) {
		return "", fail("22P03", "argument of %d bytes: its type has %d", len(data), size)
	}
	big := binary.BigEndian
	switch t {
	case types.Bool:
		return strconv.FormatBool(data[0] != 0), nil
	case types.Int2:
		return strconv.Itoa(int(int16(big.Uint16(data)))), nil
	case types.Int4:
		return strconv.Itoa(int(int32(big.Uint32(data)))), nil
	case types.Int8:
		return strconv.FormatInt(int64(big.Uint64(data)), 10), nil
	case types.Oid, types.Regclass, types.Regtype, types.Regproc, types.Regnamespace, types.Regrole,
		types.Regprocedure, types.Regoperator:
		return strconv.FormatUint(uint64(big.Uint32(data)), 10), nil
	case types.Float4:
		return numbers.FormatFloat(float64(math.Float32frombits(big.Uint32(data))), 32), nil
	case types.Float8:
		return numbers.FormatFloat(math.Float64frombits(big.Uint64(data)), 64), nil
	case types.Numeric:
		return readNumeric(data)
	case types.Bytea:
		return `\x` + hex.EncodeToString(data), nil
	case types.UUID:
		return fmt.Sprintf("%x-%x-%x-%x-%x", data[:4], data[4:6], data[6:8],
			data[8:10], data[10:]), nil
	case types.Date, types.Timestamp, types.Timestamptz:
		return readTime(t, data)
	case types.Time:
		if micros := big.Uint64(data); micros <= microsPerDay {
			return utc.Output(t, types.Int(int64(micros)))
		}
		return "", fail("22008", "time out of range")
	case types.Interval:
		return times.Interval{
			Micros: int64(big.Uint64(data)), Days: int32(big.Uint32(data[8:])),
			Months: int32(big.Uint32(data[12:])),
		}.String(), nil
	case types.JSONB:
		if len(data) == 0 || data[0] != jsonbVersion {
			return "", badBinary(t)
		}
		return string(data[1:]), nil
	case types.Text, types.Varchar, types.Bpchar, types.Name, types.JSON, types.Char, types.Unknown:
		return string(data), nil
	}
	// The test is true for real arrays, and false for int2vector and oidvector.
	if t.Element().Array() == t && t != 0 {
		return readArray(t, data)
	}
	return "", fail("0A000", "argument of type %d has no binary format here", t).
		advise("Send it as text.")
}

func badBinary(t types.Type) error {
	return fail("22P03", "incorrect binary data format in an argument of type %s", t)
}

// readTime reads a date, in days since epoch, or a timestamp, in microseconds since epoch. The
// largest and the smallest number stand for infinity and -infinity.
func readTime(t types.Type, data []byte) (string, error) {
	var n, most int64
	var at time.Time
	layout := time.RFC3339Nano
	if t == types.Date {
		n, most = int64(int32(binary.BigEndian.Uint32(data))), math.MaxInt32
		at, layout = epoch.AddDate(0, 0, int(n)), time.DateOnly
	} else {
		n, most = int64(binary.BigEndian.Uint64(data)), math.MaxInt64
		at = time.Unix(epoch.Unix()+n/1e6, n%1e6*1000).UTC()
	}
	switch n {
	case most:
		return "infinity", nil
	case -most - 1:
		return "-infinity", nil
	}
	_, err := times.FromTime(at) // checks the range
	return at.Format(layout), err
}

// arrayBytesMax limits a decoded array. It is more than the arguments of a query may have.
const arrayBytesMax = 4 * juno.ArgsBytesMax

// readArray converts an array in binary format, which appendArray describes, to its text form.
func readArray(t types.Type, data []byte) (string, error) {
	// next reads a 32-bit word. Once the data has run out, it returns 0 and short stays true.
	short := false
	next := func() int {
		if short = short || len(data) < 4; short {
			return 0
		}
		n := int32(binary.BigEndian.Uint32(data))
		data = data[4:]
		return int(n)
	}
	// The second word says whether there is a NULL. It is ignored, since a length of -1 marks each.
	dimensions, _, element := next(), next(), types.Type(next())
	list, count, bytes := types.List{Lower: 1}, 0, 0
	switch {
	case dimensions > 1:
		return "", fail("0A000", "arrays of several dimensions are not supported")
	case dimensions == 1:
		count, list.Lower = next(), next()
	}
	for range count {
		item, n := types.Item{Type: types.Text}, next()
		if short || n < -1 || n > len(data) {
			return "", badBinary(t)
		}
		if n >= 0 {
			text, err := textOfBinary(t.Element(), data[:n])
			if err != nil {
				return "", err
			}
			item.Value, data = types.Str(text), data[n:]
		}
		if bytes += len(item.Value.Text) + 1; bytes > arrayBytesMax {
			return "", fail("54000", "array of more than %d bytes", arrayBytesMax).
				advise("Several statements take several parts of it.")
		}
		list.Items = append(list.Items, item)
	}
	if short || dimensions < 0 || count < 0 || element != t.Element() || len(data) > 0 {
		return "", badBinary(t)
	}
	return utc.Output(types.Text.Array(), list.Value())
}
