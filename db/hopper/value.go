package hopper

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"juno"
)

// Value is the result of an expression: Unit, Bool, Int, Rat, Text, Bytes, Key, Time, *Guard, List,
// Tuple, Option, *Record or *Signed. A running program also has assets, evidence of who signed, and
// functions, none of which can be stored. Values are immutable.
type Value interface{ value() }

// The simple values.
type (
	// Unit is the result of an expression that runs only for its effect.
	Unit struct{}
	// Bool is a truth value.
	Bool bool
	// Text is UTF-8.
	Text string
	// Bytes are any bytes.
	Bytes string
	// Key is a public key.
	Key juno.PublicKey
	// Time is in microseconds since 1970, UTC.
	Time int64
	// List has any number of values of one type.
	List []Value
	// Tuple has two values or more, each of a type of its own.
	Tuple []Value
)

// Option is a value that may be missing.
type Option struct{ Some Value } // nil for none

// Record is a record, a variant of a sum, or a resource.
type Record struct {
	Module string // the module that declares the type
	Type   string
	Ctor   string // the variant; for a record or a resource, the same as Type
	Fields []Value
}

// Signed is a value together with a verified signature over it.
type Signed struct {
	Value     Value
	Key       Key
	Signature juno.Signature
}

// asset is money in motion: it has been withdrawn or minted, and not yet deposited or burned.
type asset struct {
	currency string
	amount   Rat
	origin   origin
}

// evidence is a value of type (Auth k): proof that the key signed the command.
type evidence struct{ key Key }

// ownership is a value of type (Owner a): proof that the code that made it may debit the account.
type ownership struct{ account Text }

// closure is a function value. up is the frame in which its lambda was evaluated.
type closure struct {
	slots int // the size of its frame, in which the parameters come first
	body  code
	up    *frame
}

func (Unit) value()      {}
func (Bool) value()      {}
func (Int) value()       {}
func (Rat) value()       {}
func (Text) value()      {}
func (Bytes) value()     {}
func (Key) value()       {}
func (Time) value()      {}
func (List) value()      {}
func (Tuple) value()     {}
func (Option) value()    {}
func (*Guard) value()    {}
func (*Record) value()   {}
func (*Signed) value()   {}
func (*asset) value()    {}
func (evidence) value()  {}
func (ownership) value() {}
func (*closure) value()  {}

// String returns the key as a program writes it: "k:" and 64 hexadecimal digits.
func (k Key) String() string { return "k:" + hex.EncodeToString(k[:]) }

func parseKey(s string) (k Key, ok bool) {
	digits, found := strings.CutPrefix(s, "k:")
	p, err := juno.ParsePublicKey(digits)
	return Key(p), found && err == nil
}

func parseBytes(s string) (Bytes, bool) {
	digits, found := strings.CutPrefix(s, "0h")
	b, err := hex.DecodeString(digits)
	return Bytes(b), found && err == nil
}

// Times are limited to the years 1 to 9999, so that every time can be written as a literal.
const (
	timeMin = Time(-62135596800_000000)
	timeMax = Time(253402300799_999999)
)

const timeLayout = "2006-01-02T15:04:05.999999Z"

func parseTime(s string) (Time, bool) {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		t, err = time.Parse(timeLayout, s)
	}
	// Refuse a fraction finer than a microsecond, which time.Parse accepts and Time would lose.
	return Time(t.UnixMicro()), err == nil && t.Nanosecond()%1000 == 0 && t.Year() >= 1
}

// String returns the time as a program writes it, without the @.
func (t Time) String() string {
	u := time.UnixMicro(int64(t)).UTC()
	if t%86400_000000 == 0 {
		return u.Format(time.DateOnly)
	}
	return u.Format(timeLayout)
}

// String returns the decimal digits.
func (a Int) String() string {
	if a.large != nil {
		return a.large.String()
	}
	return fmt.Sprint(a.small)
}

// String returns "25%2", also for whole numbers: "50%1".
func (a Rat) String() string {
	if a.large != nil {
		return a.large.Num().String() + "%" + a.large.Denom().String()
	}
	return fmt.Sprintf("%d%%%d", a.num, a.den)
}

// decimal returns the number in a form such as 12.5 if at most 40 decimal places give it exactly,
// and otherwise as a ratio.
func (a Rat) decimal() string {
	// Most numbers have a few places, and need no big arithmetic.
	const scaleMax = 1_000_000
	if a.large == nil && a.den > 0 && scaleMax%a.den == 0 &&
		-math.MaxInt64/scaleMax < a.num && a.num < math.MaxInt64/scaleMax {
		scaled, b := a.num*(scaleMax/a.den), make([]byte, 0, 32)
		if scaled < 0 {
			scaled, b = -scaled, append(b, '-')
		}
		b = strconv.AppendInt(b, scaled/scaleMax, 10)
		// Adding scaleMax keeps the leading zeros of the places. The point replaces its digit 1.
		point := len(b)
		b = strconv.AppendInt(b, scaleMax+scaled%scaleMax, 10)
		b[point] = '.'
		return string(b[:max(len(bytes.TrimRight(b, "0")), point+2)])
	}
	r := a.Big()
	if places, exact := r.FloatPrec(); exact && places <= 40 {
		return r.FloatString(max(places, 1))
	}
	return a.String()
}

// Format returns a value as an s-expression. Numbers, texts, lists and other plain values appear as
// a program would write them. A record appears as its constructor and its fields, such as (Hold "a"
// 5).
func Format(v Value) string {
	s, _ := FormatWithin(v, math.MaxInt)
	return s
}

// FormatWithin is Format with a limit: if the text exceeds most bytes, it stops early and returns
// false. The limit matters because a value may share its parts, so that its text is far larger than
// its memory.
func FormatWithin(v Value, most int) (s string, ok bool) {
	p := printer{most: most}
	p.value(v)
	return p.String(), p.Len() <= most
}

// printer formats values, and stops once it has written more than most bytes.
type printer struct {
	strings.Builder
	most int
}

func (p *printer) value(v Value) {
	switch v := v.(type) {
	case Unit:
		p.WriteString("unit")
	case Bool:
		fmt.Fprint(p, bool(v))
	case Rat:
		p.WriteString(v.decimal())
	case Text:
		quote(&p.Builder, string(v))
	case Bytes:
		p.WriteString("0h" + hex.EncodeToString([]byte(v)))
	case Time:
		p.WriteString("@" + v.String())
	case List:
		p.list("(list", v)
	case Tuple:
		p.list("(tuple", v)
	case Option:
		if v.Some == nil {
			p.WriteString("none")
		} else {
			p.list("(some", []Value{v.Some})
		}
	case *Record:
		p.list("("+v.Ctor, v.Fields)
	case *Signed:
		p.list("(signed "+v.Key.String(), []Value{v.Value})
	case *asset:
		fmt.Fprintf(p, "(asset %s %s)", v.amount.decimal(), v.currency)
	case evidence:
		fmt.Fprintf(p, "(auth %s)", v.key)
	case ownership:
		p.list("(as-owner", []Value{v.account})
	case *closure:
		p.WriteString("(lambda …)")
	default:
		fmt.Fprint(p, v) // Int, Key and Guard have a String
	}
}

func (p *printer) list(head string, all []Value) {
	p.WriteString(head)
	for _, v := range all {
		if p.Len() > p.most {
			return
		}
		p.WriteByte(' ')
		p.value(v)
	}
	p.WriteByte(')')
}

func quote(b *strings.Builder, s string) {
	b.WriteByte('"')
	for _, r := range s {
		switch {
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\t':
			b.WriteString(`\t`)
		case r == '"' || r == '\\':
			b.WriteByte('\\')
			b.WriteRune(r)
		case r < 0x20 || 0x7f <= r && r < 0xa0:
			fmt.Fprintf(b, `\u{%x}`, r)
		default:
			b.WriteRune(r)
		}
	}
	b.WriteByte('"')
}

// size returns the approximate size of a value in bytes, for charging work on it. It does not count
// nested values.
func size(v Value) int64 {
	switch v := v.(type) {
	case Int:
		return 8 * v.limbs()
	case Rat:
		return 8 * v.limbs()
	case Text:
		return int64(len(v))
	case Bytes:
		return int64(len(v))
	case List:
		return 16 * int64(len(v))
	case Tuple:
		return 16 * int64(len(v))
	case *Record:
		return 16 * int64(len(v.Fields))
	}
	return 16
}

// equal reports whether two values of one type are the same. The checker allows it no assets,
// evidence or functions.
func equal(a, b Value) bool {
	switch a := a.(type) {
	case Int:
		return a.cmp(b.(Int)) == 0
	case Rat:
		return a.equal(b.(Rat))
	case List:
		return equalAll(a, b.(List))
	case Tuple:
		return equalAll(a, b.(Tuple))
	case Option:
		b := b.(Option)
		return (a.Some == nil) == (b.Some == nil) && (a.Some == nil || equal(a.Some, b.Some))
	case *Record:
		b := b.(*Record)
		return a.Ctor == b.Ctor && equalAll(a.Fields, b.Fields)
	case *Signed:
		b := b.(*Signed)
		return a.Key == b.Key && a.Signature == b.Signature && equal(a.Value, b.Value)
	case *Guard:
		return a.String() == b.(*Guard).String()
	}
	return a == b
}

func equalAll(a, b []Value) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if !equal(a[i], b[i]) {
			return false
		}
	}
	return true
}

// compare orders two values of one ordered type: numbers, texts, bytes, keys and times.
func compare(a, b Value) int {
	switch a := a.(type) {
	case Int:
		return a.cmp(b.(Int))
	case Rat:
		return a.cmp(b.(Rat))
	case Text:
		return strings.Compare(string(a), string(b.(Text)))
	case Bytes:
		return strings.Compare(string(a), string(b.(Bytes)))
	case Key:
		b := b.(Key)
		return strings.Compare(string(a[:]), string(b[:]))
	case Time:
		return cmp.Compare(a, b.(Time))
	}
	panic(fmt.Sprintf("hopper: compare %T", a)) // the checker admits ordered types only
}
