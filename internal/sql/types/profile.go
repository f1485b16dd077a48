package types

import "juno"

// Profile holds the differences between the dialects. Code tests its fields, never its name. The
// functions that differ are those that Signature.Only marks.
type Profile struct {
	Name string
	// SQLiteTokens: names keep their case and match in any case, [x] and `x` quote them, ? and :x
	// are parameters, x'00' is a blob, and || binds tighter than *.
	SQLiteTokens bool
	// LooseTypes: where PostgreSQL finds no operator, function or common type, booleans are
	// integers, every value has a text, and a text is read as the number or time that it meets.
	LooseTypes bool
	// LooseNames: clauses such as WHERE and HAVING see the aliases of results, a WITH query sees
	// all others, tables may share an alias, and a column beside min or max comes from the row that
	// has that extreme.
	LooseNames bool
	// WideIntegers: every integer is a bigint, also a sum, and a cast to one truncates.
	WideIntegers bool
	// ExactNumbers: a quotient is a fraction, and a number has no trailing zeros.
	ExactNumbers bool
	// NullsFirst: NULL sorts before all values.
	NullsFirst bool
	// SourceNames: a result column without an alias is named by its text.
	SourceNames bool
}

// The profiles.
var (
	Juno = &Profile{
		Name: juno.DialectJuno, SQLiteTokens: true, LooseTypes: true, WideIntegers: true,
		ExactNumbers: true, NullsFirst: true, SourceNames: true, LooseNames: true,
	}
	Postgres = &Profile{Name: juno.DialectPostgres}
)

// ProfileOf returns the profile of a valid dialect name; the empty name is Juno.
func ProfileOf(dialect string) *Profile {
	if dialect == juno.DialectPostgres {
		return Postgres
	}
	return Juno
}
