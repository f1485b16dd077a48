package gateway

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file decodes the input of the typed routes. They refuse input that could be read in two
// ways, or of which a part would be silently ignored.

// optional is a string that may be absent or null.
type optional struct {
	text  string
	given bool
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (o *optional) UnmarshalText(text []byte) error {
	*o = optional{string(text), true}
	return nil
}

// notEmpty refuses the empty string in the given fields, where it would count as absent. For
// example, an empty reference is most likely an unset variable, and its retry would pay twice.
func notEmpty(fields map[string]optional) error {
	var empty []string
	for name, f := range fields {
		if f.given && f.text == "" {
			empty = append(empty, name)
		}
	}
	if len(empty) == 0 {
		return nil
	}
	return bad(slices.Min(empty)+": it is empty", "Give a value, or leave the field out.")
}

// readStrict is readJSON for a typed write. It also refuses what package json tolerates: repeated
// keys, keys in another case, and text that is not Unicode. The request may have no URL parameter
// but balances.
func readStrict(r *http.Request, v any) error {
	if err := checkWriteParameters(r); err != nil {
		return err
	}
	var text json.RawMessage
	if err := readJSON(r, &text); err != nil {
		return err
	}
	return decodeStrict(text, v, "The body")
}

// decodeStrict decodes valid JSON for readStrict. what names the text in errors.
func decodeStrict(text json.RawMessage, v any, what string) error {
	if !bytes.HasPrefix(text, []byte("{")) {
		return bad(what+" is to be a JSON object", describedHint)
	}
	walk := strictWalk{rest: string(text)}
	// The top level belongs to no field, and must not be null.
	if err := walk.value("", true); err != nil {
		return err
	}
	if walk.replaced > 0 && walk.replaced > writtenReplacements(text) {
		return bad(what+" has invalid UTF-8, or half of a surrogate pair", "")
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	var mistyped *json.UnmarshalTypeError
	switch err := d.Decode(v); {
	case errors.As(err, &mistyped):
		// The field is a path such as postings.0.account, which may have the user's own keys.
		return bad(fmt.Sprintf("%.200s: unexpected JSON %s", mistyped.Field, mistyped.Value),
			describedHint)
	case err != nil:
		return bad(strings.TrimPrefix(err.Error(), "json: "), describedHint)
	}
	return nil
}

const describedHint = "GET /openapi.json describes the body."

// writtenReplacements counts the U+FFFD that a JSON text contains, literally or escaped. Any
// further ones in the decoded strings were put there by the decoder, for invalid text.
func writtenReplacements(text []byte) int {
	return bytes.Count(text, []byte("\ufffd")) +
		bytes.Count(bytes.ToLower(bytes.ToValidUTF8(text, nil)), []byte(`\ufffd`))
}

// strictWalk checks the tokens of a text that is known to be valid JSON. It does not use
// json.Decoder.Token, which would take longer than the ledger takes to execute the command.
type strictWalk struct {
	rest     string
	replaced int // how often U+FFFD is in the decoded strings
}

// peek skips blanks and separators, and returns the first byte of the next token.
func (w *strictWalk) peek() byte {
	for w.rest[0] <= ' ' || w.rest[0] == ',' || w.rest[0] == ':' {
		w.rest = w.rest[1:]
	}
	return w.rest[0]
}

// text takes the string that comes next.
func (w *strictWalk) text() string {
	end, plain := 1, true
	for ; w.rest[end] != '"'; end++ {
		if w.rest[end] == '\\' {
			end, plain = end+1, false
		} else if w.rest[end] >= utf8.RuneSelf {
			plain = false
		}
	}
	quoted := w.rest[:end+1]
	w.rest = w.rest[end+1:]
	if plain {
		return quoted[1:end]
	}
	var text string
	_ = json.Unmarshal([]byte(quoted), &text) // it is valid
	w.replaced += strings.Count(text, "\ufffd")
	return text
}

// value checks the next value, which belongs to the named field. If required is true, the value
// must not be null, which is the case for the members of tags and of limits. Numbers are
// refused, except in the fields index and version.
func (w *strictWalk) value(field string, required bool) error {
	switch c := w.peek(); {
	case c == '"':
		w.text()
	case c == '{' || c == '[':
		w.rest = w.rest[1:]
		return w.members(field, c == '{')
	case c == 'n' && required:
		return bad(clip(field)+": want a string, not null", "An empty value removes a tag.")
	case c == 'n' && field == "expect":
		return unsetField(field, "for a write without conditions")
	case c == 'n' || c == 't' || c == 'f':
		w.rest = strings.TrimLeftFunc(w.rest, unicode.IsLetter)
	case (field == "index" || field == "version") && !required: // numbers, as in the answers
		w.rest = strings.TrimLeft(w.rest, "0123456789+-.eE")
	default:
		return bad(clip(field)+": want a string, not a number",
			`Amounts are strings such as "12.50", because JSON libraries round numbers.`)
	}
	return nil
}

// members checks the rest of an object, or else of an array, after its opening bracket. field is
// the field whose value it is.
func (w *strictWalk) members(field string, object bool) error {
	// The keys of these objects are the user's tag names and currencies. All other keys are field
	// names. Those must be in lower case, because package json would match them in any case.
	userKeys := slices.Contains([]string{"tags", "min", "max", "floor", "ceiling"}, field)
	foreign := func(r rune) bool { return (r < 'a' || r > 'z') && r != '_' }
	seen := make(map[string]bool)
	for c := w.peek(); c != '}' && c != ']'; c = w.peek() {
		inner := field
		if object {
			inner = w.text()
			if seen[inner] {
				return bad("The key "+clip(inner)+" is given twice", "")
			}
			seen[inner] = true
			if !userKeys && strings.ContainsFunc(inner, foreign) {
				return bad("unknown field "+clip(inner), describedHint)
			}
		}
		if err := w.value(inner, userKeys); err != nil {
			return err
		}
	}
	w.rest = w.rest[1:]
	return nil
}
