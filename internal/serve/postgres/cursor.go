package postgres

import (
	"math"
	"slices"

	"juno"
	"juno/internal/sql/dialect"
)

// fetchedBackMax limits the rows of one backward FETCH, which are all held in memory.
const fetchedBackMax = 10_000

// declare runs DECLARE. As in PostgreSQL, a cursor is a portal with a name.
func (s *session) declare(p *portal) error {
	c := p.of.statement
	if !s.inBlock() && !c.Hold {
		return fail("25P01", "DECLARE CURSOR can only be used in transaction blocks").
			advise("BEGIN starts one; a cursor WITH HOLD needs none.")
	}
	if s.portals[c.Name] != nil {
		return fail("42P03", "cursor %q already exists", c.Name)
	}
	if len(s.portals) >= portalsMax {
		return tooManyPortals()
	}
	cursor := &portal{
		of: p.of, args: p.args, decoded: p.decoded, hold: c.Hold, inParts: true,
		savepoints: s.tx.Savepoints(),
	}
	if err := s.open(cursor); err != nil {
		cursor.close()
		return p.of.place(err)
	}
	if err := s.reserveKept(cursor.memory()); err != nil {
		cursor.close()
		return err
	}
	cursor.columns = slices.Clone(cursor.columns)
	for i := range cursor.columns {
		cursor.columns[i].binary = c.Binary
	}
	cursor.answer.pause(s.server.options.pause)
	s.portals[c.Name] = cursor
	return nil
}

func tooManyPortals() error {
	return fail("53000", "at most %d portals and cursors can be open", portalsMax)
}

// cursor returns the named portal, or an error if there is none.
func (s *session) cursor(name string) (*portal, error) {
	if cursor := s.portals[name]; cursor != nil && name != "" {
		return cursor, nil
	}
	return nil, fail("34000", "cursor %q does not exist", name)
}

// closeCursor is CLOSE.
func (s *session) closeCursor(c *dialect.Statement) error {
	if c.All {
		s.closePortals(true)
		return nil
	}
	cursor, err := s.cursor(c.Name)
	if err == nil {
		cursor.close()
		delete(s.portals, c.Name)
	}
	return err
}

// fetch is FETCH and MOVE. In the extended protocol, the rows are sent in the formats that the
// client has chosen for the FETCH statement, and not for the cursor.
func (s *session) fetch(p *portal) error {
	c := p.of.statement
	cursor, err := s.cursor(c.Name)
	if err != nil {
		return err
	}
	own := cursor.columns
	if p.columns != nil {
		cursor.columns = p.columns
	}
	write := rowWriter(appendRow)
	if c.Verb == dialect.Move {
		write = skipRow
	}
	count, err := s.move(cursor, c, write)
	cursor.columns = own
	if err != nil {
		cursor.close()
		return cursor.of.place(err)
	}
	cursor.answer.pause(s.server.options.pause)
	s.complete(c.Tag, count)
	return nil
}

// move reads the rows that a FETCH or a MOVE selects, and leaves the cursor at the last one of
// them, or beyond it if the rows run out. Rows are numbered from 1, and position 0 is before the
// first row. A query can only be read forwards, so moving back runs it again; see seek.
func (s *session) move(cursor *portal, c *dialect.Statement, write rowWriter) (int64, error) {
	at, count := cursor.answer.seen, c.Count
	if cursor.answer.over {
		// The cursor is positioned after the last row.
		at++
	}
	switch {
	case c.All && count >= 0 && !c.Absolute:
		return s.forward(cursor, math.MaxInt64, write)
	// This is BACKWARD ALL.
	case c.All:
		return s.backward(cursor, at, at, write)
	// A negative position counts from the end, so all rows must be counted first.
	case c.Absolute && count < 0:
		if _, err := s.forward(cursor, math.MaxInt64, skipRow); err != nil {
			return 0, err
		}
		return s.single(cursor, cursor.answer.seen+1+count, write)
	case c.Absolute:
		return s.single(cursor, count, write)
	// As in PostgreSQL, a count of 0 fetches the current row again.
	case c.Relative, count == 0:
		return s.single(cursor, at+count, write)
	case count < 0:
		return s.backward(cursor, at, -count, write)
	}
	return s.forward(cursor, count, write)
}

// skipRow is a rowWriter for rows that nobody wants to see.
func skipRow(out []byte, _ []column, _ []juno.Value) ([]byte, error) { return out, nil }

func (s *session) forward(cursor *portal, count int64, write rowWriter) (int64, error) {
	count, _, err := s.stream(cursor, count, write)
	return count, err
}

// single reads one row, by its number from 1.
func (s *session) single(cursor *portal, number int64, write rowWriter) (int64, error) {
	if err := s.seek(cursor, number-1); err != nil || number < 1 {
		return 0, err
	}
	return s.forward(cursor, 1, write)
}

// seek positions a cursor after the row with the given number, or before the first row for 0.
func (s *session) seek(cursor *portal, number int64) error {
	if cursor.answer.over || cursor.answer.seen > max(number, 0) {
		cursor.answer.rewind()
	}
	if left := number - cursor.answer.seen; left > 0 {
		_, err := s.forward(cursor, left, skipRow)
		return err
	}
	return nil
}

// backward reads up to count rows before row number at, the nearest one first. It reads them
// forwards into memory, and sends them in reverse.
func (s *session) backward(
	cursor *portal, at, count int64, write rowWriter,
) (int64, error) {
	first := max(at-count, 1)
	if at-first > fetchedBackMax {
		return 0, fail("54000", "at most %d rows can be fetched backwards at once", fetchedBackMax).
			advise("ORDER BY … DESC has them in that order.")
	}
	if err := s.seek(cursor, first-1); err != nil {
		return 0, err
	}
	var rows [][]juno.Value
	memory := 0
	keep := func(out []byte, _ []column, row []juno.Value) ([]byte, error) {
		rows = append(rows, slices.Clone(row))
		for i := range row {
			memory += valueMemory(&row[i])
		}
		return out, s.memory.message.Grow(s.life, memory)
	}
	if at > first {
		if _, err := s.forward(cursor, at-first, keep); err != nil {
			return 0, err
		}
	}
	for _, row := range slices.Backward(rows) {
		var err error
		if s.out.out, err = write(s.out.out, cursor.columns, row); err != nil {
			return 0, err
		}
		if err := s.makeSpace(); err != nil {
			return 0, err
		}
	}
	// A fetch that asked for more rows than there are ends before the first row.
	if at-count < 1 {
		return int64(len(rows)), s.seek(cursor, 0)
	}
	return int64(len(rows)), s.seek(cursor, first)
}
