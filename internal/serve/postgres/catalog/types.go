package catalog

import (
	"strings"

	"juno"
	"juno/internal/sql/pgsystem"
)

// The oids of the types that columns have, as PostgreSQL numbers them.
const (
	Bool        uint32 = 16
	Bytea       uint32 = 17
	Char        uint32 = 18 // "char", one byte
	Name        uint32 = 19
	Int8        uint32 = 20
	Int2        uint32 = 21
	Int2vector  uint32 = 22
	Int4        uint32 = 23
	Regproc     uint32 = 24
	Text        uint32 = 25
	Oid         uint32 = 26
	Oidvector   uint32 = 30
	JSON        uint32 = 114
	Float4      uint32 = 700
	Float8      uint32 = 701
	Unknown     uint32 = 705
	BoolArray   uint32 = 1000
	CharArray   uint32 = 1002
	NameArray   uint32 = 1003
	Int2Array   uint32 = 1005
	Int4Array   uint32 = 1007
	TextArray   uint32 = 1009
	Int8Array   uint32 = 1016
	Float8Array uint32 = 1022
	OidArray    uint32 = 1028
	ACLItem     uint32 = 1033
	ACLArray    uint32 = 1034
	Bpchar      uint32 = 1042
	Varchar     uint32 = 1043
	Date        uint32 = 1082
	Time        uint32 = 1083
	Timestamp   uint32 = 1114
	Timestamptz uint32 = 1184
	Interval    uint32 = 1186
	Numeric     uint32 = 1700
	Regclass    uint32 = 2205
	Regtype     uint32 = 2206
	RegtypeArr  uint32 = 2211
	UUID        uint32 = 2950
)

// Column names one column of an answer.
type Column struct {
	Name string
	Type uint32 // the oid of a PostgreSQL type
}

// TypeOf returns the oid of the type for a column of the ledger.
func TypeOf(kind juno.ValueKind) uint32 {
	switch kind {
	case juno.Integer, juno.LogIndex:
		return Int8
	case juno.Exact:
		return Numeric
	case juno.Float:
		return Float8
	case juno.Blob:
		return Bytea
	case juno.Boolean:
		return Bool
	case juno.Instant:
		return Timestamptz
	}
	return Text
}

// Session supplies the results of functions such as current_user and pg_backend_pid.
type Session struct {
	Database string
	User     string
	Schema   string // the first one of the search path; empty: "public"
	Process  int32  // the number of the session, for pg_backend_pid
	Client   string // the address of the client, for inet_client_addr; may be empty
	// Setting returns the value of a setting for current_setting and pg_settings. If it is nil, all
	// settings have their defaults.
	Setting func(name string) (value string, known bool)
	// SetSetting changes a setting for set_config, and returns its new value. A nil value resets
	// it, and with local the change ends with the transaction. One call of set_config may call it
	// twice. If SetSetting is nil, set_config is refused.
	SetSetting func(name string, value *string, local bool) (string, error)
	// ExportSnapshot returns the result of pg_export_snapshot. If it is nil, that is NULL.
	ExportSnapshot func() (string, error)
}

// Rows is a query result that is read row by row. It is not safe for concurrent use.
type Rows interface {
	// Columns returns the result's columns. The caller must not change them.
	Columns() []Column
	// Next returns the next row, or false at the end or on an error; then Err says which. Cells
	// are Null, Integer, Float, or Text, which is the text form of PostgreSQL for whatever is no
	// number: "t" for true, "{a,b}" for an array.
	Next() ([]juno.Value, bool)
	// Err returns the error that ended the result early, if any.
	Err() error
	// Close releases the statement. It may be called twice, and after an error.
	Close() error
}

// IsObject reports whether a type stands for objects of the catalog, such as regclass: its values
// are shown by their names, and are numbers to PostgreSQL.
func IsObject(oid uint32) bool {
	t := pgsystem.TypeOf(oid)
	return t != nil && strings.HasPrefix(strings.TrimPrefix(t.Name, "_"), "reg")
}
