package vector

import (
	"math"
	"slices"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// cells are the values of an expression in many rows, each as one word.
type cells struct {
	w     *worker
	expr  *tree.Expr
	words []int64
	// If bare is set, the words are the codes or integers of a column.
	bare       bool
	column     columns.Column
	dictionary columns.Dictionary
	dates      []dateText // recent ones
	// Otherwise a word is an integer, the bits of a float, or the end and the length of a text.
	compute scalar
	classes []types.Class
	texts   []byte
}

type dateText struct {
	date int64
	text string
}

// recentDates is enough for ten years.
const recentDates = 4096

// lengthBits is the part of a word that has the length of a text.
const lengthBits = 24

func (w *worker) newCells(e *tree.Expr) *cells {
	column, bare := columnOf(e)
	c := &cells{w: w, expr: e, column: column}
	c.bare = bare && (coded | counted).Has(column) && column != columns.Amount
	if !c.bare {
		c.compute = w.scalar(e)
	} else if coded.Has(column) {
		c.dictionary = w.scan.Dictionary(column)
	} else if column == columns.Date {
		c.dates = grown[dateText](w, nil, recentDates)
	}
	return c
}

// add adds some rows of the chunk.
func (c *cells) add(rows []row) {
	if !c.bare {
		for _, r := range rows {
			c.addValue(c.compute(r))
		}
		return
	}
	n := len(c.words)
	c.words = grown(c.w, c.words, n+len(rows))
	for i, r := range rows {
		if c.dictionary != nil {
			c.words[n+i] = int64(c.w.codes[c.column][r])
		} else {
			c.words[n+i] = c.w.ints[c.column][r]
		}
	}
}

func (c *cells) addValue(v types.Value) {
	word, n := v.Int, len(c.texts)
	switch {
	case v.Class == types.Float:
		word = int64(math.Float64bits(v.Float))
	case len(v.Text) >= 1<<lengthBits:
		check(errMemory)
	case v.Text != "":
		if n < len(v.Text) || string(c.texts[n-len(v.Text):]) != v.Text {
			c.texts = grown(c.w, c.texts, n+len(v.Text))
			copy(c.texts[n:], v.Text)
		}
		word = int64(len(c.texts))<<lengthBits | int64(len(v.Text))
	}
	c.words, c.classes = appended(c.w, c.words, word), appended(c.w, c.classes, v.Class)
}

// reorder puts the rows in an order. It takes over spare, and returns as much memory.
func (c *cells) reorder(order []uint32, spare []int64) []int64 {
	words, classes := c.words, slices.Clone(c.classes)
	for place, row := range order {
		spare[place] = words[row]
	}
	for place := range classes {
		c.classes[place] = classes[order[place]]
	}
	c.words = spare
	return words
}

// value returns that of a row. Its text stays valid.
func (c *cells) value(row uint32) types.Value {
	word := c.words[row]
	switch {
	case c.dictionary != nil:
		return textOf(c.dictionary.Text(uint32(word)))
	case c.dates != nil:
		n := uint32(word)
		known := &c.dates[((n/10000*12+n/100%100)*31+n%100)%recentDates]
		if known.date != word {
			*known = dateText{word, valueOf(c.column, word, 0).Text}
		}
		return types.Str(known.text)
	case c.bare:
		return valueOf(c.column, word, 0)
	}
	v := types.Value{Class: c.classes[row]}
	switch end := word >> lengthBits; v.Class {
	case types.Null:
	case types.Integer:
		v.Int = word
	case types.Float:
		v.Float = math.Float64frombits(uint64(word))
	default:
		v.Text = stringOf(c.texts[end-word&(1<<lengthBits-1) : end])
	}
	return v
}
