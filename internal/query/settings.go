package query

import (
	"fmt"
	"strings"

	"juno"
)

// Settings decide what a statement means. The zero value is the default.
type Settings struct {
	Dialect  string // juno.DialectJuno or juno.DialectPostgres
	TimeZone string // as in SET TIME ZONE; empty is UTC
	// DateOrder is DMY or YMD if a date such as 01/03/26 does not begin with the month.
	DateOrder string
	// Quotients is Exact if division never rounds, whatever the dialect does.
	Quotients string
	// Parameters has the type names of $1, $2 …, separated by commas. An empty name, like a missing
	// one, leaves the type to the kind of the argument.
	Parameters string
	// User and Database are the values of current_user and current_database().
	User, Database string
	// Scope narrows the accounts that the statement reads; see scope.Scope.Encode.
	Scope string
	// Rights is PlainRights if the dry runs of the statement have no operator's rights.
	Rights string
	// StatementTime and TransactionTime are the fields of a Clock, in RFC 3339.
	StatementTime, TransactionTime string
	// Warnings is Accept if a write goes ahead although its query has warnings. It has no effect on
	// a statement that only reads.
	Warnings string
}

const (
	// Exact is the one value of Settings.Quotients.
	Exact = "exact"
	// Accept is the one value of Settings.Warnings.
	Accept = "accept"
	// PlainRights is the one value of Settings.Rights.
	PlainRights = "plain"
)

// field is a setting's name in the prefix, with the field of Settings that holds its value.
type field struct {
	name  string
	value *string
}

// fields lists the settings in the order of the canonical prefix.
func (s *Settings) fields() []field {
	return []field{
		{"dialect", &s.Dialect},
		{"timezone", &s.TimeZone},
		{"date_order", &s.DateOrder},
		{"quotients", &s.Quotients},
		{"parameters", &s.Parameters},
		{"user", &s.User},
		{"database", &s.Database},
		{"scope", &s.Scope},
		{"rights", &s.Rights},
		{"statement_time", &s.StatementTime},
		{"transaction_time", &s.TransactionTime},
		{"warnings", &s.Warnings},
	}
}

// Prefix returns the canonical prefix, which is empty for the zero value.
func (s Settings) Prefix() string {
	var pairs []string
	for _, f := range s.fields() {
		if *f.value != "" {
			pairs = append(pairs, f.name+" = '"+strings.ReplaceAll(*f.value, "'", "''")+"'")
		}
	}
	if pairs == nil {
		return ""
	}
	return "SET STATEMENT " + strings.Join(pairs, ", ") + " FOR "
}

// Over returns s with its empty fields taken from defaults.
func (s Settings) Over(defaults Settings) Settings {
	from := defaults.fields()
	for i, f := range s.fields() {
		if *f.value == "" {
			*f.value = *from[i].value
		}
	}
	return s
}

// Check refuses an unknown value of Dialect, Quotients, Warnings or Rights. The other fields are
// checked where they are used.
func (s Settings) Check() error {
	switch {
	case s.Dialect != "" && s.Dialect != juno.DialectJuno && s.Dialect != juno.DialectPostgres:
		return invalid(-1, "unknown dialect %.40q: want %s or %s", s.Dialect, juno.DialectJuno,
			juno.DialectPostgres)
	case s.Quotients != "" && s.Quotients != Exact:
		return invalid(-1, "unknown value %.40q of quotients: want %s", s.Quotients, Exact)
	case s.Warnings != "" && s.Warnings != Accept:
		return invalid(-1, "unknown value %.40q of warnings: want %s", s.Warnings, Accept)
	case s.Rights != "" && s.Rights != PlainRights:
		return invalid(-1, "unknown value %.40q of rights: want %s", s.Rights, PlainRights)
	}
	return nil
}

// Cut reads the prefix of a text, and returns the offset of the statement after it: 0 if there is
// no prefix. The error is a *juno.QueryError.
func Cut(text string) (s Settings, start int, err error) {
	r := reader{text: text}
	if !r.word("set") || !r.word("statement") {
		return s, 0, nil
	}
	for more := true; more; more = r.symbol(',') {
		if err := r.setting(&s); err != nil {
			return s, 0, err
		}
	}
	if !r.word("for") {
		return s, 0, invalid(r.at, "SET STATEMENT: want FOR and a statement")
	}
	r.skip()
	return s, r.at, s.Check()
}

// invalid returns an error with the SQLSTATE invalid_parameter_value. offset is a byte offset
// in the query's text, or -1.
func invalid(offset int, format string, args ...any) error {
	return &juno.QueryError{Message: fmt.Sprintf(format, args...), Offset: offset, Code: "22023"}
}
