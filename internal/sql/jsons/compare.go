package jsons

import (
	"cmp"
	"strings"

	"juno/internal/sql/numbers"
)

// tokens reads the values and keys of a JSON text in order. A comparison cannot charge a budget, so
// it builds no tree, and takes time and memory only in proportion to the text.
type tokens struct {
	parser
	counts []int32 // the number of items in each array and object not yet reached
}

// tokenize returns the tokens of a jsonb text, or false if the text is not valid JSON.
func tokenize(text string) (*tokens, bool) {
	t := &tokens{parser: parser{text: text, mode: checkEscapes}}
	if _, err := t.value(0); err != nil || t.at != len(text) {
		return nil, false
	}
	// A second pass counts the items of each container, which are one more than its commas. open
	// holds the positions in t.counts of the containers that have not ended yet.
	var open []int
	for t.at, t.mode = 0, checkSyntax; t.at < len(text); {
		switch text[t.at] {
		case '"':
			_, _ = t.string()
			continue
		case '[', '{':
			open, t.counts = append(open, len(t.counts)), append(t.counts, 1)
			if next := text[t.at+1]; next == ']' || next == '}' {
				t.counts[len(t.counts)-1] = 0
			}
		case ',':
			t.counts[open[len(open)-1]]++
		case ']', '}':
			open = open[:len(open)-1]
		}
		t.at++
	}
	t.at = 0
	return t, true
}

// next returns the next scalar or key, or the opening bracket and the size of the next array or
// object. At the end, the node's raw is "".
func (t *tokens) next() (n node, size int32) {
	for t.accept("]},:" + spaces) {
	}
	switch {
	case t.accept("[{"):
		n.raw, size, t.counts = t.text[t.at-1:t.at], t.counts[0], t.counts[1:]
	case t.at < len(t.text):
		n, _ = t.value(0)
	}
	return n, size
}

// compare orders jsonb values: by kind, then containers by their size, then item by item. An empty
// array at the top level comes before all other values. It cannot return an error, so texts that
// are not valid JSON come last, in the order of their bytes.
func compare(a, b string) int {
	if a == b {
		return 0
	}
	x, validX := tokenize(a)
	y, validY := tokenize(b)
	switch {
	case !validX && !validY:
		return strings.Compare(a, b)
	case !validX || validY && b == "[]": // PostgreSQL puts an empty array before all scalars
		return 1
	case !validY || a == "[]":
		return -1
	}
	for {
		p, sizeP := x.next()
		q, sizeQ := y.next()
		order := cmp.Or(compareScalars(p, q), cmp.Compare(sizeP, sizeQ))
		if order != 0 || p.raw == "" || q.raw == "" {
			return order
		}
	}
}

// compareScalars orders two values by kind, and scalars by value too.
func compareScalars(a, b node) int {
	switch k := a.kind(); {
	case k != b.kind():
		return cmp.Compare(k, b.kind())
	case k >= kindArray || a.raw == b.raw:
		return 0
	case k == kindNumber:
		return numbers.Compare(a.raw, b.raw)
	}
	return strings.Compare(a.content(), b.content())
}
