package hopper

import (
	"slices"
	"strconv"
	"strings"
)

// kind is the outermost constructor of a type. The methods number and ordered rely on the order of
// the constants.
type kind uint8

const (
	kindNever kind = iota // of code that never returns; a subtype of every type
	kindUnit
	kindBool
	kindNat
	kindInt
	kindRat
	kindText
	kindBytes
	kindKey
	kindTime
	kindGuard
	kindList
	kindOption
	kindTuple
	kindData   // a record, sum or resource
	kindFn     // parts holds the parameters, then the result
	kindAsset  // money; index is its currency
	kindAuth   // evidence of a signer; index is the key
	kindOwner  // evidence of ownership; index is the account
	kindSigned // a signed value; index is the key that signed it
	kindVar    // a type variable of a built-in function; index is its letter
)

// typ is a type. Some types depend on a value, such as the currency of an asset; the code says that
// they "speak of" it. index names that value:
//   - `"USD"`, in quotes, is a literal.
//   - #12 is the value of a variable, and #12.cur is its field cur.
//   - @0 is a placeholder in a declaration, for the first parameter or field.
//
// Values are immutable, so equal indices mean equal values.
type typ struct {
	kind  kind
	parts []*typ
	data  *data
	index string
	size  int // the cached result of count; 0 if not counted yet
}

// typeSizeMax limits the number of nodes in a type. Without it, nested tuples that each contain the
// previous one twice would take exponential time to compare.
const typeSizeMax = 64

// count returns the number of nodes in the type, or typeSizeMax+1 if there are more than
// typeSizeMax.
func (t *typ) count() int {
	if len(t.parts) == 0 {
		return 1 // not cached: all interpreters share the simple types
	}
	if t.size == 0 {
		t.size = 1
		for _, p := range t.parts {
			t.size = min(t.size+p.count(), typeSizeMax+1)
		}
	}
	return t.size
}

// depth returns how deeply a value of the type can be nested.
func (t *typ) depth() int {
	deepest := 0
	if t.data != nil {
		deepest = t.data.depth
	}
	for _, p := range t.parts {
		deepest = max(deepest, p.depth())
	}
	return deepest + 1
}

// simpleNames are the types without parts, by kind.
var simpleNames = [...]string{
	kindUnit: "Unit", kindBool: "Bool", kindNat: "Nat", kindInt: "Int", kindRat: "Rat",
	kindText: "Text", kindBytes: "Bytes", kindKey: "Key", kindTime: "Time", kindGuard: "Guard",
}

// simple holds the types of simpleNames, by name.
var simple = func() map[string]*typ {
	all := make(map[string]*typ)
	for k, name := range simpleNames {
		if name != "" {
			all[name] = &typ{kind: kind(k)}
		}
	}
	return all
}()

var (
	typeNever = &typ{kind: kindNever}
	typeUnit  = simple["Unit"]
	typeBool  = simple["Bool"]
	typeNat   = simple["Nat"]
	typeInt   = simple["Int"]
	typeRat   = simple["Rat"]
	typeText  = simple["Text"]
	typeBytes = simple["Bytes"]
	typeKey   = simple["Key"]
	typeTime  = simple["Time"]
	typeGuard = simple["Guard"]
)

// at returns the placeholder by which later types refer to the nth parameter or field.
func at(n int) string { return "@" + strconv.Itoa(n) }

func listOf(t *typ) *typ   { return &typ{kind: kindList, parts: []*typ{t}} }
func optionOf(t *typ) *typ { return &typ{kind: kindOption, parts: []*typ{t}} }
func assetOf(i string) *typ {
	return &typ{kind: kindAsset, index: i}
}

// data is the declaration of a record, a sum or a resource.
type data struct {
	module   string
	name     string
	ctors    []*ctor
	depth    int // the largest typ.depth of its fields
	sum      bool
	resource bool // its values are linear, and its module alone makes them and takes them apart
}

// ctor is a constructor: one variant of a sum, or the only form of a record or resource. The type
// of a field may depend on the fields before it, through placeholders such as "@0".
type ctor struct {
	name   string
	fields []field
}

// field is a field of a constructor. In (defrecord Order (key Key) (proof (Signed Text key))), the
// type of proof speaks of the field key.
type field struct {
	name   string
	typ    *typ
	speaks bool // its type depends on other fields
	spoken bool // the type of another field depends on this field
}

// of returns the type of the field in a particular record, whose type index is record. fields are
// all fields of the constructor.
func (f *field) of(fields []field, record string) *typ {
	if !f.speaks {
		return f.typ
	}
	return f.typ.substitute(fieldIndices(fields, record))
}

// String returns the type as a program writes it.
func (t *typ) String() string {
	switch t.kind {
	case kindNever:
		return "Never"
	case kindList:
		return "(List " + t.parts[0].String() + ")"
	case kindOption:
		return "(Option " + t.parts[0].String() + ")"
	case kindTuple:
		return "(Tuple " + join(t.parts) + ")"
	case kindData:
		return t.data.module + "." + t.data.name
	case kindFn:
		last := len(t.parts) - 1
		return "(Fn (" + join(t.parts[:last]) + ") " + t.parts[last].String() + ")"
	case kindAsset:
		return "(Asset " + indexName(t.index) + ")"
	case kindAuth:
		return "(Auth " + indexName(t.index) + ")"
	case kindOwner:
		return "(Owner " + indexName(t.index) + ")"
	case kindVar:
		return t.index
	case kindSigned:
		return "(Signed " + t.parts[0].String() + " " + indexName(t.index) + ")"
	}
	return simpleNames[t.kind]
}

func join(all []*typ) string {
	names := make([]string, len(all))
	for i, t := range all {
		names[i] = t.String()
	}
	return strings.Join(names, " ")
}

// indexName formats an index for messages. A literal stays as it is; the number of a variable or a
// placeholder becomes "…".
func indexName(i string) string {
	if i == "" || i[0] != '#' && i[0] != '@' {
		return i
	}
	if _, path, found := strings.Cut(i, "."); found {
		return "…." + path
	}
	return "…"
}

// sameShape reports whether two types are equal but for their indices.
func (t *typ) sameShape(u *typ) bool {
	return t.kind == u.kind && t.data == u.data && slices.EqualFunc(t.parts, u.parts,
		(*typ).sameShape)
}

// linear reports whether a value of the type has to be used exactly once.
func (t *typ) linear() bool {
	switch t.kind {
	case kindAsset:
		return true
	case kindData:
		return t.data.resource
	case kindOption, kindTuple:
		return slices.ContainsFunc(t.parts, (*typ).linear)
	}
	return false
}

// contains reports whether the type or any of its parts has one of the kinds. It does not look into
// the fields of records.
func (t *typ) contains(kinds ...kind) bool {
	return slices.Contains(kinds, t.kind) ||
		slices.ContainsFunc(t.parts, func(p *typ) bool { return p.contains(kinds...) })
}

// speaksOf returns the kind of the value that the index of the type stands for, or kindNever if the
// type has no index or is a type variable.
func (t *typ) speaksOf() kind {
	switch t.kind {
	case kindAsset, kindOwner:
		return kindText
	case kindAuth, kindSigned:
		return kindKey
	}
	return kindNever
}

// number reports whether the type is Nat, Int or Rat.
func (t *typ) number() bool { return kindNat <= t.kind && t.kind <= kindRat }

// ordered reports whether < applies.
func (t *typ) ordered() bool {
	return t.number() || kindText <= t.kind && t.kind <= kindTime
}

// speaksOfLater reports whether the type depends on a value that was introduced after the fresh
// index with the number than. Fresh indices are numbered in the order in which they are made.
func (t *typ) speaksOfLater(than int) bool {
	if number, found := strings.CutPrefix(t.index, "#"); found {
		number, _, _ = strings.Cut(number, ".")
		n, _ := strconv.Atoi(number)
		if n > than {
			return true
		}
	}
	return slices.ContainsFunc(t.parts, func(p *typ) bool { return p.speaksOfLater(than) })
}

// substitute replaces placeholders in the indices of t: "@0.cur" becomes with["@0"]+".cur". A
// placeholder that is not in with stays.
func (t *typ) substitute(with map[string]string) *typ {
	index := t.index
	if head, path, found := strings.Cut(index, "."); strings.HasPrefix(index, "@") {
		if to, ok := with[head]; ok {
			if index = to; found {
				index += "." + path
			}
		}
	}
	// Types are shared, so parts is copied before its first change. While it still has the address
	// of t.parts, nothing has changed.
	parts := t.parts
	for i, p := range t.parts {
		if q := p.substitute(with); q != p {
			if &parts[0] == &t.parts[0] {
				parts = slices.Clone(parts)
			}
			parts[i] = q
		}
	}
	if index == t.index && (len(parts) == 0 || &parts[0] == &t.parts[0]) {
		return t
	}
	return &typ{kind: t.kind, parts: parts, data: t.data, index: index}
}
