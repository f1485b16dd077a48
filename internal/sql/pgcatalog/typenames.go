package pgcatalog

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"juno/internal/sql/pgsystem"
	"juno/internal/sql/types"
)

// longNames are the SQL names of the types that package types lacks.
var longNames = map[string]string{"timetz": "time with time zone", "varbit": "bit varying"}

// aliases are the names that SQL has for types, besides those that FormatType returns.
var aliases = map[string]string{
	"int": "int4", "decimal": "numeric", "dec": "numeric", "float": "float8", "char": "bpchar",
	"char varying": "varchar",
}

// FormatType returns the SQL name of one of PostgreSQL's own types with a modifier, which may be
// NULL; or "" for any other type.
func FormatType(oid int64, modifier types.Value) string {
	if oid == 0 {
		return "-"
	}
	name := types.Type(oid).Name()
	if t := pgsystem.TypeOf(uint32(oid)); t != nil {
		name = t.Name
	}
	if name == "" || oid > math.MaxUint32 || oid < 0 {
		return ""
	}
	if element, array := strings.CutPrefix(name, "_"); array {
		return modified(element, modifier) + "[]"
	}
	return modified(name, modifier)
}

// modified returns the SQL name of a type with its modifier. A negative modifier means none.
// PostgreSQL adds 4 to the modifier of varchar, char and numeric. For numeric, the rest has the
// precision from bit 16 on, and the signed scale in the lowest 11 bits.
func modified(name string, modifier value) string {
	t, n := types.Named(name), modifier.Int
	long := name
	if t != 0 {
		long = t.String()
	} else if longNames[name] != "" {
		long = longNames[name]
	}
	switch {
	case modifier.IsNull():
	case n < 0 && t == types.Bpchar: // character alone would mean character(1)
		return name
	case n < 0 && name == "bit":
		return `"bit"`
	case n > 4 && (t == types.Varchar || t == types.Bpchar):
		return fmt.Sprintf("%s(%d)", long, n-4)
	case n >= 4 && t == types.Numeric:
		return fmt.Sprintf("numeric(%d,%d)", (n-4)>>16, int16((n-4)<<5)>>5)
	case n >= 0 && strings.HasPrefix(name, "time"):
		return strings.Replace(long, " ", fmt.Sprintf("(%d) ", n), 1)
	case n >= 0 && strings.HasSuffix(name, "bit"):
		return fmt.Sprintf("%s(%d)", long, n)
	}
	return long
}

var typeModifier = regexp.MustCompile(`\([\d\s,]+\)`)

// builtinType returns the oid of one of PostgreSQL's own types by any of its names, or 0. It
// ignores a modifier such as (10), except after float, where it chooses the type.
func builtinType(text string) uint32 {
	const longest = 80
	if len(text) > longest {
		return 0
	}
	text, array := strings.CutSuffix(strings.TrimSpace(text), "[]")
	words := strings.Join(strings.Fields(strings.ToLower(typeModifier.ReplaceAllString(text, " "))),
		" ")
	name := aliases[words]
	if modifier := typeModifier.FindString(text); words == "float" && modifier != "" {
		bits, _ := strconv.Atoi(strings.TrimSpace(strings.Trim(modifier, "()")))
		if name = types.FloatOfBits(bits).Name(); name == "" {
			return 0
		}
	}
	for _, t := range pgsystem.Types() {
		if name == "" && t.Name[0] != '_' && modified(t.Name, null) == words {
			name = t.Name
		}
	}
	if parts, rest := qualifiedName(typeModifier.ReplaceAllString(text, "")); name == "" &&
		rest == "" && (len(parts) == 1 || len(parts) == 2 && parts[0] == catalog) {
		name = parts[len(parts)-1]
	}
	if array {
		name = "_" + name
	}
	return pgsystem.OIDOf(name)
}

// formatType implements format_type(oid, modifier). As in PostgreSQL, an unknown type is "???".
func formatType(s *Session, _ *types.Call, a []value) (value, error) {
	switch name := FormatType(a[0].Int, a[1]); {
	case a[0].IsNull():
		return null, nil
	// A name without parentheses means that FormatType could not show the modifier.
	case !a[1].IsNull() && a[1].Int >= 0 && !strings.Contains(name, "("):
		return null, types.Unsupported("the modifier %d of this type", a[1].Int)
	case name != "":
		return types.Str(name), nil
	}
	if name := s.show(types.Regtype, a[0]); name != "" {
		return types.Str(name), nil
	}
	return types.Str("???"), nil
}
