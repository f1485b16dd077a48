package hopper

import (
	"encoding/binary"
	"fmt"
	"math/big"
	"math/bits"

	"juno"
)

// These tags are the first byte of an encoded value. The comments list what follows the tag.
// Lengths and numbers of values are uvarints. docs/internals/FORMATS.md has the table.
const (
	tagUnit   = 0x00
	tagFalse  = 0x01
	tagTrue   = 0x02
	tagInt    = 0x03 // sign (1: 0 or 1), length, magnitude
	tagRat    = 0x04 // numerator as tagInt without its tag, length, denominator
	tagText   = 0x05 // length, UTF-8
	tagBytes  = 0x06
	tagKey    = 0x07 // 32 bytes
	tagTime   = 0x08 // 8 bytes, two's complement
	tagList   = 0x09 // number, values
	tagTuple  = 0x0a
	tagNone   = 0x0b
	tagSome   = 0x0c
	tagRecord = 0x0d // module, type, variant, number, values
	tagSigned = 0x0e // value, key, signature
	tagGuard  = 0x0f
)

// valueDepthMax is how deeply a stored value may be nested.
const valueDepthMax = 200

func appendCount(b []byte, n int) []byte { return binary.AppendUvarint(b, uint64(n)) }

func appendText(b []byte, s string) []byte { return append(appendCount(b, len(s)), s...) }

// AppendValue appends the canonical bytes of a value: each value has one encoding. It panics for
// assets, evidence and functions, which the checker does not allow to be stored.
func AppendValue(b []byte, v Value) []byte {
	switch v := v.(type) {
	case Unit:
		return append(b, tagUnit)
	case Bool:
		if v {
			return append(b, tagTrue)
		}
		return append(b, tagFalse)
	case Int:
		return appendInt(append(b, tagInt), v)
	case Rat:
		if v.large == nil {
			b = appendInt(append(b, tagRat), Int{small: v.num})
			return appendMagnitude(b, uint64(v.den))
		}
		r := v.large
		b = appendInt(append(b, tagRat), intOf(r.Num()))
		return appendText(b, string(r.Denom().Bytes()))
	case Text:
		return appendText(append(b, tagText), string(v))
	case Bytes:
		return appendText(append(b, tagBytes), string(v))
	case Key:
		return append(append(b, tagKey), v[:]...)
	case Time:
		return binary.BigEndian.AppendUint64(append(b, tagTime), uint64(v))
	case List:
		return appendValues(append(b, tagList), v)
	case Tuple:
		return appendValues(append(b, tagTuple), v)
	case Option:
		if v.Some == nil {
			return append(b, tagNone)
		}
		return AppendValue(append(b, tagSome), v.Some)
	case *Record:
		b = appendText(appendText(append(b, tagRecord), v.Module), v.Type)
		return appendValues(appendText(b, v.Ctor), v.Fields)
	case *Signed:
		b = AppendValue(append(b, tagSigned), v.Value)
		return append(append(b, v.Key[:]...), v.Signature[:]...)
	case *Guard:
		return appendGuard(append(b, tagGuard), v)
	}
	panic(fmt.Sprintf("hopper: a %T has no bytes", v))
}

func appendValues(b []byte, all []Value) []byte {
	b = appendCount(b, len(all))
	for _, v := range all {
		b = AppendValue(b, v)
	}
	return b
}

func appendInt(b []byte, a Int) []byte {
	if a.large == nil {
		if a.small < 0 {
			return appendMagnitude(append(b, 1), -uint64(a.small))
		}
		return appendMagnitude(append(b, 0), uint64(a.small))
	}
	n := a.big()
	sign := byte(0)
	if n.Sign() < 0 {
		sign = 1
	}
	return appendText(append(b, sign), string(n.Bytes()))
}

// appendMagnitude appends a length and a number, big-endian, without leading zeros.
func appendMagnitude(b []byte, n uint64) []byte {
	bytes := (bits.Len64(n) + 7) / 8
	b = append(b, byte(bytes))
	for i := bytes - 1; i >= 0; i-- {
		b = append(b, byte(n>>(8*i)))
	}
	return b
}

// appendGuard appends the kind of a guard (1 byte), and then the fields that this kind uses: N and
// the keys, the name, the time, or the parts.
func appendGuard(b []byte, g *Guard) []byte {
	b = append(b, byte(g.Kind))
	switch g.Kind {
	case GuardKeys:
		b = appendCount(appendCount(b, g.N), len(g.Keys))
		for _, k := range g.Keys {
			b = append(b, k[:]...)
		}
	case GuardRef, GuardModule, GuardClient:
		b = appendText(b, g.Name)
	case GuardAfter, GuardBefore:
		b = binary.BigEndian.AppendUint64(b, uint64(g.Time))
	case GuardAll, GuardAny:
		b = appendCount(b, len(g.Parts))
		for _, p := range g.Parts {
			b = appendGuard(b, p)
		}
	}
	return b
}

// ParseValue reads what AppendValue wrote, and nothing else: bytes that encode a value in another
// way are an error that wraps juno.ErrMalformed.
func ParseValue(b []byte) (Value, error) {
	d := decoder{juno.NewDecoder(b)}
	v := d.value(0)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("value: %w", err)
	}
	return v, nil
}

// decoder reads values. After its first error its methods return placeholders, and Done reports
// that error.
type decoder struct{ *juno.Decoder }

// rest returns the number of unread bytes. It bounds a count of values, because every value takes
// at least one byte.
func (d decoder) rest() int { return d.Rest() }

func (d decoder) value(depth int) Value {
	if depth > valueDepthMax+2 { // Effects wraps stored values in options
		d.Fail("values are nested more than %d deep", valueDepthMax)
		return Unit{}
	}
	switch tag := d.U8(); tag {
	case tagUnit:
	case tagFalse, tagTrue:
		return Bool(tag == tagTrue)
	case tagInt:
		return d.integer()
	case tagRat:
		return d.rational()
	case tagText:
		return Text(d.Text(ModuleBytesMax))
	case tagBytes:
		return Bytes(d.Bytes(textBytesMax))
	case tagKey:
		return d.key()
	case tagTime:
		return d.time()
	case tagList:
		return List(d.values(depth))
	case tagTuple:
		return Tuple(d.values(depth))
	case tagNone:
		return Option{}
	case tagSome:
		return Option{Some: d.value(depth + 1)}
	case tagRecord:
		r := &Record{Module: d.Text(nameBytesMax), Type: d.Text(nameBytesMax)}
		r.Ctor = d.Text(nameBytesMax)
		r.Fields = d.values(depth)
		return r
	case tagSigned:
		s := &Signed{Value: d.value(depth + 1), Key: d.key()}
		copy(s.Signature[:], d.Fixed(len(s.Signature)))
		return s
	case tagGuard:
		nodes := 0
		return d.guard(&nodes)
	default:
		d.Fail("unknown tag %#x", tag)
	}
	return Unit{}
}

func (d decoder) values(depth int) []Value {
	n := d.Count(d.rest())
	var all []Value
	for range n {
		if d.Err() != nil {
			return nil
		}
		all = append(all, d.value(depth+1))
	}
	return all
}

func (d decoder) key() (k Key) {
	copy(k[:], d.Fixed(len(k)))
	return k
}

func (d decoder) time() Time {
	t := Time(d.U64())
	if t < timeMin || t > timeMax {
		d.Fail("a time outside of the years 1 to 9999")
	}
	return t
}

func (d decoder) magnitude() *big.Int {
	b := d.Bytes(numberBitsMax / 8)
	if len(b) > 0 && b[0] == 0 {
		d.Fail("a number with a leading zero")
	}
	return new(big.Int).SetBytes(b)
}

func (d decoder) integer() Int {
	sign, n := d.U8(), d.magnitude()
	if sign > 1 || sign == 1 && n.Sign() == 0 {
		d.Fail("sign %d of a number", sign)
	}
	if sign == 1 {
		n.Neg(n)
	}
	return intOf(n)
}

func (d decoder) rational() Rat {
	num, den := d.integer().big(), d.magnitude()
	if den.Sign() == 0 {
		d.Fail("a denominator of zero")
		return Rat{den: 1}
	}
	r := new(big.Rat).SetFrac(num, den)
	if r.Denom().Cmp(den) != 0 {
		d.Fail("a ratio that is not in lowest terms")
	}
	return ratOf(r)
}

// guard reads a guard. nodes counts the conditions read so far, which also bounds the recursion.
func (d decoder) guard(nodes *int) *Guard {
	if *nodes++; *nodes > guardNodesMax {
		d.Fail("a guard of more than %d conditions", guardNodesMax)
		return guardNever
	}
	g := &Guard{Kind: GuardKind(d.U8())}
	switch g.Kind {
	case GuardAlways, GuardNever, GuardOps:
	case GuardKeys:
		n := d.Count(guardKeysMax)
		keys := make([]Key, d.Count(guardKeysMax))
		for i := range keys {
			keys[i] = d.key()
		}
		made, err := KeysGuard(n, keys...)
		// KeysGuard sorts the keys. If that changes the encoding, the bytes were not canonical.
		if err != nil || string(appendGuard(nil, made)) != string(appendGuard(nil,
			&Guard{Kind: GuardKeys, N: n, Keys: keys})) {
			d.Fail("keys of a guard that are not sorted, or not right: %v", err)
			return guardNever
		}
		return made
	case GuardRef, GuardModule, GuardClient:
		g.Name = d.Name()
	case GuardAfter, GuardBefore:
		g.Time = d.time()
	case GuardAll, GuardAny:
		n := d.Count(guardNodesMax)
		for range n {
			g.Parts = append(g.Parts, d.guard(nodes))
		}
		if n == 0 {
			d.Fail("a guard of no parts")
		}
	default:
		d.Fail("unknown guard %d", g.Kind)
	}
	return g
}
