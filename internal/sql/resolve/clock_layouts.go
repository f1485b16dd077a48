package resolve

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// date(x) and its like return texts, whose order is that of the times only beside texts in the same
// layout. This file brings what they are compared with into that layout, or warns.

// layout is one of strftime that has only fields with a fixed number of digits. "" is none.
type layout string

const (
	dateLayout     layout = "%Y-%m-%d"
	timeLayout     layout = "%H:%M:%S"
	datetimeLayout        = dateLayout + " " + timeLayout

	inLayoutName = "in layout"
	// fieldsByRank has the directives of a layout, from the longest period to the shortest.
	fieldsByRank = "YGmWVUjdwuHIMS"
)

var (
	fieldsForm = regexp.MustCompile(`^(%[` + fieldsByRank + `][-/.: T]?)+$`)
	shorthands = strings.NewReplacer("%F", string(dateLayout), "%T", string(timeLayout),
		"%R", "%H:%M")
)

func (l layout) isTime() bool { return l == dateLayout || l == datetimeLayout }

// isOrdered reports whether texts in the layout sort as their times do.
func (l layout) isOrdered() bool {
	return slices.IsSortedFunc([]byte(verbs(string(l))), func(a, b byte) int {
		return strings.IndexByte(fieldsByRank, a) - strings.IndexByte(fieldsByRank, b)
	})
}

// pad returns a text with the leading zeros of the layout, and how much of the layout it lacks. It
// fails unless the text has the first fields of the layout.
func (l layout) pad(text string) (padded string, lacking int, ok bool) {
	for rest := string(l); ; {
		switch {
		case text == "":
			return padded, len(rest), true
		case rest == "":
			return "", 0, false
		case rest[0] != '%' && rest[0] != text[0]:
			return "", 0, false
		case rest[0] != '%':
			padded, rest, text = padded+text[:1], rest[1:], text[1:]
			continue
		}
		width := 2
		switch rest[1] {
		case 'Y', 'G':
			width = 4
		case 'j':
			width = 3
		case 'w', 'u':
			width = 1
		}
		n := min(width, len(text)-len(strings.TrimLeft(text, "0123456789")))
		if n == 0 || width == 4 && n < width {
			return "", 0, false
		}
		padded, rest, text = padded+strings.Repeat("0", width-n)+text[:n], rest[2:], text[n:]
	}
}

// printedLayout returns the layout in which an expression prints times.
func (r *resolver) printedLayout(e *tree.Expr) layout {
	if r.step(e.Offset, 1); e.Type != types.Text {
		return ""
	}
	switch e = origin(e); {
	case e.Op == tree.OpSubquery && e.Query.Select != nil:
		return r.printedLayout(e.Query.Select.Results[0])
	case e.Op != tree.OpCall:
		return ""
	case isCallOf(e, inLayoutName):
		return layout(e.Args[1].Value.Text)
	case isCallOf(e, "min"), isCallOf(e, "max"):
		return r.printedLayout(e.Args[0])
	case e.Func.Native == "strftime":
		if l := shorthands.Replace(e.Args[0].Value.Text); fieldsForm.MatchString(l) {
			return layout(l)
		}
		return ""
	case slices.ContainsFunc(e.Args, func(a *tree.Expr) bool {
		return strings.HasPrefix(strings.ToLower(a.Value.Text), "subsec")
	}):
		return ""
	}
	return map[string]layout{
		"date": dateLayout, "time": timeLayout, "datetime": datetimeLayout,
	}[e.Func.Native]
}

// printAlike converts the texts that are compared with a printed time. Equality with a value from a
// row is left alone, which so keeps its index; the column of an IN needs none.
func (r *resolver) printAlike(operator string, values []value) {
	var l layout
	for _, v := range values {
		if !v.unknown() && v.Type != types.Text && v.Type != types.Dynamic {
			return
		}
		if l == "" {
			l = r.printedLayout(v.Expr)
		}
	}
	ordered := !testsEquality(operator)
	if l == "" {
		return
	} else if ordered && !l.isOrdered() {
		r.warn("times in the layout '" + string(l) + "' are compared as texts: compare the times")
	}
	for i, v := range values {
		if ordered || r.printedLayout(v.Expr) != "" || v.Op == tree.OpOutput || r.isFixed(v.Expr) {
			values[i] = r.printIn(l, ordered, v)
		}
	}
}

// printIn brings a value into a layout, if it is a text in another.
func (r *resolver) printIn(l layout, ordered bool, v value) value {
	if l == "" || v.isNull() || r.printedLayout(v.Expr) == l ||
		!v.unknown() && v.Type != types.Text && v.Type != types.Dynamic {
		return v
	}
	v = r.typed(v)
	call := r.scalar(inLayoutName, inLayout, 0, v.Type, v.Offset, v,
		constant(types.Text, types.Str(string(l)), -1), boolean(ordered, -1))
	return v.with(r.fold(call).Expr)
}

// inLayout returns a text in a layout. In an order it may be a bound such as '2026-03'.
func inLayout(c *types.Call, args []types.Value) (types.Value, error) {
	v, l, ordered := args[0], layout(args[1].Text), args[2].Int != 0
	if v.Class != types.String || v.Text == "" {
		return v, nil
	}
	padded, lacking, fits := l.pad(v.Text)
	if fits && lacking == 0 {
		return types.Str(padded), nil
	}
	if l.isTime() {
		at, err := c.Input(types.Timestamptz, v.Text)
		if err == types.ErrNeedsClock {
			return v, err
		} else if err == nil && l == dateLayout {
			return times.DateBound(c.Zone, at)
		} else if t, err := time.Parse(time.RFC3339Nano, at.Text); err == nil {
			return types.Str(t.In(c.Zone).Format(time.DateTime + ".999999")), nil
		}
	}
	switch {
	case fits && l == timeLayout:
		return types.Str(padded + "00:00:00"[len(padded):]), nil
	case fits && ordered:
		return types.Str(padded), nil
	case c.Doubts == nil:
		return v, types.ErrNeedsClock // only an execution can warn
	}
	c.Doubts.Warn("times in the layout '" + string(l) + "' are compared with a text in another")
	return v, nil
}
