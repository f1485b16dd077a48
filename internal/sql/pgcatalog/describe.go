package pgcatalog

import "juno/internal/sql/types"

// DescribeObject is the name of the function with which psql's \dx+ lists the objects of an
// extension.
const DescribeObject = "pg_describe_object"

// The oids of the catalog tables whose objects pg_describe_object knows.
const typeClass, procedureClass, relationClass, schemaClass = 1247, 1255, 1259, 2615

// relationNouns has the noun for each pg_class.relkind in the catalog.
var relationNouns = map[string]string{"r": "table", "v": "view", "i": "index"}

// describeObject is pg_describe_object(class, object, column). It returns a phrase such as "column
// balance of table accounts", or NULL if there is no such object.
func describeObject(s *Session, c *types.Call, a []value) (value, error) {
	switch class, object := a[0].Int, a[1]; class {
	// pg_depend has the class 0 for an object that the system depends on. The result is NULL.
	case 0:
	case typeClass:
		if s.first("pg_type", "oid", object).found() {
			formatted, err := formatType(s, c, []value{object, null})
			return types.Str("type " + formatted.Text), err
		}
	case schemaClass:
		if r := s.first("pg_namespace", "oid", object); r.found() {
			return types.Str("schema " + r.get("nspname").Text), nil
		}
	case relationClass:
		return s.describeRelation(object, a[2]), nil
	case procedureClass:
		return s.describeFunction(c, object)
	default:
		return null, types.Unsupported("pg_describe_object for the class %d", class)
	}
	return null, nil
}

// describeRelation describes a relation, or one of its columns if that is not 0.
func (s *Session) describeRelation(oid, column value) value {
	r := s.first("pg_class", "oid", oid)
	if !r.found() {
		return null
	}
	relation := relationNouns[r.get("relkind").Text] + " " + s.show(types.Regclass, oid)
	if column.Int == 0 {
		return types.Str(relation)
	}
	for attribute := range s.where("pg_attribute", "attrelid", oid) {
		if attribute.get("attnum").Int == column.Int {
			return types.Str("column " + attribute.get("attname").Text + " of " + relation)
		}
	}
	return null
}

// describeFunction shows a function of the ledger with the names of its arguments, as \df does,
// because pg_proc has no types for them.
func (s *Session) describeFunction(c *types.Call, oid value) (value, error) {
	if !s.first("pg_proc", "oid", oid).found() {
		return null, nil
	}
	if arguments := s.definition(oid, "arguments", 0); !arguments.IsNull() {
		return types.Str("function " + s.show(types.Regproc, oid) + "(" + arguments.Text + ")"), nil
	}
	signature, err := showProcedure(c.Env, oid)
	return types.Str("function " + signature), err
}
