package sql

import (
	"slices"
	"strings"
	"unsafe"

	"juno/internal/sql/types"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// group is the state of an aggregate for one group or window frame.
type group struct {
	state    types.Aggregator
	kept     holding       // by state
	previous []types.Value // for DISTINCT
	// currency is that of the latest amounts, and amounts how many have it. The group also has
	// earlier amounts, of which the last is in the currency other.
	currency, other  string
	amounts, earlier int
	// frame has the rows of a moving frame if state cannot remove any; stale says that state still
	// has some that have left it.
	frame   [][]types.Value
	stale   bool
	forRows holding // by frame
}

// groupOf returns the group of a callback. Without a group so far it makes one if create is set.
func (c *conn) groupOf(s *site, context uintptr, create bool) (*group, *int64) {
	size := int32(0)
	if create {
		size = 8
	}
	p := lite.Xsqlite3_aggregate_context(c.tls, context, size)
	if p == 0 {
		return nil, nil
	}
	r, slot := c.run, at[int64](p) // the position in run.groups, plus one
	if *slot == 0 {
		if n := len(r.freeGroups); n > 0 {
			*slot, r.freeGroups = r.freeGroups[n-1], r.freeGroups[:n-1]
		} else {
			r.groups = append(r.groups, new(group))
			*slot = int64(len(r.groups))
		}
		r.groups[*slot-1].state = s.Func.Aggregate()
	}
	return r.groups[*slot-1], slot
}

func stepGroup(tls *libc.TLS, context uintptr, count int32, words uintptr) {
	changeGroup(tls, context, count, words, 1)
}

func shrinkGroup(tls *libc.TLS, context uintptr, count int32, words uintptr) {
	changeGroup(tls, context, count, words, -1)
}

// changeGroup adds a row, or with rows -1 removes the oldest.
func changeGroup(tls *libc.TLS, context uintptr, count int32, words uintptr, rows int) {
	c, s := enter(tls, context)
	g, _ := c.groupOf(s, context, true)
	if g == nil {
		lite.Xsqlite3_result_error_nomem(tls, context)
		return
	}
	args, err := s.read(tls, count, words)
	if err == nil {
		err = c.run.tick()
	}
	if err == nil && s.Currency {
		g.count(s, &args[0], args[count-1].Text, rows)
		args = args[:count-1]
	}
	if err == nil && !s.skips(args) {
		c.run.keeper = &g.kept
		if rows > 0 {
			err = g.add(c.run, s, args)
		} else {
			err = g.remove(c.run, s, args)
		}
		c.run.keeper = nil
	}
	c.leave(s, err)
}

// count notes the currency of an amount that enters the group, or of the oldest, which leaves it.
func (g *group) count(s *site, amount *types.Value, currency string, rows int) {
	switch {
	case currency == "" || types.IsZero(amount):
	case rows < 0 && g.earlier > 0:
		g.earlier--
	case rows < 0, currency == g.currency:
		g.amounts += rows
	case g.earlier == 0 || s.Moving: // otherwise it stays mixed
		g.other, g.earlier = g.currency, g.earlier+g.amounts
		g.currency, g.amounts = strings.Clone(currency), 1
	}
}

func (g *group) add(r *run, s *site, args []types.Value) error {
	if s.Distinct && g.repeats(s, args) {
		return nil
	}
	bytes, err := s.retain(r, args)
	if err != nil {
		return err
	}
	if s.Distinct {
		g.previous = append(g.previous[:0], args...)
	}
	if s.Moving {
		if _, inverts := g.state.(types.Inverter); !inverts {
			g.frame = append(g.frame, slices.Clone(args))
			if err := r.hold(&g.forRows, bytes); err != nil || g.stale {
				return err
			}
		}
	}
	return g.state.Step(&s.call, args)
}

func (g *group) repeats(s *site, args []types.Value) bool {
	for i := range g.previous {
		if s.call.Compare(s.Args[i], g.previous[i], args[i]) != 0 {
			return false
		}
	}
	return g.previous != nil
}

func (g *group) remove(r *run, s *site, args []types.Value) error {
	if state, ok := g.state.(types.Inverter); ok {
		return state.Inverse(&s.call, args)
	}
	g.frame[0] = nil
	g.frame, g.stale = g.frame[1:], true
	return r.hold(&g.forRows, -rowBytes(args))
}

func rowBytes(args []types.Value) int {
	n := 2 * int(unsafe.Sizeof(args))
	for i := range args {
		n += int(unsafe.Sizeof(args[i])) + len(args[i].Text)
	}
	return n
}

// retainedBytesMax is how much memory the arguments of neighbouring rows have in common.
const retainedBytesMax = 2 << 10

// retain moves the texts of arguments out of SQLite's memory, because a state may keep them. Memory
// is taken for many rows at once. It returns the size of the row.
func (s *site) retain(r *run, args []types.Value) (int, error) {
	for i := range args {
		start, n := len(s.texts), len(args[i].Text)
		switch {
		case n == 0:
			continue
		case n > retainedBytesMax/4:
			if err := r.borrow(n); err != nil {
				return 0, err
			}
			args[i].Text = strings.Clone(args[i].Text)
			continue
		case n > cap(s.texts)-start:
			start, s.texts = 0, make([]byte, 0, max(n, min(4*cap(s.texts), retainedBytesMax)))
		}
		s.texts = append(s.texts, args[i].Text...)
		args[i].Text = unsafe.String(&s.texts[start], n) // nobody writes there again
	}
	return rowBytes(args), nil
}

// result returns the value of the rows that the group has now.
func (g *group) result(r *run, s *site) (types.Value, error) {
	switch { // see emit.Site.Currency
	case g.amounts > 0 && types.IsMixedCurrency(g.currency): // as of a + b
		return types.Bytes(g.currency), nil
	case g.earlier > 0:
		return types.Bytes(types.MixedCurrency(g.other, g.currency)), nil
	}
	r.keeper = &g.kept
	defer func() { r.keeper = nil }()
	if g.stale {
		r.letGo(&g.kept)
		g.state, g.stale = s.Func.Aggregate(), false
		for _, row := range g.frame {
			err := r.work(1)
			if err == nil {
				err = g.state.Step(&s.call, row)
			}
			if r.giveBack(); err != nil {
				return types.Value{}, err
			}
		}
	}
	return g.state.Result(&s.call)
}

func showGroup(tls *libc.TLS, context uintptr) {
	c, s := enter(tls, context)
	g, _ := c.groupOf(s, context, false)
	c.show(s, g)
}

// finishGroup is called at the end of each group, and for each that a statement leaves unfinished.
func finishGroup(tls *libc.TLS, context uintptr) {
	c, s := enter(tls, context)
	r := c.run
	g, slot := c.groupOf(s, context, false)
	if r.err == nil && !r.closing {
		c.show(s, g)
	}
	if g != nil {
		r.letGo(&g.kept)
		r.letGo(&g.forRows)
		*g = group{}
		r.freeGroups, *slot = append(r.freeGroups, *slot), 0
	}
}

// show hands the value of a group to SQLite; nil is a group without rows.
func (c *conn) show(s *site, g *group) {
	if g == nil {
		g = &group{state: s.Func.Aggregate()}
		defer c.run.letGo(&g.kept)
	}
	v, err := g.result(c.run, s)
	if err == nil {
		err = c.out.typed(&v)
	}
	c.leave(s, err)
}
