package execute

import (
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// setCall is the call of a set-returning function.
type setCall struct {
	*site
	f        *types.Signature
	operands []eval
	args     []value
	held     memory
	rows     types.Iterator // nil at the end
}

func (c *compiler) newSetCall(e *tree.Expr) *setCall {
	c.long = true
	return &setCall{
		site: c.newSite(e), f: e.Func, operands: c.exprs(e.Args), args: make([]value, len(e.Args)),
		held: memory{m: c.machine},
	}
}

// open computes the arguments and starts the call. A strict function with a NULL argument has no
// rows.
func (s *setCall) open() {
	s.close()
	fill(s.args, s.operands)
	if s.skips(s.args) {
		return
	}
	s.m.keeper = &s.held
	rows, err := s.f.Rows(&s.Call, s.arguments(s.args))
	s.returned(err)
	s.rows = rows
}

func (s *setCall) close() {
	s.rows = nil
	s.held.release()
}

// next returns the next row, or nil.
func (s *setCall) next() []types.Value {
	if s.rows == nil {
		return nil
	}
	s.m.tick()
	s.m.keeper = &s.held
	row, err := s.rows()
	s.returned(err)
	for i := range row {
		checkValue(&row[i])
	}
	if row == nil {
		s.close()
	}
	return row
}

// asValue returns a row as one value: the only column, or else a record. A column of type
// AnyElement has the type of the first argument's elements.
func (s *setCall) asValue(row []types.Value) value {
	if len(s.f.Columns) <= 1 {
		return valueOf(row[0], s.Result)
	}
	record := types.List{Lower: 1}
	for i, c := range s.f.Columns {
		if c.Type == types.AnyElement {
			c.Type = s.Args[0].Element()
		}
		record.Items = append(record.Items, types.Item{Type: c.Type, Name: c.Name, Value: row[i]})
	}
	return s.result(record.Value(), nil)
}

// functionScan compiles a call in FROM.
func (c *compiler) functionScan(s *tree.Source, out []*value, next step) step {
	if s.Call.Op != tree.OpCall || s.Call.Func.Rows == nil {
		// Any other expression gives one row. Its second column is the row number for WITH
		// ORDINALITY, which is 1.
		row := []*tree.Expr{s.Call, {Type: types.Int8, Value: types.Int(1)}}
		return c.project(row[:len(out)], completed(out), false, next)
	}
	call := c.newSetCall(s.Call)
	return func() bool {
		call.open()
		for n, row := int64(1), call.next(); row != nil; n, row = n+1, call.next() {
			for i, slot := range out {
				switch {
				case slot == nil:
				case s.Ordinality && i == len(out)-1:
					*slot = integer(n)
				default:
					*slot = valueOf(row[i], s.Columns[i].Type)
				}
			}
			if !next() {
				return false
			}
		}
		return true
	}
}

// withSets runs the set-returning calls of a select list. Those at one depth of nesting run side by
// side, and the shorter are padded with NULL.
func (c *compiler) withSets(input producer) producer {
	return func(next step) step {
		for depth := c.resultFacts(c.level.query).setDepth; depth > 0; depth-- {
			atDepth := func(e *tree.Expr) bool { return c.factsOf(e).setDepth == depth }
			next = c.sideBySide(c.level.sets.take(atDepth), next)
		}
		return input(next)
	}
}

// sideBySide compiles some set-returning calls that advance together. Its step produces rows until
// all of them have ended.
func (c *compiler) sideBySide(sets computed, next step) step {
	var calls []*setCall
	for _, e := range sets.calls {
		calls = append(calls, c.newSetCall(e))
	}
	return func() bool {
		for _, call := range calls {
			call.open()
		}
		for {
			ended := true
			for i, call := range calls {
				*sets.slots[i] = value{}
				if row := call.next(); row != nil {
					*sets.slots[i], ended = call.asValue(row), false
				}
			}
			if ended || !next() {
				return ended
			}
		}
	}
}
