package postgres

import (
	"time"

	"github.com/jackc/pgx/v5/pgtype"

	"juno"
	"juno/postgres/catalog"
)

// arrays have the types of lists by those of their elements.
var arrays = map[uint32]uint32{
	catalog.Bool: catalog.BoolArray, catalog.Bytea: pgtype.ByteaArrayOID,
	catalog.Char: catalog.CharArray, catalog.Name: catalog.NameArray,
	catalog.Int2: catalog.Int2Array, catalog.Int4: catalog.Int4Array,
	catalog.Int8: catalog.Int8Array, catalog.Text: catalog.TextArray,
	catalog.Varchar: pgtype.VarcharArrayOID, catalog.Bpchar: pgtype.BPCharArrayOID,
	catalog.Oid: catalog.OidArray, catalog.Float4: pgtype.Float4ArrayOID,
	catalog.Float8: catalog.Float8Array, catalog.Numeric: pgtype.NumericArrayOID,
	catalog.Timestamptz: pgtype.TimestamptzArrayOID, catalog.Timestamp: pgtype.TimestampArrayOID,
	catalog.Date: pgtype.DateArrayOID, catalog.UUID: pgtype.UUIDArrayOID,
}

var elements = func() map[uint32]uint32 {
	of := make(map[uint32]uint32, len(arrays))
	for element, array := range arrays { // order: a map is made of a map
		of[array] = element
	}
	return of
}()

// spread makes an argument one for all elements of an array: x = ANY($1).
func (p *parameter) spread() {
	p.array = true
	if element, isArray := elements[p.oid]; isArray {
		p.kind = kindOf(element)
	}
}

// arrayBytesMax is more than a query can have as arguments, whatever form they come in.
const arrayBytesMax = 4 * juno.ArgsBytesMax

// readArray returns the elements of an array.
func (p *parameter) readArray(data []byte, format int16) ([]juno.Value, error) {
	if len(data) > arrayBytesMax {
		return nil, fail("54000", "array of %d bytes, at most %d", len(data), arrayBytesMax).
			advise("Several statements take several parts of it.")
	}
	oid := p.oid
	numbers := format == pgtype.TextFormatCode && elements[oid] != 0 &&
		(p.kind == juno.Exact || p.kind == juno.Integer)
	if numbers { // the elements have the same forms as a single argument
		oid = catalog.TextArray
	}
	value, err := decode(oid, data, format)
	if err != nil {
		return nil, err
	}
	list, isList := value.([]any)
	if !isList {
		return nil, fail("42804", "op ANY/ALL (array) requires array on right side")
	}
	values := make([]juno.Value, len(list))
	element := parameter{oid: elements[p.oid], kind: p.kind}
	for i := range list {
		if text, isText := list[i].(string); numbers && isText {
			values[i], err = element.readText(text)
		} else {
			values[i], err = element.valueOf(list[i])
		}
		if err != nil {
			return nil, err
		}
	}
	return values, nil
}

// decode reads a value of a type that is not worth code of its own.
func decode(oid uint32, data []byte, format int16) (any, error) {
	types := typeMaps.Get().(*pgtype.Map)
	defer typeMaps.Put(types)
	t, known := types.TypeForOID(oid)
	if !known {
		return nil, fail("0A000", "argument of type %d, which is not known here", oid).
			advise("Send it as text.")
	}
	value, err := t.Codec.DecodeValue(types, oid, format, data)
	if err != nil {
		return nil, fail("22P03", "argument of type %s: %v", t.Name, err)
	}
	return value, nil
}

// valueOf returns what decode has read as a value of the ledger.
func (p *parameter) valueOf(value any) (v juno.Value, err error) {
	switch value := value.(type) {
	case nil:
		return v, nil
	case bool:
		return juno.BooleanValue(value), nil
	case int16:
		return juno.IntegerValue(int64(value)), nil
	case int32:
		return juno.IntegerValue(int64(value)), nil
	case int64:
		return juno.IntegerValue(value), nil
	case uint32:
		return juno.IntegerValue(int64(value)), nil
	case float32:
		return juno.FloatValue(float64(value)), nil
	case float64:
		return juno.FloatValue(value), nil
	case []byte:
		return juno.BytesValue(value), nil
	case string:
		return juno.TextValue(value), nil
	case time.Time:
		return p.instant(value), nil
	case pgtype.Numeric:
		return exactOf(&value)
	}
	types := typeMaps.Get().(*pgtype.Map)
	defer typeMaps.Put(types)
	text, err := types.Encode(p.oid, pgtype.TextFormatCode, value, nil)
	if err != nil {
		return v, fail("22P03", "argument of type %d: %v", p.oid, err)
	}
	return juno.TextValue(string(text)), nil
}
