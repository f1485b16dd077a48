package pgcatalog

import (
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/types"
)

// securable is a class of objects that has a function has_CLASS_privilege, such as "table".
// privileges lists the privileges that such an object can have.
type securable struct {
	class, privileges string
	// identifier is the object identifier type that names the objects, such as regclass. If it is
	// 0, their names have no schema, and unqualified says where the catalog lists them.
	identifier  types.Type
	unqualified kind
}

const columnPrivileges = "SELECT INSERT UPDATE REFERENCES"

var securables = []securable{
	{"table", columnPrivileges + " DELETE TRUNCATE TRIGGER RULE", types.Regclass, kind{}},
	{"any_column", columnPrivileges, types.Regclass, kind{}},
	{"column", columnPrivileges, types.Regclass, kind{}},
	{"sequence", "USAGE SELECT UPDATE", types.Regclass, kind{}},
	{"type", "USAGE", types.Regtype, kind{}},
	{"function", "EXECUTE", types.Regproc, kind{}},
	{"schema", "CREATE USAGE", 0, kinds[types.Regnamespace]},
	{
		"database", "CREATE CONNECT TEMPORARY TEMP", 0,
		kind{"pg_database", "datname", "", "database", "3D000"},
	},
	{"tablespace", "CREATE", 0, kind{"pg_tablespace", "spcname", "", "tablespace", "42704"}},
	{"language", "USAGE", 0, kind{"pg_language", "lanname", "", "language", "42704"}},
	{"server", "USAGE", 0, kind{"pg_foreign_server", "srvname", "", "server", "42704"}},
	{
		"foreign_data_wrapper", "USAGE", 0,
		kind{"pg_foreign_data_wrapper", "fdwname", "", "foreign-data wrapper", "42704"},
	},
}

func (o securable) function() string { return "has_" + o.class + "_privilege" }

// position returns which argument is the object, in a call with the given number of arguments. The
// arguments are an optional user, the object, a column for that class, and the privileges.
func (o securable) position(args int) int {
	if o.class == "column" {
		return args - 3
	}
	return args - 2
}

// SecuredObject returns the position of the argument that names the object of a function such as
// has_table_privilege. It returns -1 for any other function. isSchema says that the object is
// itself a schema; the name of another object may be qualified by one.
func SecuredObject(s *types.Signature) (position int, isSchema bool) {
	for _, o := range securables {
		if strings.HasPrefix(s.Name, "has_") && s.Name == o.function() {
			return o.position(len(s.Args)), o.class == "schema"
		}
	}
	return -1, false
}

// privilegeChecks lists the overloads of the has_CLASS_privilege functions. The user is optional,
// and the user, the object and the column can each be given by name or by number.
func privilegeChecks() (l list) {
	for _, o := range securables {
		doc, parts := "true for the privileges to read, which every user has", []string{""}
		if o.class == "column" {
			parts = []string{"text", "int2"}
		}
		for _, user := range []string{"", "name", "oid"} {
			for _, by := range []string{"text", "oid"} {
				for _, part := range parts {
					l.reads(fmt.Sprintf("%s(%s %s %s text) bool", o.function(), user, by, part),
						doc, 0, o.check)
					doc = ""
				}
			}
		}
	}
	return l
}

// check implements has_CLASS_privilege. Every user has the privileges to read (SELECT, USAGE,
// CONNECT and EXECUTE), without the grant option, and no others. The last argument lists
// privileges, and the result is true if the user has any of them.
func (o securable) check(s *Session, c *types.Call, a []value) (value, error) {
	at := o.position(len(a))
	oid, err := o.find(s, c, a[at])
	if err != nil {
		return null, err
	}
	granted := false
	for one := range strings.SplitSeq(a[len(a)-1].Text, ",") {
		one = strings.TrimSpace(one)
		name, option := strings.CutSuffix(strings.ToUpper(one), " WITH GRANT OPTION")
		if !slices.Contains(strings.Fields(o.privileges), name) {
			return null, types.Errorf("22023", "unrecognized privilege type: %.80q", one)
		}
		granted = granted || !option &&
			(name == "SELECT" || name == "USAGE" || name == "CONNECT" || name == "EXECUTE")
	}
	switch {
	case oid.IsNull():
		return null, nil
	case o.class == "sequence":
		return null, types.Errorf("42809", "%.80q is not a sequence", s.show(types.Regclass, oid))
	case o.class == "column":
		if found, err := s.hasColumn(oid, a[at+1]); !found {
			return null, err
		}
	}
	return types.Boolean(granted), nil
}

// find returns the oid of an object, which is given by its name or its oid. An unknown name is an
// error. An unknown oid gives NULL, except for a function.
func (o securable) find(s *Session, c *types.Call, object value) (value, error) {
	k := o.unqualified
	if o.identifier != 0 {
		k = kinds[o.identifier]
	}
	switch {
	case o.identifier == types.Regproc && object.Class == types.String:
		return null, types.Unsupported("has_function_privilege of a function's signature")
	case o.identifier == types.Regproc: // pg_proc lacks most functions, and all may be called
		return object, nil
	case object.Class == types.Integer:
		return s.first(k.table, "oid", object).get("oid"), nil
	case o.identifier != 0:
		return readIdentifier(c.Env, o.identifier, object.Text)
	}
	if r := s.first(k.table, k.name, object); r.found() {
		return r.get("oid"), nil
	}
	return null, types.Errorf(k.missing, "%s %.80q does not exist", k.noun, object.Text)
}

// hasColumn reports whether a table has a column, which is given by its number or its name. An
// unknown name is an error.
func (s *Session) hasColumn(table, column value) (bool, error) {
	for r := range s.where("pg_attribute", "attrelid", table) {
		if r.get("attname") == column || r.get("attnum") == column {
			return true, nil
		}
	}
	if column.Class == types.Integer {
		return false, nil
	}
	return false, types.Errorf("42703", "column %.80q of relation %.80q does not exist",
		column.Text, s.show(types.Regclass, table))
}
