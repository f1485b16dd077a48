package pgcatalog

import (
	"fmt"
	"regexp"
	"strings"
	"sync"

	"juno/internal/sql/types"
)

// LooksUp reports whether a function is one of objectFunctions, which read the catalog about the
// object in their first argument. DescribeObject is one of them too, but has the object in its
// second argument.
func LooksUp(name string) bool { return lookups()[name] }

var lookups = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{}
	for _, s := range objectFunctions() {
		names[s.Name] = true
	}
	return names
})

func objectFunctions() (l list) {
	l.reads("format_type(oid int4) text", "the SQL name of a type", types.TakesNull, formatType)
	l.reads("oidvectortypes(oidvector) text", "the SQL names of several types", 0, vectorTypes)
	l.reads("pg_get_constraintdef(oid bool?) text", "the definition of a constraint", 0,
		definition("constraint"))
	l.reads("pg_get_indexdef(oid) text", "", 0, definition("index"))
	l.reads("pg_get_indexdef(oid int4 bool) text", "the definition of an index, or of its column",
		0,
		indexDefinition)
	l.reads("pg_get_function_result(oid) text", "the result of a function", 0, definition("result"))
	for _, name := range []string{"arguments", "identity_arguments"} {
		l.reads("pg_get_function_"+name+"(oid) text", "the arguments of a function", 0,
			definition("arguments"))
	}
	l.reads("obj_description(oid name?) text", "the comment on an object", 0,
		func(s *Session, _ *types.Call, a []value) (value, error) {
			class := null
			if len(a) > 1 {
				r := s.named(kinds[types.Regclass], []string{catalog}, a[1].Text)
				class = types.Int(r.get("oid").Int)
			}
			return s.description(a[0], class, 0), nil
		})
	l.reads("col_description(oid int4) text", "the comment on a column", 0,
		func(s *Session, _ *types.Call, a []value) (value, error) {
			return s.description(a[0], types.Int(relationClass), a[1].Int), nil
		})
	l.reads(DescribeObject+"(oid oid int4) text", "the kind and the name of an object", 0,
		describeObject)
	l.reads("pg_table_is_visible(oid) bool", "whether a table needs no schema in its name", 0,
		visibility(kinds[types.Regclass]))
	l.reads("pg_type_is_visible(oid) bool", "whether a type needs no schema in its name", 0,
		visibility(kinds[types.Regtype]))
	for _, t := range []types.Type{
		types.Regclass, types.Regtype, types.Regnamespace,
		types.Regrole,
	} {
		l.reads("to_"+t.Name()+"(text) "+t.Name(), "the "+kinds[t].noun+" of a name, or NULL", 0,
			func(_ *Session, c *types.Call, a []value) (value, error) {
				return findObject(c.Env, t, a[0].Text)
			})
	}
	return l
}

// definition returns a text from the table Definitions, or NULL. kind says which of the object's
// texts is wanted, such as "constraint". place is the number of an index's column, or else 0.
func (s *Session) definition(oid value, kind string, place int64) value {
	for r := range s.where(Definitions, "object", oid) {
		if r.get("kind").Text == kind && r.get("place").Int == place {
			return r.get("definition")
		}
	}
	return null
}

func definition(kind string) reader {
	return func(s *Session, _ *types.Call, a []value) (value, error) {
		return s.definition(a[0], kind, 0), nil
	}
}

// indexDefinition implements pg_get_indexdef(index, column, pretty). The column 0 means the whole
// index.
func indexDefinition(s *Session, _ *types.Call, a []value) (value, error) {
	kind := "index"
	if a[1].Int != 0 {
		kind = "column"
	} else if a[2].Int != 0 {
		kind = "pretty"
	}
	return s.definition(a[0], kind, a[1].Int), nil
}

// description returns the comment on an object, or on its column with the number part if that is
// not 0. class is the oid of the catalog table that lists the object, and NULL matches any.
func (s *Session) description(oid, class value, part int64) value {
	for r := range s.where("pg_description", "objoid", oid) {
		if r.get("objsubid").Int == part && (class.IsNull() || r.get("classoid") == class) {
			return r.get("description")
		}
	}
	return null
}

// visibility returns a function such as pg_table_is_visible, for the objects of a kind.
func visibility(k kind) reader {
	return func(s *Session, _ *types.Call, a []value) (value, error) {
		if r := s.first(k.table, "oid", a[0]); r.found() {
			return types.Boolean(s.visible(k, r)), nil
		}
		return null, nil
	}
}

func privilegeFunctions() (l list) {
	l = privilegeChecks()
	doc := "true: all users have the same role"
	for _, user := range []string{"", "name", "oid"} {
		for _, role := range []string{"name", "oid"} {
			l.reads("pg_has_role("+user+" "+role+" text) bool", doc, 0,
				constant(types.Boolean(true)))
			doc = ""
		}
	}
	l.reads("pg_get_userbyid(oid) name", "the name of a role", 0,
		func(s *Session, _ *types.Call, a []value) (value, error) {
			if r := s.first("pg_roles", "oid", a[0]); r.found() {
				return r.get("rolname"), nil
			}
			return types.Str(fmt.Sprintf("unknown (OID=%d)", a[0].Int)), nil
		})
	l.reads("acldefault(char oid) _text", "the privileges that a new object has", 0, defaultACL)
	l.rows("aclexplode(_text) record", "the privileges of an access control list",
		columns("grantor oid grantee oid privilege_type text is_grantable bool"), explodeACL)
	l[len(l)-1].Flags |= types.ReadsCatalog
	return l
}

// defaultPrivileges has the default privileges of PUBLIC and of the owner, in the letters of
// privilegeNames. The keys are acldefault's letters for the kinds of objects, such as r for a
// table.
var defaultPrivileges = map[string][2]string{
	"c": {}, "r": {"", "arwdDxt"}, "s": {"", "rwU"}, "d": {"Tc", "CTc"}, "f": {"X", "X"},
	"l": {"U", "U"}, "L": {"", "rw"}, "n": {"", "UC"}, "p": {"", "sA"}, "t": {"", "C"},
	"F": {"", "U"}, "S": {"", "U"}, "T": {"U", "U"},
}

func defaultACL(s *Session, _ *types.Call, a []value) (value, error) {
	privileges, known := defaultPrivileges[a[0].Text]
	if !known {
		return null, types.Errorf("XX000", "unrecognized object type abbreviation: %q", a[0].Text)
	}
	owner := s.first("pg_roles", "oid", a[1]).get("rolname").Text
	if owner == "" {
		owner = fmt.Sprint(a[1].Int)
	} else if strings.Trim(strings.ToLower(owner), "abcdefghijklmnopqrstuvwxyz0123456789_") != "" {
		owner = `"` + strings.ReplaceAll(owner, `"`, `""`) + `"`
	}
	var items []value
	for i, grantee := range []string{"", owner} {
		if privileges[i] != "" {
			items = append(items, types.Str(grantee+"="+privileges[i]+"/"+owner))
		}
	}
	return types.ArrayOf(types.Text, items...), nil
}

// aclItem is grantee=letters/grantor. A star after a letter is the grant option.
var aclItem = regexp.MustCompile(`^((?:"[^"]*")+|[^="]*)=((?:[arwdDxtXUCTcsA]\*?)*)/(.+)$`)

// privilegeNames has each privilege's letter followed by its name, in PostgreSQL's order.
var privilegeNames = strings.Split("aINSERT,rSELECT,wUPDATE,dDELETE,DTRUNCATE,xREFERENCES,"+
	"tTRIGGER,XEXECUTE,UUSAGE,CCREATE,TTEMPORARY,cCONNECT,sSET,AALTER SYSTEM", ",")

// explodeACL implements aclexplode: it returns a row for each privilege of each item of an access
// control list.
func explodeACL(c *types.Call, a []value) (rows [][]value, _ error) {
	s, err := sessionOf(c.Env)
	if err != nil {
		return nil, err
	}
	role := func(name string) value { // 0 stands for the public
		if strings.HasPrefix(name, `"`) {
			name = strings.ReplaceAll(strings.TrimSuffix(name[1:], `"`), `""`, `"`)
		}
		return types.Int(s.first("pg_roles", "rolname", types.Str(name)).get("oid").Int)
	}
	array, err := types.ParseList(a[0].Text)
	for _, item := range array.Items {
		parts := aclItem.FindStringSubmatch(item.Value.Text)
		if parts == nil {
			return nil, types.Errorf("22P02", "invalid aclitem %.80q", item.Value.Text)
		}
		for _, p := range privilegeNames {
			if !strings.Contains(parts[2], p[:1]) {
				continue
			}
			const rowBytes = 256
			if err := c.Keep(rowBytes); err != nil {
				return nil, err
			}
			rows = append(rows, []value{
				role(parts[3]), role(parts[1]), types.Str(p[1:]),
				types.Boolean(strings.Contains(parts[2], p[:1]+"*")),
			})
		}
	}
	return rows, err
}
