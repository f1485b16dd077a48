package jsons

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno/internal/sql/types"
)

// writer builds a JSON text. After an error, such as a text that is too long, it does nothing.
type writer struct {
	env *types.Env
	b   strings.Builder
	err error
}

func (w *writer) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

func (w *writer) add(s string) {
	if size := w.b.Len() + len(s); w.err == nil && size > types.TextBytesMax {
		w.err = w.env.Reserve(size)
	}
	if w.err == nil {
		w.b.WriteString(s)
	}
}

func (w *writer) result() (string, error) {
	return w.b.String(), cmp.Or(w.err, w.env.Borrow(w.b.Len()), w.env.Work(w.b.Len()/16))
}

func (w *writer) quote(s string) {
	w.add(`"`)
	start := 0
	for i := 0; i < len(s) && w.err == nil; i++ {
		if c := s[i]; c < ' ' || c == '"' || c == '\\' {
			w.add(s[start:i])
			if k := strings.IndexByte(escapedBytes, c); k >= 0 {
				w.add(`\` + escapeLetters[k:k+1])
			} else {
				w.add(fmt.Sprintf(`\u%04x`, c))
			}
			start = i + 1
		}
	}
	w.add(s[start:])
	w.add(`"`)
}

// style says how a tree is formatted.
type style struct {
	comma, colon string
	indent       string // added for each level; if empty, there are no line breaks
	sorted       bool   // keys are in the order of jsonb, and the last of equal ones wins
	noNulls      bool   // fields that are null are left out
}

// binary is the style of jsonb.
var binary = style{comma: ", ", colon: ": ", sorted: true}

// compareKeys orders the keys of an object as jsonb does: shorter ones first, and then by bytes.
func compareKeys(a, b string) int {
	if len(a) != len(b) {
		return cmp.Compare(len(a), len(b))
	}
	return strings.Compare(a, b)
}

// tree writes a node in the given style. The text of a container whose items were not parsed is
// copied unchanged.
func (w *writer) tree(n node, s style, depth int) {
	k, items := n.kind(), n.items
	switch {
	case k == kindString && strings.Contains(n.raw, `\`):
		w.quote(n.content())
		return
	case k < kindArray || items == nil && !isEmpty(n.raw):
		w.add(n.raw)
		return
	case k == kindObject && s.sorted:
		// Reversing first puts the last of equal keys in front, where CompactFunc keeps it.
		slices.Reverse(items)
		slices.SortStableFunc(items, func(a, b node) int { return compareKeys(a.key, b.key) })
		items = slices.CompactFunc(items, func(a, b node) bool { return a.key == b.key })
	}
	w.add(n.raw[:1])
	separator := ""
	for _, item := range items {
		if w.err != nil || k == kindObject && s.noNulls && item.kind() == kindNull {
			continue
		}
		w.add(separator)
		w.newLine(s, depth+1)
		if separator = s.comma; k == kindObject {
			w.quote(item.key)
			w.add(s.colon)
		}
		w.tree(item, s, depth+1)
	}
	w.newLine(s, depth)
	w.add(n.raw[len(n.raw)-1:])
}

func isEmpty(container string) bool { return len(strings.TrimLeft(container[1:], spaces)) == 1 }

func (w *writer) newLine(s style, depth int) {
	if s.indent != "" {
		w.add("\n" + strings.Repeat(s.indent, depth))
	}
}

func format(e *types.Env, n node, s style) (string, error) {
	w := writer{env: e}
	w.tree(n, s, 0)
	return w.result()
}

// rewrite returns a whole text in another style.
func rewrite(e *types.Env, text string, m mode, s style) (string, error) {
	n, err := parse(e, text, depthMax, m)
	if err != nil {
		return "", err
	}
	return format(e, n, s)
}

// canonical returns a JSON text as jsonb.
func canonical(e *types.Env, text string) (string, error) {
	return rewrite(e, text, spellNumbers, binary)
}
