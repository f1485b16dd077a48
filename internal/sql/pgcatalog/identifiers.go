package pgcatalog

import (
	_ "embed" // for the procedures
	"math"
	"strconv"
	"strings"
	"sync"

	"juno/internal/sql/texts"
	"juno/internal/sql/types"
)

// kind says where the catalog lists the objects of one kind, such as relations or schemas.
type kind struct {
	// table is the relation that lists the objects. name and namespace are its columns for an
	// object's name and schema; namespace is empty for objects that have no schema.
	table, name, namespace string
	// noun is what messages call such an object, and missing is the SQLSTATE if one does not exist.
	noun, missing string
}

var kinds = map[types.Type]kind{
	types.Regclass:     {"pg_class", "relname", "relnamespace", "relation", "42P01"},
	types.Regtype:      {"pg_type", "typname", "typnamespace", "type", "42704"},
	types.Regproc:      {"pg_proc", "proname", "pronamespace", "function", "42883"},
	types.Regnamespace: {"pg_namespace", "nspname", "", "schema", "3F000"},
	types.Regrole:      {"pg_roles", "rolname", "", "role", "42704"},
}

var identifierTypes = []types.Type{
	types.Regclass, types.Regtype, types.Regproc, types.Regnamespace, types.Regrole,
}

// proceduresText lists the procedures that pg_type and pg_am refer to, one on each line, as a
// PostgreSQL server has them: oid, name, volatility, and the oids of the result and argument types.
//
//go:embed procedures.txt
var proceduresText string

// Procedures returns the fields of each line of procedures.txt.
func Procedures() (all [][]string) {
	for line := range strings.Lines(proceduresText) {
		all = append(all, strings.Fields(line))
	}
	return all
}

// procedures maps the names in procedures.txt to their oids, and back.
var procedures = sync.OnceValues(func() (map[string]int64, map[int64]string) {
	oids, names := map[string]int64{}, map[int64]string{}
	for _, fields := range Procedures() {
		oid, _ := strconv.ParseInt(fields[0], 10, 64)
		oids[fields[1]], names[oid] = oid, fields[1]
	}
	return oids, names
})

func codecs() []*types.Codec {
	all := []*types.Codec{{
		Type: types.Xid,
		Input: func(e *types.Env, text string, _ types.Modifier) (value, error) {
			if v, err := e.Input(types.Oid, text); err == nil {
				return v, nil
			}
			return null, types.Unsupported("the xid %.40q", text)
		},
		Output: func(e *types.Env, v value) (string, error) { return e.Output(types.Oid, v) },
	}, {Type: types.Regprocedure, Input: readProcedure, Output: showProcedure}, operatorCodec()}
	for _, t := range identifierTypes {
		all = append(all, &types.Codec{
			Type: t,
			Input: func(e *types.Env, text string, _ types.Modifier) (value, error) {
				return readIdentifier(e, t, text)
			},
			Output: func(e *types.Env, v value) (string, error) { return showIdentifier(e, t, v) },
		})
	}
	return all
}

func casts() (all []*types.Cast) {
	add := func(from, to types.Type, context types.Context, convert types.Scalar) {
		all = append(all, &types.Cast{From: from, To: to, Context: context, Convert: convert})
	}
	fromInteger := func(c *types.Call, a []value) (value, error) {
		if n := a[0].Int; n > math.MaxUint32 || n < 0 && c.Args[0] == types.Int8 {
			return null, types.Errorf("22003", "OID out of range")
		}
		return types.Int(int64(uint32(a[0].Int))), nil
	}
	add(types.Regproc, types.Regprocedure, types.Implicit, nil)
	add(types.Regprocedure, types.Regproc, types.Implicit, nil)
	for _, t := range append([]types.Type{types.Regprocedure}, identifierTypes...) {
		add(types.Oid, t, types.Implicit, nil)
		add(t, types.Oid, types.Implicit, nil)
		add(t, types.Int8, types.Explicit, nil)
		add(t, types.Int4, types.Explicit, func(_ *types.Call, a []value) (value, error) {
			return types.Int(int64(int32(a[0].Int))), nil
		})
		for _, integer := range []types.Type{types.Int2, types.Int4, types.Int8} {
			add(integer, t, types.Implicit, fromInteger)
		}
	}
	for _, from := range []types.Type{types.Text, types.Varchar} {
		add(from, types.Regclass, types.Implicit, func(c *types.Call, a []value) (value, error) {
			return c.Input(types.Regclass, a[0].Text)
		})
	}
	return append(all, operatorCasts()...)
}

// readIdentifier reads a value of the object identifier type t: "-" for none, a number, or the name
// of an object, which must exist.
func readIdentifier(e *types.Env, t types.Type, text string) (value, error) {
	switch {
	case text == "-":
		return types.Int(0), nil
	case text != "" && strings.Trim(text, "0123456789") == "":
		return e.Input(types.Oid, text)
	}
	v, err := findObject(e, t, text)
	if k := kinds[t]; err == nil && v.IsNull() {
		err = types.Errorf(k.missing, "%s %.80q does not exist", k.noun, text)
		if t == types.Regproc { // pg_proc lacks most of PostgreSQL's procedures
			err = types.Unsupported("the regproc %.80q", text)
		}
	}
	return v, err
}

// findObject returns the oid of the object that a text names, or NULL.
func findObject(e *types.Env, t types.Type, text string) (value, error) {
	array := false
	if t == types.Regtype {
		if oid := builtinType(text); oid != 0 {
			return types.Int(int64(oid)), nil
		}
		text, array = strings.CutSuffix(strings.TrimSpace(text), "[]")
	}
	parts, rest := qualifiedName(text)
	k := kinds[t]
	if parts == nil || rest != "" || len(parts) > 1 && k.namespace == "" || len(parts) > 3 {
		return null, types.Errorf("42602", "invalid name syntax: %.80q", text)
	}
	name, schemas := parts[len(parts)-1], searchPath
	if len(parts) > 1 {
		schemas = parts[len(parts)-2 : len(parts)-1]
	}
	if oids, _ := procedures(); t == types.Regproc && schemas[0] == catalog && oids[name] != 0 {
		return types.Int(oids[name]), nil
	}
	s, err := sessionOf(e)
	switch {
	case err != nil:
		return null, err
	case len(parts) == 3 && parts[0] != s.Database:
		return null, types.Unsupported("a reference to another database")
	case array:
		return s.named(k, schemas, name).get("typarray"), nil
	}
	return s.named(k, schemas, name).get("oid"), nil
}

const catalog = "pg_catalog"

// searchPath is where names without a schema are found.
var searchPath = []string{catalog, "public"}

// named returns the object of a name in the first of the schemas that has one.
func (s *Session) named(k kind, schemas []string, name string) row {
	for _, schema := range schemas {
		namespace := s.first("pg_namespace", "nspname", types.Str(schema)).get("oid")
		for r := range s.where(k.table, k.name, types.Str(name)) {
			if k.namespace == "" || r.get(k.namespace) == namespace {
				return r
			}
		}
	}
	return row{}
}

// visible reports whether the name of an object finds it without a schema.
func (s *Session) visible(k kind, r row) bool {
	return s.named(k, searchPath, r.get(k.name).Text) == r
}

// showIdentifier returns the text form of a value of the object identifier type t. That is "-" for
// 0, the name of the object, or the number if there is no such object. Built-in types and the
// procedures of procedures.txt need no session.
func showIdentifier(e *types.Env, t types.Type, v value) (string, error) {
	if _, names := procedures(); t == types.Regproc && names[v.Int] != "" {
		return texts.QuoteIdent(names[v.Int]), nil
	}
	if name := FormatType(v.Int, null); v.Int == 0 || t == types.Regtype && name != "" {
		return name, nil
	}
	s, err := sessionOf(e)
	if err != nil {
		return "", err
	}
	if name := s.show(t, v); name != "" {
		return name, nil
	}
	return strconv.FormatInt(v.Int, 10), nil
}

// show returns the shortest name of an object, or "" if there is no such object.
func (s *Session) show(t types.Type, oid value) string {
	k := kinds[t]
	r := s.first(k.table, "oid", oid)
	switch {
	case !r.found():
		return ""
	case t == types.Regtype && r.get("typelem").Int != 0:
		return s.show(t, r.get("typelem")) + "[]"
	case k.namespace == "" || s.visible(k, r):
		return texts.QuoteIdent(r.get(k.name).Text)
	}
	return s.show(types.Regnamespace, r.get(k.namespace)) + "." +
		texts.QuoteIdent(r.get(k.name).Text)
}

// qualifiedName reads names that are separated by dots, and also returns the text after them. Names
// without quotes become lower case. It returns nil for a malformed name.
func qualifiedName(s string) (parts []string, rest string) {
	const spaces = " \t\n\r\f"
	for more := true; more; s, more = strings.CutPrefix(strings.TrimLeft(s, spaces), ".") {
		var part strings.Builder
		s = strings.TrimLeft(s, spaces)
		quoted := strings.HasPrefix(s, `"`)
		for first := true; strings.HasPrefix(s, `"`); first = false {
			inner, after, closed := strings.Cut(s[1:], `"`)
			if !closed {
				return nil, s
			}
			if s = after; !first {
				part.WriteByte('"')
			}
			part.WriteString(inner)
		}
		for ; !quoted && s != "" && !strings.Contains(spaces+`."`, s[:1]); s = s[1:] {
			if c := s[0]; 'A' <= c && c <= 'Z' {
				part.WriteByte(c + 'a' - 'A')
			} else {
				part.WriteByte(c)
			}
		}
		if part.Len() == 0 {
			return nil, s
		}
		parts = append(parts, part.String())
	}
	return parts, s
}
