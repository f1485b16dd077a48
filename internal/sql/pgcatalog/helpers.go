package pgcatalog

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"juno/internal/sql/texts"
	"juno/internal/sql/types"
)

// helperFunctions lists the functions that clients use with the catalog, but that do not read it.
func helperFunctions() (l list) {
	// utf8Number is PostgreSQL's number for the encoding UTF8.
	const utf8Number = 6
	l.add("pg_typeof(any) regtype", "the type of a value", types.TakesNull,
		func(c *types.Call, _ []value) (value, error) { return types.Int(int64(c.Args[0])), nil })
	l.add("pg_size_pretty(int8) text", "a number of bytes with a unit", 0, prettySize)
	l.add("pg_size_pretty(numeric) text", "", 0, prettySize)
	l.add("parse_ident(text bool?) _text", "the parts of a qualified name", 0, parseIdent)
	// onlyUTF8 lists a function of an encoding's number or name, which returns result for UTF8.
	onlyUTF8 := func(declaration, doc string, result value) {
		l.add(declaration, doc, 0, func(_ *types.Call, a []value) (value, error) {
			if name := strings.ReplaceAll(a[0].Text, "-", ""); a[0].Int == utf8Number ||
				strings.EqualFold(name, "UTF8") {
				return result, nil
			}
			// pg_collation has -1 for "any encoding", whose name is empty.
			if a[0].Int < 0 && result.Class == types.String {
				return types.Str(""), nil
			}
			return null, types.Unsupported("an encoding other than UTF8")
		})
	}
	onlyUTF8("pg_encoding_to_char(int4) name", "the name of an encoding", types.Str("UTF8"))
	onlyUTF8("pg_char_to_encoding(name) int4", "the number of an encoding", types.Int(utf8Number))
	onlyUTF8("pg_encoding_max_length(int4) int4", "the most bytes of a character",
		types.Int(utf8.UTFMax))
	l.rows("pg_get_keywords() record", "the keywords of PostgreSQL",
		columns("word text catcode char barelabel bool catdesc text baredesc text"), keywords)
	l.rows("_pg_expandarray(anyarray) record", "the elements of an array with their positions",
		columns("x anyelement n int4"), expandArray)
	l.rows("pg_options_to_table(_text) record", "the names and values of storage options",
		columns("option_name text option_value text"), options)
	return l
}

// columns parses a list in which the names and the types of columns alternate.
func columns(namesAndTypes string) (all []types.Column) {
	for f := strings.Fields(namesAndTypes); len(f) > 0; f = f[2:] {
		all = append(all, types.Column{Name: f[0], Type: types.Named(f[1])})
	}
	return all
}

// prettySize implements pg_size_pretty. It chooses the first unit that leaves less than 10240, and
// rounds half away from zero.
func prettySize(_ *types.Call, a []value) (value, error) {
	const limit = 10 << 10
	n := a[0].Int
	if a[0].Class == types.String {
		var err error
		if n, err = strconv.ParseInt(a[0].Text, 10, 64); err != nil {
			return null, types.Unsupported("the size %.40s", a[0].Text)
		}
	}
	units := strings.Fields("bytes kB MB GB TB PB")
	size := n
	// halves is the size in halves of the next unit, so an odd count rounds away from zero.
	for halves := n / 512; len(units) > 1 && (size >= limit || size <= -limit); halves /= 1024 {
		size, units = halves/2+halves%2, units[1:]
	}
	return types.Str(fmt.Sprint(size, " ", units[0])), nil
}

// parseIdent implements parse_ident(name [, strict]). With strict set to false, PostgreSQL ignores
// the text after the name. Juno refuses that case.
func parseIdent(c *types.Call, a []value) (value, error) {
	// bytesPerByte estimates the memory that splitting takes for each byte of the text.
	const bytesPerByte = 96
	if err := c.Borrow(bytesPerByte * len(a[0].Text)); err != nil {
		return null, err
	}
	parts, rest := qualifiedName(a[0].Text)
	valid := parts != nil && rest == ""
	for i, piece := range strings.Split(a[0].Text, `"`) {
		for word := range strings.SplitSeq(piece, ".") { // every other piece is within quotes
			word = strings.TrimSpace(word)
			valid = valid && (i%2 == 1 || word == "" || plainName(word))
		}
	}
	switch {
	case !valid && len(a) > 1 && a[1].Int == 0:
		return null, types.Unsupported("parse_ident of a name that other text follows")
	case !valid:
		return null, types.Errorf("22023", "string is not a valid identifier: %.80q", a[0].Text)
	}
	items := make([]value, len(parts))
	for i, part := range parts {
		items[i] = types.Str(part)
	}
	return types.ArrayOf(types.Text, items...), nil
}

// plainName reports whether a word is a valid identifier without quotes.
func plainName(word string) bool {
	for i, r := range word {
		if r < utf8.RuneSelf && r != '_' && !unicode.IsLetter(r) &&
			(i == 0 || r != '$' && !unicode.IsDigit(r)) {
			return false
		}
	}
	return true
}

// keywords implements pg_get_keywords. A line of texts.Keywords has a keyword, the letter of its
// category, and t or f for whether it can be a label without AS.
func keywords(*types.Call, []value) (rows [][]value, _ error) {
	descriptions := map[string]string{
		"U": "unreserved", "C": "unreserved (cannot be function or type name)",
		"R": "reserved", "T": "reserved (can be function or type name)",
		"t": "can be bare label", "f": "requires AS",
	}
	for line := range strings.Lines(texts.Keywords) {
		f := strings.Fields(line)
		rows = append(rows, []value{
			types.Str(f[0]), types.Str(f[1]), types.Boolean(f[2] == "t"),
			types.Str(descriptions[f[1]]), types.Str(descriptions[f[2]]),
		})
	}
	return rows, nil
}

func expandArray(_ *types.Call, a []value) (rows [][]value, _ error) {
	array, err := types.ParseList(a[0].Text)
	for i, item := range array.Items {
		rows = append(rows, []value{item.Value, types.Int(int64(i + 1))})
	}
	return rows, err
}

func options(_ *types.Call, a []value) (rows [][]value, _ error) {
	array, err := types.ParseList(a[0].Text)
	for _, item := range array.Items {
		if item.Value.IsNull() {
			return nil, types.Errorf("22004", "null array element not allowed in this context")
		}
		name, text, given := strings.Cut(item.Value.Text, "=")
		if rows = append(rows, []value{types.Str(name), null}); given {
			rows[len(rows)-1][1] = types.Str(text)
		}
	}
	return rows, err
}
