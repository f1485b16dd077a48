// Package types defines the types and values of SQL, and the form of a function signature.
//
// Each type has one representation in the four storage classes of the executor. A Codec converts it
// from and to PostgreSQL's text form and orders it. A family is a package that implements a group
// of codecs, casts and functions (such as numbers, texts and times); package builtin joins them
// into the one list that the resolver uses. A profile is the behaviour of one dialect. Read type.go
// and value.go first, then signature.go.
//
// The resolver (package resolve) binds the names of a query and infers its types, and the executor
// runs the result. The storage classes are integer, float, string and blob, besides NULL. There are
// two dialects: PostgreSQL's, and Juno's own, which resembles SQLite's. An amount is an exact
// number of the type Numeric that has a currency.
package types

import "strconv"

// Type is a SQL type, by the oid that PostgreSQL gives it. The comments give the representations.
type Type uint32

// The types. Type.Array returns the type of an array.
const (
	Bool  Type = 16  // Integer 0 or 1
	Bytea Type = 17  // Blob
	Char  Type = 18  // "char" of the catalog: String
	Name  Type = 19  // String
	Int8  Type = 20  // Integer
	Int2  Type = 21  // Integer
	Int4  Type = 23  // Integer
	Text  Type = 25  // String, ordered bytewise
	Oid   Type = 26  // Integer
	Xid   Type = 28  // Integer
	JSON  Type = 114 // String, as written

	Float4  Type = 700  // Float, never NaN
	Float8  Type = 701  // Float, never NaN
	Bpchar  Type = 1042 // String, with its padding
	Varchar Type = 1043 // String
	UUID    Type = 2950 // String, canonical
	JSONB   Type = 3802 // String, in PostgreSQL's output form

	// Numeric is a String: a decimal with its scale, "12.50", or a fraction, "1%3". It is never NaN
	// or infinite.
	Numeric Type = 1700

	// Date is a String, "2026-03-31", of the years 1 to 9999, or "infinity" or "-infinity".
	Date Type = 1082
	// Timestamp and Timestamptz are a String, "2026-03-31T23:59:59.123Z", which is followed by
	// three more digits if the microseconds are no whole milliseconds; or an infinity, as for Date.
	// So byte order is time order, and a commit time needs no conversion.
	Timestamp   Type = 1114
	Timestamptz Type = 1184
	Time        Type = 1083 // Integer, microseconds since midnight
	Interval    Type = 1186 // String, private to package times

	Int2vector Type = 22   // List of Int2 from subscript 0
	Oidvector  Type = 30   // List of Oid from subscript 0
	Record     Type = 2249 // List with field names
	Void       Type = 2278 // String, empty

	Regproc      Type = 24 // the object identifiers are Integer
	Regclass     Type = 2205
	Regtype      Type = 2206
	Regnamespace Type = 4089
	Regrole      Type = 4096
	Regprocedure Type = 2202
	Regoperator  Type = 2204

	// Unknown is the type of a quoted literal, of NULL and of a parameter before its context has
	// given it one. No resolved expression has it.
	Unknown Type = 705
	// Dynamic is the type of a value whose storage class is known only at run time, such as the
	// result of json_extract. PostgreSQL has no such type.
	Dynamic Type = 1

	// The pseudo-types of signatures, with the rules of PostgreSQL.
	Any                Type = 2276
	AnyArray           Type = 2277
	AnyElement         Type = 2283
	AnyNonArray        Type = 2776
	AnyCompatible      Type = 5077
	AnyCompatibleArray Type = 5078
)

// info describes a type. name is its name in pg_type, and long its name in messages, if that
// differs. array is the type of its arrays, or 0.
type info struct {
	t          Type
	name, long string
	category   byte // typcategory of pg_type
	preferred  bool
	array      Type
}

var infos = []info{
	{Bool, "bool", "boolean", 'B', true, 1000},
	{Bytea, "bytea", "", 'U', false, 1001},
	{Char, "char", `"char"`, 'Z', false, 1002},
	{Name, "name", "", 'S', false, 1003},
	{Int8, "int8", "bigint", 'N', false, 1016},
	{Int2, "int2", "smallint", 'N', false, 1005},
	{Int4, "int4", "integer", 'N', false, 1007},
	{Text, "text", "", 'S', true, 1009},
	{Oid, "oid", "", 'N', true, 1028},
	{Xid, "xid", "", 'U', false, 1011},
	{JSON, "json", "", 'U', false, 199},
	{Float4, "float4", "real", 'N', false, 1021},
	{Float8, "float8", "double precision", 'N', true, 1022},
	{Bpchar, "bpchar", "character", 'S', false, 1014},
	{Varchar, "varchar", "character varying", 'S', false, 1015},
	{UUID, "uuid", "", 'U', false, 2951},
	{JSONB, "jsonb", "", 'U', false, 3807},
	{Numeric, "numeric", "", 'N', false, 1231},
	{Date, "date", "", 'D', false, 1182},
	{Timestamp, "timestamp", "timestamp without time zone", 'D', false, 1115},
	{Timestamptz, "timestamptz", "timestamp with time zone", 'D', true, 1185},
	{Time, "time", "time without time zone", 'D', false, 1183},
	{Interval, "interval", "", 'T', true, 1187},
	{Int2vector, "int2vector", "", 'A', false, 1006},
	{Oidvector, "oidvector", "", 'A', false, 1013},
	{Record, "record", "", 'P', false, 2287},
	{Void, "void", "", 'P', false, 0},
	{Regproc, "regproc", "", 'N', false, 1008},
	{Regclass, "regclass", "", 'N', false, 2210},
	{Regtype, "regtype", "", 'N', false, 2211},
	{Regnamespace, "regnamespace", "", 'N', false, 4090},
	{Regrole, "regrole", "", 'N', false, 4097},
	{Regprocedure, "regprocedure", "", 'N', false, 2207},
	{Regoperator, "regoperator", "", 'N', false, 2209},
	{Unknown, "unknown", "", 'X', false, 0},
	{Dynamic, "dynamic", "", 'U', false, 0},
	{Any, "any", `"any"`, 'P', false, 0},
	{AnyArray, "anyarray", "", 'P', false, 0},
	{AnyElement, "anyelement", "", 'P', false, 0},
	{AnyNonArray, "anynonarray", "", 'P', false, 0},
	{AnyCompatible, "anycompatible", "", 'P', false, 0},
	{AnyCompatibleArray, "anycompatiblearray", "", 'P', false, 0},
}

var byOID, byName, elements = index()

// index builds the lookup tables from infos, and adds an entry for each array type.
func index() (byOID map[Type]info, byName map[string]Type, elements map[Type]Type) {
	byOID, byName = map[Type]info{}, map[string]Type{}
	elements = map[Type]Type{Int2vector: Int2, Oidvector: Oid}
	for _, i := range infos {
		if i.long == "" {
			i.long = i.name
		}
		byOID[i.t], byName[i.name] = i, i.t
		if i.array != 0 {
			byOID[i.array] = info{i.array, "_" + i.name, i.long + "[]", 'A', false, 0}
			byName["_"+i.name], elements[i.array] = i.array, i.t
		}
	}
	return byOID, byName, elements
}

// Named returns the type that pg_type calls so, such as "int4" or "_text"; 0 if there is none.
func Named(name string) Type { return byName[name] }

// FloatOfBits returns the type that float(bits) stands for, where bits is the least precision of
// the mantissa. It returns 0 if bits is not positive, or if no type is that precise.
func FloatOfBits(bits int) Type {
	switch {
	case bits < 1 || bits > Float8Bits:
		return 0
	case bits <= float4Bits:
		return Float4
	}
	return Float8
}

// The bits in the mantissas of Float4 and Float8.
const float4Bits, Float8Bits = 24, 53

// Name returns the name in pg_type, or "" for an oid that is not supported.
func (t Type) Name() string { return byOID[t].name }

// String returns the name in messages, such as "timestamp with time zone".
func (t Type) String() string {
	if long := byOID[t].long; long != "" {
		return long
	}
	return "type " + strconv.Itoa(int(t))
}

// Category returns PostgreSQL's type category, such as 'N' for numbers.
func (t Type) Category() byte { return byOID[t].category }

// Preferred reports whether overload resolution prefers the type in its category.
func (t Type) Preferred() bool { return byOID[t].preferred }

// Array returns the type of an array of t, or 0. An array is a List with one dimension.
func (t Type) Array() Type { return byOID[t].array }

// Element returns the type of the elements of an array, or 0 for any other type.
func (t Type) Element() Type { return elements[t] }

// ArrayTypes returns the types that Array returns.
func ArrayTypes() (arrays []Type) {
	for _, i := range infos {
		if i.array != 0 {
			arrays = append(arrays, i.array)
		}
	}
	return arrays
}
