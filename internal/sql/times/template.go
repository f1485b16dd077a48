package times

import (
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// element is one part of a template of to_char or to_timestamp: a pattern such as YYYY, or one
// literal character. A pattern may have the prefix FM or TM, and the suffix TH, which prints an
// ordinal number such as 3RD.
type element struct {
	key      string // the pattern in upper case; empty for a character
	text     string // as written
	quoted   bool
	fill     bool   // FM: no padding
	localize bool   // TM: no padding of names
	ordinal  string // "TH" or "th"
}

// templateBytesMax limits the length of a template, because each byte may become an element.
const templateBytesMax = 4096

// patterns lists the patterns of templates. A pattern comes before any shorter pattern that is a
// prefix of it, so that the longest one matches.
var patterns = strings.Fields(`A.D. A.M. AD AM B.C. BC CC DAY DDD DD DY D FF1 FF2 FF3 FF4 FF5 FF6 FX
	HH24 HH12 HH IDDD ID IW IYYY IYY IY I J MI MM MONTH MON MS OF P.M. PM Q RM SSSSS SSSS SS
	TZH TZM TZ US WW W Y,YYY YYYY YYY YY Y`)

func formatFunctions() []*types.Signature {
	toChar := func(t types.Type) *types.Signature {
		f := func(c *types.Call, args []types.Value) (types.Value, error) {
			return format(c, t, args[0], args[1].Text)
		}
		return scalar("to_char", types.Text, f, t, types.Text)
	}
	from := func(name string, k kind[int64]) *types.Signature {
		return scalar(name, k.t, func(c *types.Call, a []types.Value) (types.Value, error) {
			return k.result(scan(c, k.t, a[0].Text, a[1].Text))
		}, types.Text, types.Text)
	}
	return []*types.Signature{
		documented(toChar(types.Timestamptz), "to_char(x, template)",
			"a time, interval or number as text, by a template such as 'YYYY-MM-DD'"),
		toChar(types.Timestamp), toChar(types.Interval),
		documented(from("to_date", date), "to_date(text, template)",
			"the date in a text, by a template such as 'DD.MM.YYYY'"),
		documented(from("to_timestamp", timestamptz), "to_timestamp(seconds | text, template)",
			"the instant so many seconds after 1970, or that in a text"),
	}
}

type cachedTemplate struct {
	text     string
	elements []element
}

// template returns the elements of a template. It keeps them in the call's cache for the next row.
func template(c *types.Call, text string) ([]element, error) {
	if len(text) > templateBytesMax {
		return nil, types.Unsupported("a template of more than %d bytes", templateBytesMax)
	}
	t, _ := c.Cache.(*cachedTemplate)
	steps := len(text)
	if t == nil || t.text != text {
		text = strings.Clone(text)
		t = &cachedTemplate{text, parseTemplate(text)}
		c.Cache, steps = t, steps*len(patterns)
	}
	return t.elements, c.Work(steps)
}

func parseTemplate(text string) (elements []element) {
	cut := func(upper string) string { // removes a prefix in upper or lower case
		if !strings.HasPrefix(text, upper) && !strings.HasPrefix(text, strings.ToLower(upper)) {
			return ""
		}
		written := text[:len(upper)]
		text = text[len(upper):]
		return written
	}
	// character adds one literal character. A backslash escapes any character inside double quotes,
	// and elsewhere only a double quote.
	character := func(quoted bool) {
		if len(text) > 1 && text[0] == '\\' && (quoted || text[1] == '"') {
			text = text[1:]
		}
		_, size := utf8.DecodeRuneInString(text)
		elements, text = append(elements, element{text: text[:size], quoted: quoted}), text[size:]
	}
	for text != "" {
		e := element{fill: cut("FM") != ""}
		e.localize = !e.fill && cut("TM") != ""
		if e.key = patternAt(text); e.key != "" {
			e.text, text = text[:len(e.key)], text[len(e.key):]
			if e.ordinal = cut("TH"); e.ordinal == "" {
				// PostgreSQL accepts the suffix SP, and ignores it.
				text = strings.TrimPrefix(text, "SP")
			}
			elements = append(elements, e)
		} else if cut(`"`) != "" {
			for text != "" && cut(`"`) == "" {
				character(true)
			}
		} else if text != "" {
			character(false)
		}
	}
	return elements
}

// patternAt returns the pattern that a text begins with: in upper or lower case, or a name of a day
// or month with a capital.
func patternAt(text string) string {
	for _, key := range patterns {
		// Clearing the bit 0x20 gives the upper case of a letter.
		if len(text) < len(key) || text[0]&^0x20 != key[0] {
			continue
		}
		switch written := text[:len(key)]; written {
		case key, strings.ToLower(key):
			return key
		case "Day", "Dy", "Month", "Mon":
			return strings.ToUpper(written)
		}
	}
	return ""
}
