package hopper

import (
	"strings"

	"juno"
)

// table is a table that a module declares. Its rows have the type data, a record or a resource.
type table struct {
	name string
	data *data
}

// Limits of a row. Its key has at least one byte.
const (
	rowKeyBytesMax = 256
	rowBytesMax    = 64 << 10
)

// tableForm returns the compiler of an operation on a table, or nil for any other name. They are
// special forms because a table is not a value: only the module that declares it can name it.
func tableForm(name string) special {
	switch name {
	case "get", "fetch", "take!", "delete!":
		return (*checker).readRow
	case "insert!", "update!", "put!", "store!":
		return (*checker).writeRow
	case "scan":
		return (*checker).scan
	case "peek":
		return (*checker).peek
	}
	return nil
}

// table returns the table that is the first argument of f. resources says whether the operation is
// for tables of resources or for tables of records.
func (c *checker) table(f *Form, resources bool) *table {
	name := f.List[1]
	if name.Kind != FormName {
		c.fail(name.Pos, CodeType, "want the name of a table")
	}
	if module, rest, found := strings.Cut(name.Name, "."); found {
		if c.foreign(name.Pos, module).tables[rest] != nil {
			c.fail(name.Pos, CodePrivate, "table %s is private to module %s", rest, module)
		}
	}
	var t *table
	if c.module != nil {
		t = c.module.tables[name.Name]
	}
	switch writes := strings.HasSuffix(f.head(), "!"); {
	case t == nil:
		c.fail(name.Pos, CodeUnbound, "there is no table %s", name)
	case writes && !c.writes: // rule: effect-table
		c.fail(f.Pos, CodeEffect, "%s writes: the name of the function around it must end in !",
			f.head())
	case c.static:
		c.fail(f.Pos, CodeEffect, "a constant cannot read a table")
	case t.data.resource && !resources:
		c.fail(f.Pos, CodePlace, "%s holds resources: store!, take! and peek are for them", name)
	case !t.data.resource && resources:
		c.fail(f.Pos, CodeType,
			"%s holds records: insert!, update!, put!, fetch and delete! are for "+
				"them", name)
	}
	return t
}

// item returns the Item that identifies a row in the state. It fails if the key is empty or too
// long.
func (m *machine) item(pos Pos, module, table string, key Value) Item {
	k := text(key)
	if k == "" || len(k) > rowKeyBytesMax {
		m.fail(pos, CodeRange, "a key of %d bytes, want 1 to %d", len(k), rowKeyBytesMax)
	}
	return Item{Kind: ItemRow, Name: module, Part: table, Key: k}
}

// row reads a row, or returns nil if it does not exist. fields is the current number of fields: a
// row written before an upgrade added fields is padded with none.
func (m *machine) row(pos Pos, i Item, fields int) *Record {
	m.charge(pos, 20)
	e, first := m.entry(pos, i)
	r, ok := e.After.(*Record)
	if !ok {
		return nil
	}
	n := m.weight(pos, r)
	// Every read costs gas, but the row's memory is counted only when the command first loads it.
	if m.charge(pos, n/32); first {
		m.hold(pos, n)
	}
	return padded(r, fields)
}

// padded returns r, or a copy of it that is filled up with none to the given number of fields.
func padded(r *Record, fields int) *Record {
	if len(r.Fields) < fields {
		next := *r
		next.Fields = append([]Value(nil), r.Fields...)
		for len(next.Fields) < fields {
			next.Fields = append(next.Fields, Option{})
		}
		return &next
	}
	return r
}

// readRow types (get t key), (fetch t key), (take! t key) and (delete! t key).
func (c *checker) readRow(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 2, 2)
	op := f.head()
	t := c.table(f, op == "take!")
	key, row := c.check(f.List[2], typeText), &typ{kind: kindData, data: t.data}
	pos, module, fields := f.Pos, c.module.name, len(t.data.ctors[0].fields)
	result := row
	if op == "get" {
		result = optionOf(row)
	} else if op == "delete!" {
		result = typeUnit
	}
	return func(f *frame) Value {
		m := f.m
		i := m.item(pos, module, t.name, key(f))
		m.charge(pos, 5)
		r := m.row(pos, i, fields)
		switch {
		case op == "get" && r == nil:
			return Option{}
		case op == "get":
			return Option{Some: r}
		case r == nil:
			m.fail(pos, CodeNoRow, "table %s has no row %q", t.name, i.Key)
		case op == "fetch":
			return r
		}
		// Only take! and delete! get here. Both remove the row.
		m.write(pos, i, nil, 0)
		m.touch(pos, module)
		m.did(pos, Op{Kind: OpDelete, Item: i})
		if op == "take!" {
			return r
		}
		return Unit{}
	}, result
}

// writeRow types (insert! t key row), update!, put! and store!.
func (c *checker) writeRow(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 3, 3)
	op := f.head()
	t := c.table(f, op == "store!")
	key := c.check(f.List[2], typeText)
	row := c.check(f.List[3], &typ{kind: kindData, data: t.data})
	pos, module := f.Pos, c.module.name
	return func(f *frame) Value {
		m := f.m
		i, r := m.item(pos, module, t.name, key(f)), row(f).(*Record)
		m.charge(pos, 5)
		// put! accepts either case. update! needs an existing row, and insert! and store! a free
		// key.
		if op != "put!" {
			found := m.read(pos, i) != nil
			if op == "update!" && !found {
				m.fail(pos, CodeNoRow, "table %s has no row %q", t.name, i.Key)
			} else if op != "update!" && found {
				m.fail(pos, CodeRowExists, "table %s has a row %q", t.name, i.Key)
			}
		}
		n := m.weight(pos, r)
		if n > rowBytesMax {
			m.fail(pos, CodeSize, "a row of %d bytes, at most %d", n, rowBytesMax)
		}
		m.write(pos, i, r, n)
		m.touch(pos, module)
		m.did(pos, Op{Kind: OpPut, Item: i, Value: r})
		return Unit{}
	}, typeUnit
}

// scanMax bounds the rows of one scan.
const scanMax = 1000

// scan types (scan t from limit): rows in the order of their keys.
func (c *checker) scan(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 3, 3)
	t := c.table(f, false)
	from, limit := c.check(f.List[2], typeText), c.check(f.List[3], typeNat)
	pos, module, fields := f.Pos, c.module.name, len(t.data.ctors[0].fields)
	return func(f *frame) Value {
		m := f.m
		start := text(from(f))
		n, ok := limit(f).(Int).Int64()
		if !ok || n > scanMax {
			m.fail(pos, CodeRange, "a scan of more than %d rows", scanMax)
		}
		// The charge includes the command's own writes, because rows looks through all of them.
		m.charge(pos, 20+25*n+int64(len(m.written)))
		m.newList(pos, int(n))
		var all List
		for _, r := range m.rows(pos, module, t.name, start, int(n)) {
			m.charge(pos, m.weight(pos, r.Record)/32)
			all = append(all, Tuple{Text(r.Key), padded(r.Record, fields)})
		}
		return all
	}, listOf(&typ{kind: kindTuple, parts: []*typ{typeText, {kind: kindData, data: t.data}}})
}

// peek types (peek t key field), which reads a field of a resource without taking the resource out
// of its table.
func (c *checker) peek(f *Form, _ *typ) (code, *typ) {
	c.arity(f, 3, 3)
	t := c.table(f, true)
	key := c.check(f.List[2], typeText)
	fields := t.data.ctors[0].fields
	place := -1
	for i := range fields {
		if f.List[3].isName(fields[i].name) {
			place = i
		}
	}
	if place < 0 {
		c.fail(f.List[3].Pos, CodeUnbound, "%s has no field %s", t.name, f.List[3])
	}
	pos, module := f.Pos, c.module.name
	// The row is no variable, so a field type that depends on another field gets a fresh index.
	return func(f *frame) Value {
		f.m.charge(pos, 5)
		r := f.m.row(pos, f.m.item(pos, module, t.name, key(f)), len(fields))
		if r == nil {
			return Option{}
		}
		return Option{Some: r.Fields[place]}
	}, optionOf(fields[place].of(fields, c.fresh()))
}

// touch records that the code, rows or vaults of a module changed, so that its invariants are
// checked at the end of the command.
func (m *machine) touch(_ Pos, module string) {
	if module != "" {
		m.touched[module] = true
	}
}

// Module is a deployed module as the state stores it.
type Module struct {
	Name    string
	Version int    // 1 for the first one
	Source  string // the source text of the (module …) form
	Hash    juno.Hash
	Guard   *Guard // who may upgrade it
	Uses    []Use
}

// Use names a module that another module uses. Hash is the hash that the used module had when the
// other one was deployed.
type Use struct {
	Name string
	Hash juno.Hash
}
