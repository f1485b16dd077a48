package resolve

import (
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// namedWindow is an item of a WINDOW clause, which is resolved when it is first needed.
type namedWindow struct {
	parse.NamedWindow
	resolved *tree.Window
	// busy is set while the window is being resolved, so that one that refers to itself is refused.
	busy bool
}

func (r *resolver) declareWindows(list []parse.NamedWindow, sc *scope) {
	for _, w := range list {
		if r.findWindow(w.Name, sc) != nil {
			r.fail(stateWindow, w.Name.Start, "", "window %.80q is already defined", w.Name.Text)
		}
		sc.windows = append(sc.windows, &namedWindow{NamedWindow: w})
	}
}

func (r *resolver) findWindow(name parse.Ident, sc *scope) *namedWindow {
	r.search(name.Start, name.Text, len(sc.windows))
	for _, w := range sc.windows {
		if r.sameName(w.Name.Text, name.Text) {
			return w
		}
	}
	return nil
}

// namedWindow resolves an item of a WINDOW clause, unless that has been done.
func (r *resolver) namedWindow(w *namedWindow, sc *scope) *tree.Window {
	if w.resolved == nil {
		w.busy = true
		w.resolved, w.busy = r.window(w.Window, sc), false
	}
	return w.resolved
}

// window resolves a window definition.
func (r *resolver) window(d *parse.Window, sc *scope) *tree.Window {
	defer sc.enter(clause{name: "window definitions", aggregates: true})()
	r.visit(d.Start, 1)
	w := &tree.Window{}
	// A definition may name another window. OVER w, without parentheses, is Bare and uses that
	// window as it is. OVER (w ORDER BY x) copies it, and adds to it.
	if name := d.Base; name != nil {
		named := r.findWindow(*name, sc)
		if named == nil || named.busy {
			r.fail(stateNoObject, name.Start, "",
				r.wording("no such window: %.80s", "window %.80q does not exist"), name.Text)
		}
		base := r.namedWindow(named, sc)
		if r.repeat(&tree.Expr{Window: base}); d.Bare {
			return base
		}
		if d.Partition != nil || d.Order != nil && base.Order != nil || base.Units != "" {
			r.fail(stateWindow, name.Start, "",
				"cannot override PARTITION BY, ORDER BY or the frame of window %.80q", name.Text)
		}
		w.Partition, w.Order = base.Partition, base.Order
	}
	for _, v := range r.typedList(d.Partition, sc) {
		r.needOrder(v, "an equality")
		r.noteKey(v, sc)
		w.Partition = append(w.Partition, v.Expr)
	}
	for _, t := range d.Order {
		w.Order = append(w.Order, r.direction(t, r.typed(r.expr(t.Expr, sc))))
	}
	// Units is empty if the definition has no frame.
	if w.Units, w.Exclude = d.Units, d.Exclude; w.Units == "" {
		return w
	}
	if w.Units == "GROUPS" && w.Order == nil && !r.LooseNames {
		r.fail(stateWindow, d.Start, "", "GROUPS mode requires an ORDER BY clause")
	}
	w.From, w.To = r.bound(d.From, w, sc), r.bound(d.To, w, sc)
	return w
}

// bound resolves an end of a frame.
func (r *resolver) bound(b parse.Bound, w *tree.Window, sc *scope) tree.Bound {
	if b.Offset == nil {
		return tree.Bound{Words: b.Words}
	}
	defer sc.enter(clause{name: "window " + w.Units})()
	// sc.references counts the uses of this scope's columns and aliases, so it grows if the offset
	// has one.
	before, at := sc.references, b.Offset.Start
	v := r.expr(b.Offset, sc)
	switch {
	case sc.references > before:
		r.fail(stateReference, at, "", "argument of %s must not contain variables", w.Units)
	case w.Units == "RANGE":
		v = r.distance(v, w)
	case r.ExactNumbers && v.money:
		r.fail(stateMismatch, at, "", "a frame is counted in whole rows")
	default:
		v = r.count(v, r.wording("a frame", w.Units))
	}
	return tree.Bound{Words: b.Words, Offset: v.Expr}
}

// distance converts the offset of a RANGE frame to the type of a difference of its sort key.
func (r *resolver) distance(v value, w *tree.Window) value {
	if len(w.Order) != 1 {
		r.fail(stateWindow, v.start(), "",
			"RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column")
	}
	key := w.Order[0].Expr.Type
	t := key
	switch {
	case isInteger(key), key == types.Dynamic, key == types.Bool && r.LooseTypes:
		t = types.Int8
	case isFloat(key):
		t = types.Float8
	case key.Category() == 'D':
		t = types.Interval
	case key != types.Numeric && key != types.Interval:
		r.unsupported(v.start(), "", "RANGE with offset PRECEDING/FOLLOWING for column type %s",
			key)
	}
	// Juno's dialect does not turn an amount into a float, unless it is written as a plain number.
	if !r.isImplicit(v.Type, t) || r.ExactNumbers && isFloat(t) && v.money && !v.isNumber() {
		r.unsupported(v.start(), "",
			"RANGE with offset PRECEDING/FOLLOWING for column type %s and offset type %s",
			key, v.Type)
	}
	return r.force(v, t)
}
