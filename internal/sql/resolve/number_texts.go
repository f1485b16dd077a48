package resolve

import (
	"hash/crc32"
	"slices"
	"strings"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Some text columns of the ledger hold values of any type. As texts, '9' comes after '10', so
// comparing them by order gives a warning if they are numbers. This file watches comparisons, and
// dynamic_keys.go the keys of sorts.

const comparedAsTexts = "numbers are compared as texts, '9' after '10': cast them to numeric"

// valueColumns lists the text columns in which a number is a quantity. In other columns, such as
// names, a number is only a label.
var valueColumns = []string{"value", "old_value", "new_value", "before", "after", "result"}

// cuttingFunctions lists the functions that can cut a number out of their first argument.
var cuttingFunctions = []string{
	"substr", "substring", "left", "right", "split_part", "replace", "regexp_replace", "trim",
	"btrim", "ltrim", "rtrim",
}

// mayHoldNumbers reports whether a text is a value of the ledger or of a file that may spell a
// number.
func (r *resolver) mayHoldNumbers(e *tree.Expr) bool {
	if r.step(e.Offset, 1); e.Type != types.Text {
		return false
	}
	if r.isFileColumn(e) {
		return true
	}
	switch e = origin(e); {
	// Without the ledger, the texts come from the statement itself or from the catalog.
	case !r.out.Ledger:
	case isStored(e):
		return slices.Contains(valueColumns, e.Source.Columns[e.Index].Name)
	case isCallOf(e, "->>"), isCallOf(e, "#>>"), isCallOf(e, "fixed"):
		return true
	case e.Op == tree.OpCall && slices.Contains(cuttingFunctions, e.Func.Name):
		whole := e.Args[0]
		return isStoredAs(whole, "", "reference") || isStoredAs(whole, "", "memo") ||
			r.mayHoldNumbers(whole)
	case e.Op == tree.OpSubquery && e.Query.Select != nil:
		return r.mayHoldNumbers(e.Query.Select.Results[0])
	case e.Op == tree.OpCoalesce, e.Op == tree.OpRelabel,
		e.Op == tree.OpCall && (e.Window != nil || e.Aggregate != nil || isExtreme(e)),
		isCallOf(e, sortKeyName):
		return slices.ContainsFunc(e.Args, r.mayHoldNumbers)
	}
	return false
}

// isFileColumn reports whether an expression is a column of a client's file, also through
// subqueries. read_csv keeps numbers as texts if the column's name suggests identifiers.
func (r *resolver) isFileColumn(e *tree.Expr) bool {
	for e.Op == tree.OpColumn && !r.files[e.Source] {
		s := definingSelect(e)
		if s == nil {
			return false
		}
		e = s.Results[e.Index]
	}
	return e.Op == tree.OpColumn
}

// isSerial reports whether a text is a reference, which is often a serial number. The table
// entry_references is left out, because it is read in the order of the texts, page by page.
func isSerial(e *tree.Expr) bool {
	return isStoredAs(e, "", "reference") && !isStoredAs(e, "entry_references", "reference")
}

// isPagedByReference reports whether a text is the column reference of pending_entries or
// pending_postings. Those tables are stored in the order of the reference, so ORDER BY reference
// LIMIT n reads only n rows. A watch on that key would have to read all of them.
func isPagedByReference(e *tree.Expr) bool {
	return isStoredAs(e, "pending_entries", "reference") ||
		isStoredAs(e, "pending_postings", "reference")
}

// isReferenceBound reports whether a reference is compared with a constant. A comparison of two
// references does not count: it serves to list each pair once, for which any order will do.
func isReferenceBound(pair []*tree.Expr) bool {
	return slices.ContainsFunc(pair, isSerial) &&
		slices.ContainsFunc(pair, func(e *tree.Expr) bool { return e.Op == tree.OpConst })
}

// watchNumberTexts wraps a comparison by order, or a call of greatest or least, whose two operands
// are texts that may spell numbers. The wrapper warns if their numeric order is the other one.
func (r *resolver) watchNumberTexts(e *tree.Expr) {
	if len(e.Args) != 2 || !isExtreme(e) && (e.Op != tree.OpCompare || testsEquality(e.Name)) ||
		!slices.ContainsFunc(e.Args, r.mayHoldNumbers) && !isReferenceBound(e.Args) {
		return
	}
	for _, a := range e.Args {
		if a.Type != types.Text || a.Op == tree.OpConst && !spellsNumber(a.Value) {
			return // it stays a comparison that column blocks can answer
		}
	}
	watch := func(c *types.Call, args []types.Value) (types.Value, error) {
		warnOfTextOrder(c, args[1], args[2])
		return args[0], nil
	}
	*e = *r.scalar(watchedTexts, watch, types.TakesNull, e.Type, e.Offset, plain(new(*e)),
		r.again(plain(e.Args[0])), r.again(plain(e.Args[1]))).Expr
}

const watchedTexts = "watched texts"

// WithoutTextWatches returns a condition whose bounds on references do not warn of numbers in
// texts, so that an index can answer them.
func WithoutTextWatches(e *tree.Expr) *tree.Expr {
	switch {
	case e == nil:
	case isCallOf(e, watchedTexts) && isReferenceBound(e.Args[0].Args):
		return e.Args[0]
	// A comparison of rows becomes a CASE, whose branches have the bounds.
	case e.Op == tree.OpAnd || e.Op == tree.OpOr || e.Op == tree.OpCase:
		copied := *e
		copied.Args = nil
		for _, operand := range e.Args {
			copied.Args = append(copied.Args, WithoutTextWatches(operand))
		}
		return &copied
	}
	return e
}

func spellsNumber(v types.Value) bool {
	return v.Class == types.String && len(v.Text) <= spellingBytesMax &&
		isDecimal(strings.TrimPrefix(v.Text, "-"))
}

// warnOfTextOrder warns if two texts are numbers whose numeric order differs from their order as
// texts.
func warnOfTextOrder(c *types.Call, a, b types.Value) {
	if warning := TextOrderWarning(a, b); warning != "" {
		c.Warnings.Warn(warning)
	}
}

// TextOrderWarning returns the warning for comparing two texts that are numbers, if their numeric
// order differs from their order as texts. Otherwise it returns "".
func TextOrderWarning(a, b types.Value) string {
	if !spellsNumber(a) || !spellsNumber(b) {
		return ""
	}
	x, okX := parseNumber(a.Text)
	y, okY := parseNumber(b.Text)
	if okX && okY && x.Cmp(y) != strings.Compare(a.Text, b.Text) {
		return comparedAsTexts
	}
	return ""
}

// serialPlaces is the number of slots in which one sort key remembers prefixes.
const serialPlaces = 256

// warnOfSerials warns once a sort key has had two texts with the same prefix and numbers of
// different lengths, such as 'INV-9' and 'INV-10'. It may miss a pair whose slot another prefix has
// taken.
func warnOfSerials(c *types.Call, place int64, v types.Value) {
	prefix := trimDigits(v.Text)
	if v.Class != types.String || prefix == v.Text || len(v.Text) > spellingBytesMax {
		return
	}
	// The prefix is hashed to a slot, which is a place of its own that remembers its first text.
	// The shift keeps its number apart from place and -place, which sortKey uses.
	slot := int64(crc32.ChecksumIEEE([]byte(prefix))%serialPlaces) + 1
	first, _ := c.First(-place-slot<<32, v)
	if len(first.Text) != len(v.Text) && trimDigits(first.Text) == prefix {
		c.Warnings.Warn(sortedAsTexts)
	}
}
