package resolve

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// date(x) and similar functions return texts. Such a text compares as its time does only with a
// text in the same layout. This file converts the other operand of a comparison to that layout, or
// fails.

// printing records that a text, or each text of an array, is a time in a certain layout.
type printing struct {
	layout layout
	mixed  bool // only some of the texts are, as in coalesce(date(x), memo)
}

// layout is a format of strftime whose fields all have a fixed number of digits. "" means none.
type layout string

const (
	dateLayout     layout = "%Y-%m-%d"
	timeLayout     layout = "%H:%M:%S"
	datetimeLayout        = dateLayout + " " + timeLayout

	// inLayoutName is the name of the call that converts a text to a layout.
	inLayoutName = "in layout"
	// fieldsByRank has the directives of a layout, from the longest period to the shortest.
	fieldsByRank = "YGmWVUjdwuHIMS"
)

// fieldsForm matches a format that is a layout. shorthands expands the directives that stand for
// several others.
var (
	fieldsForm = regexp.MustCompile(`^(%[` + fieldsByRank + `][-/.: T]?)+$`)
	shorthands = strings.NewReplacer("%F", string(dateLayout), "%T", string(timeLayout),
		"%R", "%H:%M")
)

// isTime reports whether the layout belongs to date() or datetime(), whose texts name points in
// time.
func (l layout) isTime() bool { return l == dateLayout || l == datetimeLayout }

// isOrdered reports whether the fields of the layout go from the longest period to the shortest, as
// in '%Y-%m' and unlike '%d.%m.%Y'. Only then does the order of the texts follow the calendar.
func (l layout) isOrdered() bool {
	return slices.IsSortedFunc([]byte(verbs(string(l))), func(a, b byte) int {
		return strings.IndexByte(fieldsByRank, a) - strings.IndexByte(fieldsByRank, b)
	})
}

// pad returns a text with the leading zeros that the layout has: '2026-3-1' becomes '2026-03-01'.
// The text may end early, and lacking is the number of bytes at the end of the layout that it does
// not cover. ok is false unless the text matches the beginning of the layout.
func (l layout) pad(text string) (padded string, lacking int, ok bool) {
	b := make([]byte, 0, 32)
	for rest := string(l); ; {
		switch {
		case text == "":
			return string(b), len(rest), true
		case rest == "":
			return "", 0, false
		case rest[0] != '%' && rest[0] != text[0]:
			return "", 0, false
		case rest[0] != '%':
			b, rest, text = append(b, text[0]), rest[1:], text[1:]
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
		b, rest, text = append(append(b, "00"[:width-n]...), text[:n]...), rest[2:], text[n:]
	}
}

// callPrinting returns the layout in which a call prints a time, if that is known. A function such
// as min passes on the layout of its arguments.
func callPrinting(s *types.Signature, args []value) printing {
	switch {
	case s.Name == "min", s.Name == "max":
		return commonPrinting(args)
	case isPolymorphic(s.Result):
		var passed []value
		for i, a := range args {
			if isPolymorphic(parameterType(s, i)) {
				passed = append(passed, a)
			}
		}
		return commonPrinting(passed)
	case s.Native == "strftime":
		if l := shorthands.Replace(args[0].Value.Text); fieldsForm.MatchString(l) {
			return printing{layout: layout(l)}
		}
		return printing{}
	}
	// The modifier 'subsec' adds fractions of a second, which the layouts do not have.
	l := map[string]layout{"date": dateLayout, "time": timeLayout, "datetime": datetimeLayout}
	if l[s.Native] == "" || slices.ContainsFunc(args, func(a value) bool {
		return strings.HasPrefix(strings.ToLower(a.Value.Text), "subsec")
	}) {
		return printing{}
	}
	return printing{layout: l[s.Native]}
}

// commonPrinting returns the printing of alternatives. A date counts as a text in dateLayout.
func commonPrinting(values []value) (p printing) {
	for _, v := range values {
		if v.Type == types.Date {
			p.layout = dateLayout
		}
		p.layout = cmp.Or(p.layout, v.printed.layout)
	}
	p.mixed = p.layout != "" &&
		slices.ContainsFunc(values, func(v value) bool { return !v.isIn(p.layout) })
	return p
}

// isIn reports whether a value is known to have no text in another layout.
func (v value) isIn(l layout) bool {
	if v.Op == tree.OpConst && v.Value.Class == types.String {
		if padded, lacking, fits := l.pad(v.Value.Text); fits && lacking == 0 {
			return padded == v.Value.Text
		}
	}
	return v.isNull() || v.null || v.Type == types.Date || v.printed == printing{layout: l}
}

// comparedPrinting returns the printing of values that are compared. It returns the zero printing
// if they are not compared as texts, as when a date meets only literals, or a value is a number.
func (r *resolver) comparedPrinting(values []value) printing {
	// texts says that some value is a text that will not be converted to a date.
	texts := false
	for _, v := range values {
		switch {
		case v.Type == types.Text, v.Type == types.Dynamic:
			texts = texts || !r.adapts(v) || v.printed.layout != ""
		case v.unknown(), v.Type == types.Date && r.LooseTypes && !isDateLiteral(v):
		default:
			return printing{}
		}
	}
	if !texts && hasType(values, types.Date) {
		return printing{}
	}
	return commonPrinting(values)
}

// printAlike converts, in place, the texts that are compared with a printed time to the layout of
// that time. For example, '2026-3-1' becomes '2026-03-01' beside date(x).
func (r *resolver) printAlike(operator string, values []value) {
	l, ordered := r.comparedPrinting(values).layout, !testsEquality(operator)
	if l == "" {
		return
	}
	if ordered && !l.isOrdered() {
		r.warnOfTimeOrder(string(l))
	}
	mixed := slices.ContainsFunc(values, func(v value) bool { return v.printed.mixed })
	for i, v := range values {
		if !v.isIn(l) {
			// A column may hold words beside times, and a word is simply unequal to every time.
			words := !ordered && (mixed || !r.isFixed(v.Expr))
			values[i] = r.printIn(inLayoutName, inLayout, l, ordered, words, v)
			values[i].printed = printing{layout: l}
		}
	}
}

// watchPrinted is like printAlike, for a value that is also a result, such as an argument of
// greatest. It must not be converted, so the wrapper only checks it. p is the printing of all
// the values.
func (r *resolver) watchPrinted(p printing, ordered bool, v value) value {
	if !p.mixed || v.isIn(p.layout) || !r.mayBeText(v) {
		return v
	}
	return r.printIn("checked layout", checkLayout, p.layout, ordered, !ordered, v)
}

// printIn wraps a value in a call of f, which is inLayout or checkLayout. ordered is true for a
// comparison by order. words is true if a text without digits is acceptable.
func (r *resolver) printIn(
	name string, f types.Scalar, l layout, ordered, words bool, v value,
) value {
	v = r.typed(v)
	call := r.scalar(name, f, 0, v.Type, v.Offset, v,
		constant(types.Text, types.Str(string(l)), -1), boolean(ordered, -1), boolean(words, -1))
	return v.with(r.fold(call).Expr)
}

// printElements serves x = ANY (array). element is the placeholder that stood for the array's
// elements in the comparison. If printAlike has converted it, the array gets the same conversion.
func (r *resolver) printElements(array, element value) value {
	r.walk(element.Expr, func(e *tree.Expr) bool {
		if isCallOf(e, inLayoutName) && array.Type.Element() == types.Text {
			array = array.with(r.fold(r.scalar("all in layout", allInLayout, 0, array.Type,
				array.Offset, array, plain(e.Args[1]), plain(e.Args[2]), plain(e.Args[3]))).Expr)
		}
		return true
	})
	return array
}

// allInLayout applies inLayout to each element of an array.
func allInLayout(c *types.Call, args []types.Value) (types.Value, error) {
	list, err := c.List(args[0])
	each := slices.Clone(args)
	for i := 0; i < len(list.Items) && err == nil; i++ {
		each[0] = list.Items[i].Value
		list.Items[i].Value, err = inLayout(c, each)
	}
	return list.Value(), err
}

// inLayout converts a text to a layout, and fails if it cannot. In a comparison by order, the text
// may be a prefix such as '2026-03'. The arguments are the text, the layout, and the flags ordered
// and words of printIn.
func inLayout(c *types.Call, args []types.Value) (types.Value, error) {
	v, l, ordered, words := args[0], layout(args[1].Text), args[2].Int != 0, args[3].Int != 0
	if v.Class != types.String || v.Text == "" ||
		words && !strings.ContainsAny(v.Text, "0123456789") {
		return v, nil
	}
	padded, lacking, fits := l.pad(v.Text)
	if fits && lacking == 0 {
		return types.Str(padded), nil
	}
	// The text is in another form, so read it as a time and print that.
	if l.isTime() {
		if l == dateLayout && offsetForm.MatchString(v.Text) {
			if day, err := c.Input(types.Date, v.Text); err == nil {
				return day, nil
			}
		}
		at, err := c.Input(types.Timestamptz, v.Text)
		if err == types.ErrNeedsClock {
			return v, err
		}
		if err == nil && l == dateLayout {
			// DateBound returns a plain date if the time is a midnight. Any other time keeps its
			// time of day below.
			if day, err := times.DateBound(c.Zone, at); !strings.HasSuffix(day.Text, "T") {
				return day, err
			}
		}
		if t, err := time.Parse(time.RFC3339Nano, at.Text); err == nil {
			return types.Str(t.In(c.Zone).Format(time.DateTime + ".999999")), nil
		}
	}
	switch {
	// '12:30' means '12:30:00'.
	case fits && l == timeLayout:
		return types.Str(padded + "00:00:00"[len(padded):]), nil
	case fits && ordered:
		return types.Str(padded), nil
	}
	return v, errOtherLayout(l, v.Text)
}

// checkLayout returns a text unchanged, and fails if it would compare differently in the layout.
func checkLayout(c *types.Call, args []types.Value) (types.Value, error) {
	v, ordered := args[0], args[2].Int != 0
	alike, err := inLayout(c, args)
	beginsAlike := strings.HasPrefix(alike.Text, v.Text) || strings.HasPrefix(v.Text, alike.Text)
	if err != nil || alike == v || ordered && beginsAlike {
		return v, err
	}
	return v, errOtherLayout(layout(args[1].Text), v.Text)
}

func errOtherLayout(l layout, text string) error {
	err := types.Errorf("22007",
		"times in the layout '%s' are compared with a text in another: '%s'", l, clip(text))
	err.Hint = "write the text in that layout, or cast both sides to date or timestamptz"
	return err
}
