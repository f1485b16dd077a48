package execute

import (
	"cmp"
	"hash/maphash"
	"math/big"
	"regexp"
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// collation orders the values of a type, and hashes equal ones alike. The zero collation orders
// texts by their bytes.
type collation struct {
	compareTexts func(a, b string) int
	hashText     func(string) uint64
}

// contractCollation names the collation of the results of hopper(), the SQL function that calls a
// function of a contract and returns its result as a text, or a truth value as 1 or 0. Numbers come
// first, by value, and then other texts.
const contractCollation = "contract"

var (
	bytewise        = &collation{}
	numeric         = &collation{numbers.Compare, hashNumber}
	namedCollations = map[string]*collation{
		"BINARY":          bytewise,
		"NOCASE":          folding(lowerASCII),
		"RTRIM":           folding(trimBlanks),
		contractCollation: {compareTexts: compareContractValues},
	}
	hashSeed = maphash.MakeSeed()
)

// folding returns a collation that compares texts by their bytes after applying fold.
func folding(fold func(string) string) *collation {
	return &collation{
		func(a, b string) int { return strings.Compare(fold(a), fold(b)) },
		func(s string) uint64 { return maphash.String(hashSeed, fold(s)) },
	}
}

func trimBlanks(s string) string { return strings.TrimRight(s, " ") }

func lowerASCII(s string) string {
	b := []byte(s)
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] += 'a' - 'A'
		}
	}
	return stringOf(b)
}

// contractNumber matches the text of a number that hopper() returns, such as 12, -0.5 or the
// fraction 1%3.
var contractNumber = regexp.MustCompile(`^-?(0|[1-9]\d*)(\.\d*[1-9]|%[1-9]\d*)?$`)

// compareContractValues implements contractCollation. Only identical texts are equal.
func compareContractValues(a, b string) int {
	const numberBytesMax = 1024
	x := len(a) <= numberBytesMax && contractNumber.MatchString(a)
	y := len(b) <= numberBytesMax && contractNumber.MatchString(b)
	switch {
	case x && y:
		return cmp.Or(numbers.Compare(a, b), strings.Compare(a, b))
	case x:
		return -1
	case y:
		return 1
	}
	return strings.Compare(a, b)
}

// collationOf returns the collation by which some operands of one type are compared. It is the
// type's own collation. If that is bytewise, the first operand that names a collation decides.
func (c *compiler) collationOf(operands ...*tree.Expr) *collation {
	own := c.typeCollation(operands[0].Type)
	for i := 0; own == bytewise && c.plan.collates && i < len(operands); i++ {
		if name := c.collationName(operands[i]); name != "" {
			return namedCollations[name]
		}
	}
	return own
}

// typeCollation returns the collation that a type has without a COLLATE clause.
func (m *machine) typeCollation(t types.Type) *collation {
	if t == types.Numeric {
		return numeric
	}
	codec := m.env.Codec(t)
	if codec == nil || codec.Compare == nil {
		return bytewise
	}
	compare := func(a, b string) int {
		m.checkContext()
		return codec.Compare(&m.env, a, b)
	}
	return &collation{compare, func(s string) uint64 { return m.hashComposite(t, s) }}
}

// collationName returns the collation that the statement gives a text, or "".
func (a *analysis) collationName(e *tree.Expr) string {
	// Only strings (category S) and dynamically typed values can have a collation.
	if e.Type.Category() != 'S' && e.Type != types.Dynamic {
		return ""
	}
	a.spend(1)
	switch {
	case e.Op == tree.OpCollate:
		return e.Name
	case e.Op == tree.OpColumn && queryOf(e.Source) != nil:
		return a.collationName(resultOf(queryOf(e.Source), e.Index))
	case e.Op == tree.OpSubquery && a.collationName(resultOf(e.Query, 0)) == contractCollation,
		e.Op == tree.OpCall && e.Func.Native == "hopper":
		return contractCollation
	}
	// Any other expression inherits the collation of its first argument that has one. The collation
	// of hopper() is inherited only as long as the type is dynamic.
	for _, arg := range e.Args {
		name := a.collationName(arg)
		if name != "" && (name != contractCollation || e.Type == types.Dynamic) {
			return name
		}
	}
	return ""
}

// collatedResult returns the result whose collation a set operation uses for a column. As in
// SQLite, it is the first that names a collation or is a column, and otherwise the last.
func (a *analysis) collatedResult(q *tree.Query, i int) *tree.Expr {
	if q.SetOp == nil || !a.plan.collates {
		return resultOf(q, i)
	}
	left := a.collatedResult(q.SetOp.Left, i)
	if bare(left).Op == tree.OpColumn || a.collationName(left) != "" {
		return left
	}
	return a.collatedResult(q.SetOp.Right, i)
}

// compare orders two values that are not NULL. Numbers precede texts, and texts blobs.
func (o *collation) compare(a, b value) int {
	// The fast cases are two integers, dates or decimals of one scale, and two texts or two blobs
	// that are compared by their bytes.
	switch s, t := a.tag(), b.tag(); {
	case s == t && s < tagFloat:
		return cmp.Compare(a.n, b.n)
	case min(s, t) >= tagText && o.compareTexts == nil && (a.n^b.n)&blobFlag == 0:
		return strings.Compare(a.text(), b.text())
	}
	if x, y, _, ok := aligned(a, b); ok {
		return cmp.Compare(x, y)
	}
	switch x, y := a.export(), b.export(); {
	case x.Class == types.Float && y.Class == types.Float:
		return cmp.Compare(x.Float, y.Float)
	case max(x.Class, y.Class) == types.Float:
		return exactFloat(x).Cmp(exactFloat(y))
	case x.Class != y.Class:
		return cmp.Compare(x.Class, y.Class)
	case x.Class == types.String && o.compareTexts != nil:
		return cmp.Compare(o.compareTexts(x.Text, y.Text), 0)
	default:
		return strings.Compare(x.Text, y.Text)
	}
}

func exactFloat(v types.Value) *big.Float {
	if v.Class == types.Float {
		return big.NewFloat(v.Float)
	}
	return new(big.Float).SetInt64(v.Int)
}

// same reports whether two values are not distinct. Without a collation they must be identical.
func (o *collation) same(a, b value) bool {
	return a == b || identical(a, b) ||
		o != nil && !a.isNull() && !b.isNull() && o.compare(a, b) == 0
}

// hash adds a value to a hash. Values that compare as equal, such as 1.0 and 1.00, get the same
// hash. o may be nil.
func (o *collation) hash(h uint64, v value) uint64 {
	const golden = 0x9e3779b97f4a7c15
	word := uint64(v.n)
	switch tag := v.tag(); {
	case v.isNull():
		word = golden
	case tag < tagInteger:
		word = uint64(trimmed(v.n, tag).n)
	case tag == tagFloat && v.float() == float64(int64(v.float())):
		// A whole float is hashed like the integer that it equals.
		word = uint64(int64(v.float()))
	case tag < tagText:
	case o != nil && o.hashText != nil:
		word = o.hashText(v.text())
	default:
		word = maphash.String(hashSeed, v.text())
	}
	h = (h ^ word) * golden
	return (h ^ h>>32) * golden
}

// hashNumber hashes the text of a numeric value like the short decimal that it may equal.
func hashNumber(s string) uint64 {
	if strings.Contains(s, ".") {
		s = strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
	}
	if v := parseDecimal(s); v.isDecimal() {
		return uint64(v.n)
	}
	return maphash.String(hashSeed, s)
}

// hashComposite hashes a value of a type whose equal values can look different.
func (m *machine) hashComposite(t types.Type, s string) (h uint64) {
	const monthDays, dayMicros = 30, 24 * 60 * 60 * 1e6
	switch t {
	case types.Bpchar:
		return maphash.String(hashSeed, trimBlanks(s))
	case types.Interval:
		i := must(times.IntervalOf(types.Str(s)))
		return uint64((int64(i.Months)*monthDays+int64(i.Days))*dayMicros + i.Micros)
	case types.JSONB: // its numbers may differ in trailing zeros
		return maphash.String(hashSeed, strings.ReplaceAll(strings.ReplaceAll(s, "0", ""), ".", ""))
	}
	// The remaining types are arrays and records, which are hashed item by item.
	for _, item := range must(types.ParseList(s)).Items {
		h = m.typeCollation(item.Type).hash(h, valueOf(item.Value, item.Type))
	}
	return h
}
