package resolve

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/arrays"
	"juno/internal/sql/jsons"
	"juno/internal/sql/parse"
	"juno/internal/sql/texts"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// rowFields resolves the fields of a row constructor.
func (r *resolver) rowFields(e *parse.Expr, sc *scope) (fields []output) {
	for _, a := range e.Args {
		if !isStar(a) {
			fields = append(fields, output{value: r.expr(a, sc)})
			continue
		}
		for _, o := range r.starColumns(a, sc) {
			fields = append(fields, output{value: o.value})
		}
	}
	r.checkWidth(e.Start, len(fields))
	return fields
}

// record returns a record. A field without a name is called f1, f2 and so on.
func (r *resolver) record(fields []output, at int) value {
	names, args := make([]string, len(fields)), make([]value, len(fields))
	columns := make([]types.Column, len(fields))
	for i, f := range fields {
		if names[i], args[i] = f.name, r.typed(f.value); f.name == "" {
			names[i] = "f" + strconv.Itoa(i+1)
		}
		r.scan(at, f.name)
		columns[i] = types.Column{Name: names[i], Type: args[i].Type}
	}
	v := apply(r.signature(fmt.Sprintf("row%q", names), func() *types.Signature {
		return arrays.Row(names)
	}), types.Record, at, args...)
	v.fields, v.shape, v.former = columns, shapeOf(args), r.packed(args)
	return v
}

// fieldsOf returns the fields of a record.
func (r *resolver) fieldsOf(v value) []types.Column {
	if v.Type != types.Record {
		r.fail(stateWrongObject, v.start(), "", "type %s is not composite", v.Type)
	}
	if v.fields == nil {
		r.unsupported(v.start(), "", "selecting from a record of unknown fields")
	}
	return v.fields
}

// field resolves (record).name. For (record).* it returns the record itself.
func (r *resolver) field(e *parse.Expr, sc *scope) value {
	v := r.expr(e.Args[0], sc)
	if len(e.Names) == 0 {
		return v
	}
	name := e.Names[0].Text
	i := slices.IndexFunc(r.fieldsOf(v),
		func(f types.Column) bool { return r.sameName(f.Name, name) })
	if r.search(e.Start, name, len(v.fields)); i < 0 {
		r.fail(stateNoColumn, e.Start, "", "could not identify column %.80q in record data type",
			name)
	}
	return r.fieldAt(v, i)
}

// fieldAt returns field i of a record whose fields are known. The field may be one of the amounts
// in the record, so it keeps the record's former currency unless it is an integer.
func (r *resolver) fieldAt(v value, i int) value {
	t := v.fields[i].Type
	field := apply(r.signature(fmt.Sprint("field ", i, t), func() *types.Signature {
		return arrays.Field(i, t)
	}), t, v.Offset, v)
	if !isInteger(t) {
		field.former = v.former
	}
	if parts := v.shape.parts; i < len(parts) {
		field.shape, field.collation = parts[i].shape, parts[i].collation
		field.shape.mixed = v.shape.mixed && holdsRecords(t)
	}
	return field
}

// array resolves ARRAY. element is the type that a cast around it asks for, or 0.
func (r *resolver) array(e *parse.Expr, sc *scope, element types.Type) value {
	if e.Query != nil {
		return r.arrayOfQuery(e, r.subquery(e.Query, sc))
	}
	items := r.list(e.Args, sc)
	for _, v := range items {
		if v.Type.Element() != 0 {
			r.unsupported(v.start(), "use JSON for nested lists",
				"an array of more than one dimension")
		}
	}
	var common value
	switch {
	case element == 0 && len(items) == 0:
		r.fail(stateIndeterminate, e.Start, "cast it, for example ARRAY[]::integer[]",
			"cannot determine type of empty array")
	case element == 0:
		if common = r.common(items, "ARRAY"); common.Type == types.Dynamic {
			common.Type = types.Text
		}
		element = common.Type
	case element == types.Record:
		for _, v := range items {
			common.shape = common.shape.or(v.shape)
		}
	}
	for i, v := range items {
		items[i] = r.force(v, element)
	}
	s := r.signature("array "+element.Name(), func() *types.Signature {
		return arrays.Construct(element)
	})
	r.checkRefused(s, e.Start)
	v := apply(s, s.Result, e.Start, items...)
	v.money, v.fields, v.former = common.money, common.fields, r.packed(items)
	v.shape, v.collation, v.printed = common.shape, common.collation, common.printed
	return v
}

// arrayOfQuery returns the values of a subquery as an array. It builds (SELECT
// coalesce(array_agg(x), '{}') FROM subquery), because array_agg of no rows is NULL.
func (r *resolver) arrayOfQuery(e *parse.Expr, rel *relation) value {
	if len(rel.outputs) != 1 {
		r.fail(stateSyntax, e.Start, "", "subquery must return only one column")
	}
	outer := r.wrap(rel, e.Start)
	o := &outer.outputs[0]
	all := r.invoke("array_agg", e.Start, o.value)
	all.Aggregate, all.Owner = &tree.Aggregate{}, outer.scope.id
	all = r.withCurrency(all, []value{o.value}, outer.scope, outer.scope)
	empty := constant(all.Type, types.ArrayOf(all.Type.Element()), e.Start)
	o.value = all.with(node(tree.OpCoalesce, all.Type, e.Start, all, empty).Expr)
	outer.query.Select.Grouped = true
	v := o.with(r.queryNode(tree.OpSubquery, all.Type, e, r.settled(outer)).Expr)
	return r.withResultCurrency(v, outer)
}

// element resolves a subscript or a slice.
func (r *resolver) element(e *parse.Expr, sc *scope) value {
	v := r.expr(e.Args[0], sc)
	t, slice := v.Type, e.Text == ":"
	nested := e.Args[0].Op == parse.OpElement && !e.Args[0].Parens
	switch {
	case t == types.JSONB && slice:
		r.fail(stateMismatch, e.At, "", "jsonb subscript does not support slices")
	// x[1][2] is valid only for jsonb, because arrays have one dimension.
	case nested && (v.Op != tree.OpCall || v.Args[0].Type != types.JSONB):
		r.unsupported(e.At, "", "an array of more than one dimension")
	case t == types.JSONB:
		return r.jsonElement(v, r.typed(r.expr(e.Args[1], sc)))
	case t == types.Name && slice:
		r.unsupported(e.At, "use substr", "a slice of a name")
	case t.Element() == 0 && t != types.Name:
		r.fail(stateMismatch, e.At, "",
			"cannot subscript type %s because it does not support subscripting", t)
	}
	args := []value{v}
	for _, a := range e.Args[1:] {
		if a == nil {
			continue
		}
		index := r.expr(a, sc)
		if !index.unknown() && index.Type.Category() != 'N' {
			r.fail(stateMismatch, a.Start, "", "array subscript must have type integer")
		}
		args = append(args, r.force(index, types.Int4))
	}
	low, high := e.Args[1] != nil, slice && len(e.Args) > 2 && e.Args[2] != nil
	s := r.signature(fmt.Sprint("subscript", t, slice, low, high), func() *types.Signature {
		if slice {
			return arrays.Slice(t, low, high)
		}
		if t == types.Name {
			return texts.NameSubscript()
		}
		return arrays.Subscript(t)
	})
	v = v.with(apply(s, s.Result, e.At, args...).Expr)
	return r.force(v, r.widened(v.Type))
}

// jsonElement resolves v[index] for a jsonb value, where the index is a key or a position.
func (r *resolver) jsonElement(v, index value) value {
	switch text := r.isImplicit(index.Type, types.Text); {
	case !text && !r.isImplicit(index.Type, types.Int4):
		r.fail(stateMismatch, index.start(), "", "subscript type %s is not supported", index.Type)
	case text:
		index = r.force(index, types.Text)
	default:
		index = r.force(index, types.Int4)
	}
	return v.with(apply(r.signature("jsonb subscript "+index.Type.Name(), func() *types.Signature {
		return jsons.Subscript(index.Type)
	}), types.JSONB, v.Offset, v, index).Expr)
}

// zip resolves unnest of several arrays in FROM. The shorter ones are extended with NULLs.
func (r *resolver) zip(args []value, at int) value {
	s := &types.Signature{
		Name: "unnest", Result: types.Record, Rows: zipRows,
		Flags: types.TakesNull,
	}
	r.checkWidth(at, len(args))
	for _, a := range args {
		s.Args = append(s.Args, a.Type)
		s.Columns = append(s.Columns, types.Column{Name: "unnest", Type: a.Type.Element()})
		if a.Type.Element() == 0 {
			r.failCall("unnest", at, []value{a})
		}
	}
	return apply(s, types.Record, at, args...)
}

func zipRows(c *types.Call, args []types.Value) (types.Iterator, error) {
	lists, rows := make([][]types.Item, len(args)), 0
	for i, a := range args {
		a.Text = strings.Clone(a.Text)
		l, err := c.List(a)
		if err = cmp.Or(err, c.Keep(len(a.Text)+len(l.Items)*types.ItemBytes)); err != nil {
			return nil, err
		}
		lists[i], rows = l.Items, max(rows, len(l.Items))
	}
	n, row := 0, make([]types.Value, len(args))
	return func() ([]types.Value, error) {
		if n == rows {
			return nil, nil
		}
		for i, items := range lists {
			if row[i] = (types.Value{}); n < len(items) {
				row[i] = items[n].Value
			}
		}
		n++
		return row, nil
	}, nil
}
