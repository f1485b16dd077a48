package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file handles keys of the type Dynamic. SQLite keeps the number 10 and the text '10' apart
// when it groups or sorts, whereas Juno's = finds them equal. So each Dynamic key of a grouping is
// replaced by the form, number or text, in which its value first occurred. That changes no key that
// occurs in only one form.
//
// Sort keys are only watched. Texts and numbers have no common order, so sorting both gives a
// warning. So does sorting numbers that are stored as texts, as in tags, if the order of the texts
// may differ from their numeric order. In min and max, a number beside a text that spells one is an
// error: the maximum of 10 and '9' would be '9', although '9' < 10.

const (
	groupedByType = "texts and numbers with equal values may be kept apart: cast them to one type"
	sortedByType  = "numbers are sorted before all texts: cast them to one type"
	sortedAsTexts = "numbers are sorted as texts, '9' after '10': cast them to numeric"
	sortKeyName   = "sort key"
	// spellingBytesMax bounds the texts that are taken for a printed number.
	spellingBytesMax = 40
)

// keyWrapper wraps the values that meet in one place.
type keyWrapper func(*tree.Expr) *tree.Expr

// mayBeNumber reports whether a key is a Dynamic or a text that may spell a number, so that a
// numeric order may be intended.
func (r *resolver) mayBeNumber(e *tree.Expr) bool {
	return e.Type == types.Dynamic || r.mayHoldNumbers(e)
}

// watchKeys wraps the keys of a statement whose values may be texts or numbers.
func (r *resolver) watchKeys(all *parts) {
	for _, e := range all.exprs {
		r.watchTimeBound(e)
		r.watchNumberTexts(e)
		if a := e.Aggregate; a != nil {
			r.wrapOrder(a.Order)
			if a.Distinct {
				r.wrapKeys(e.Args, r.equating)
			} else if isCallOf(e, "min") || isCallOf(e, "max") {
				r.wrapExtreme(e)
			}
		}
		if w := e.Window; w != nil {
			r.wrapKeys(w.Partition, r.equating)
			r.wrapOrder(w.Order)
		}
	}
	// joined has the operands of set operations that remove or match rows. The outermost such
	// operation wraps them all with one place.
	joined := map[*tree.Query]bool{}
	for _, q := range slices.Backward(all.queries) { // a set operation precedes its operands
		if s := q.Select; s != nil {
			r.wrapKeys(s.GroupBy, r.equating)
			r.wrapKeys(s.DistinctOn, r.equating)
			if s.Distinct {
				r.wrapKeys(s.Results, r.equating)
			}
		}
		op := q.SetOp
		equates := op != nil && (!op.All || op.Op != "UNION")
		for i, c := range q.Columns {
			if equates && !joined[q] && c.Type == types.Dynamic {
				r.wrapColumn(q, i, r.equating())
			}
		}
		if op != nil && (equates || joined[q]) {
			joined[op.Left], joined[op.Right] = true, true
		}
		r.wrapQueryOrder(q)
	}
}

// wrapExtreme watches the order of the argument of min or max. That includes references, because
// max(reference) is often meant to find the last number used.
func (r *resolver) wrapExtreme(e *tree.Expr) {
	r.watchTimeOrder(e.Args[0])
	if a := e.Args[0]; r.mayBeNumber(a) || isStoredAs(a, "", "reference") {
		if a.Type == types.Dynamic {
			a = r.keyWrapper("extreme key", extremeKey)(a)
		}
		e.Args[0] = r.ordering()(a)
	}
}

// extremeKey returns the argument of min or max unchanged. It fails once its place has had a number
// and a text that spells one.
func extremeKey(c *types.Call, args []types.Value) (types.Value, error) {
	v, place := args[0], args[1].Int
	if v.Class == types.Blob || v.Class == types.String && !spellsNumber(v) ||
		!mixesClasses(c, place, v) {
		return v, nil
	}
	err := types.Errorf(stateMismatch, "min or max meets both numbers and texts that spell numbers")
	err.Hint = "cast them to numeric"
	return v, err
}

// wrapQueryOrder watches the terms of a query's ORDER BY that may hold numbers as texts. A term
// that is also a result is wrapped among the results.
func (r *resolver) wrapQueryOrder(q *tree.Query) {
	for i, o := range q.Order {
		e := o.Expr
		if e.Op == tree.OpCollate {
			e = e.Args[0]
		}
		// at is the position of the term among the results, or -1.
		at := e.Index
		if e.Op != tree.OpOutput && q.Select != nil {
			at = slices.Index(q.Select.Results, o.Expr)
		}
		key := e
		if e.Op == tree.OpOutput && q.Select != nil {
			key = q.Select.Results[at]
		}
		r.watchTimeOrder(key)
		// chooses is true if this is the first term of a query with a LIMIT, and so decides which
		// rows are kept. Only then is a reference, such as 'INV-9', watched as a serial number. An
		// ascending page of pending entries is exempt; see isPagedByReference.
		chooses := i == 0 && q.Limit != nil && (o.Descending || !isPagedByReference(key))
		switch {
		// The key is not expected to hold numbers as texts, so it needs no wrapper.
		case !r.mayBeNumber(key) && !r.mayBeNumber(e) && !(chooses && isSerial(key)):
		// The term is not among the results. The second such case is for a term with COLLATE.
		case at < 0 && e == o.Expr:
			q.Order[i].Expr = r.ordering()(e)
		case at < 0:
			r.wrapOrder(q.Order[i : i+1])
		case e.Op == tree.OpOutput:
			r.wrapColumn(q, at, r.ordering())
		// The term and the result stay one expression, which is computed once.
		default:
			r.wrapColumn(q, at, r.ordering())
			q.Order[i].Expr = q.Select.Results[at]
		}
	}
}

func (r *resolver) wrapOrder(order []tree.Order) {
	for i, o := range order {
		r.watchTimeOrder(o.Expr)
		if r.mayBeNumber(o.Expr) {
			order[i].Expr = r.ordering()(o.Expr)
		}
	}
}

// wrapKeys wraps each Dynamic key in place. wrapper is called for each, so that each has a place of
// its own.
func (r *resolver) wrapKeys(keys []*tree.Expr, wrapper func() keyWrapper) {
	for i, e := range keys {
		if e.Type == types.Dynamic {
			keys[i] = wrapper()(e)
		}
	}
}

// wrapColumn wraps a result of each SELECT that a query consists of.
func (r *resolver) wrapColumn(q *tree.Query, i int, wrap keyWrapper) {
	if r.step(-1, 1); q.SetOp != nil {
		r.wrapColumn(q.SetOp.Left, i, wrap)
		r.wrapColumn(q.SetOp.Right, i, wrap)
		return
	}
	// Select from the VALUES, so that one wrapper serves all its rows, of which there may be many.
	if q.Select == nil {
		rows := &tree.Source{Query: &tree.Query{Values: q.Values, Columns: q.Columns}}
		rows.Columns = q.Columns
		q.Values, q.Select = nil, &tree.Select{From: rows}
		for n := range q.Columns {
			q.Select.Results = append(q.Select.Results, columnOf(rows, n, -1))
		}
	}
	q.Select.Results[i] = wrap(q.Select.Results[i])
}

// equating returns a wrapper for a new place that groups Dynamic values by firstForm.
func (r *resolver) equating() keyWrapper {
	wrap := r.keyWrapper("first form", firstForm)
	return func(e *tree.Expr) *tree.Expr {
		if e.Type != types.Dynamic {
			return e
		}
		return wrap(e)
	}
}

// SortKeyOf returns the key inside the wrapper that watches a sort key, or nil if e is not such a
// wrapper.
func SortKeyOf(e *tree.Expr) *tree.Expr {
	if !isCallOf(e, sortKeyName) {
		return nil
	}
	return e.Args[0]
}

// ordering returns a wrapper for a new place that watches sort keys with sortKey.
func (r *resolver) ordering() keyWrapper { return r.keyWrapper(sortKeyName, sortKey) }

// keyWrapper returns the wrapper of a new place, which calls f with the key and the number of the
// place. To remember a second value, f uses the negated number as another place.
func (r *resolver) keyWrapper(name string, f types.Scalar) keyWrapper {
	r.places++
	place := constant(types.Int8, types.Int(r.places), -1)
	return func(e *tree.Expr) *tree.Expr {
		if e.Type != types.Dynamic && e.Type != types.Text || isCallOf(e, name) ||
			e.Op == tree.OpConst && e.Value.IsNull() {
			return e
		}
		return r.scalar(name, f, 0, e.Type, e.Offset, plain(e), place).Expr
	}
}

// mixesClasses reports whether a place has had both a text and a number.
func mixesClasses(c *types.Call, place int64, v types.Value) bool {
	isText := types.Boolean(v.Class == types.String)
	first, _ := c.First(place, isText)
	return first != isText
}

// warnOfClasses warns once a place has had a text and a number.
func warnOfClasses(c *types.Call, place int64, v types.Value, warning string) {
	if mixesClasses(c, place, v) {
		c.Warnings.Warn(warning)
	}
}

// sortKey returns a key unchanged, and warns if the keys of its place may not be sorted by value.
func sortKey(c *types.Call, args []types.Value) (types.Value, error) {
	v, place := args[0], args[1].Int
	if v.Class != types.Blob {
		warnOfClasses(c, place, v, sortedByType)
	}
	if !spellsNumber(v) {
		warnOfSerials(c, place, v)
		return v, nil
	}
	// Texts are in the order of their numbers if none is negative, and their points are aligned.
	whole, _, _ := strings.Cut(v.Text, ".")
	first, _ := c.First(-place, v)
	firstWhole, _, _ := strings.Cut(first.Text, ".")
	if first.Text != v.Text &&
		(len(whole) != len(firstWhole) || v.Text[0] == '-' || first.Text[0] == '-') {
		c.Warnings.Warn(sortedAsTexts)
	}
	return v, nil
}

// firstForm returns a number, or a text that spells one, in the form in which its value first
// occurred. Two texts such as '010' and '10' stay distinct, so it is ambiguous which of them equals
// the number 10, and that gives a warning.
func firstForm(c *types.Call, args []types.Value) (types.Value, error) {
	v, place := args[0], args[1].Int
	if v.Class == types.Blob || len(v.Text) > spellingBytesMax {
		return v, nil
	}
	// printed is the key under which the place remembers the first form: the number 10 and the text
	// '10' both print as 10.
	printed, _ := printNumber(c, args)
	// -place remembers whether this key has had texts or numbers. Seeing both gives the warning,
	// but a text counts only if it spells a number in an unusual way, such as '010' or '1.50'.
	if v.Class != types.String {
		warnOfClasses(c, -place, v, groupedByType)
	} else if d, ok := parseNumber(v.Text); !ok {
		return v, nil
	} else if d.String() != v.Text ||
		strings.Contains(v.Text, ".") && v.Text[len(v.Text)-1] == '0' {
		warnOfClasses(c, -place, v, groupedByType)
		return v, nil
	}
	first, ok := c.First(place, v, printed)
	// Without memory for its first form, a value could end up in two groups.
	if !ok && mixesClasses(c, -place, v) {
		err := types.Errorf("54000", "a key has too many distinct values that are partly numbers "+
			"and partly texts")
		err.Hint = "cast them to one type"
		return v, err
	}
	if (first.Class == types.String) == (v.Class == types.String) {
		return v, nil
	}
	return first, nil
}
