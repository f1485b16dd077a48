package gateway

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"juno"
)

// The typed routes refuse input that could be read in two ways, or that would lose something.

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

// nullable is an optional that tells null from an absent field.
type nullable struct {
	optional
	null bool
}

// UnmarshalJSON implements json.Unmarshaler.
func (n *nullable) UnmarshalJSON(text []byte) error {
	n.null = string(text) == "null"
	return json.Unmarshal(text, &n.optional)
}

// notEmpty refuses the empty string for fields in which it would mean nothing. An empty reference
// is most likely an unset variable, and its retry would pay twice.
func notEmpty(fields map[string]optional) error {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if f := fields[name]; f.given && f.text == "" {
			return bad(name+": it is empty", "Give a value, or leave the field out.")
		}
	}
	return nil
}

// readStrict is readJSON without what package json tolerates: repeated keys, keys in another case,
// and text that is not Unicode.
func readStrict(r *http.Request, v any) error {
	if err := checkNoParameters(r); err != nil {
		return err
	}
	var text json.RawMessage
	if err := readJSON(r, &text); err != nil {
		return err
	}
	return decodeStrict(text, v, "The body")
}

func checkNoParameters(r *http.Request) error {
	if r.URL.RawQuery != "" {
		return bad("This route takes no parameters in the URL", "They belong in the body.")
	}
	return nil
}

// decodeStrict decodes valid JSON for readStrict. what names the text in errors.
func decodeStrict(text json.RawMessage, v any, what string) error {
	if !bytes.HasPrefix(text, []byte("{")) {
		return bad(what+" is to be a JSON object", describedHint)
	}
	walk := strictWalk{Decoder: json.NewDecoder(bytes.NewReader(text))}
	walk.UseNumber()
	if err := walk.value("", true); err != nil {
		return err
	}
	written := bytes.Count(text, []byte("\ufffd")) + bytes.Count(bytes.ToLower(
		bytes.ToValidUTF8(text, nil)), []byte(`\ufffd`))
	if walk.replaced > written {
		return bad(what+" has invalid UTF-8, or half of a surrogate pair", "")
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	var mistyped *json.UnmarshalTypeError
	switch err := d.Decode(v); {
	case errors.As(err, &mistyped):
		field := mistyped.Field[strings.LastIndexByte(mistyped.Field, '.')+1:]
		return bad(fmt.Sprintf("%s: unexpected JSON %s", field, mistyped.Value), describedHint)
	case err != nil:
		return bad(strings.TrimPrefix(err.Error(), "json: "), describedHint)
	}
	return nil
}

const describedHint = "GET /openapi.json describes the body."

// strictWalk reads the tokens of valid JSON.
type strictWalk struct {
	*json.Decoder
	replaced int // how often U+FFFD is in the decoded strings
}

func (w *strictWalk) token() (json.Token, error) {
	token, err := w.Token()
	if text, ok := token.(string); ok {
		w.replaced += strings.Count(text, "\ufffd")
	}
	return token, err
}

// value checks the value of a field, which may be null unless it is required.
func (w *strictWalk) value(field string, required bool) error {
	token, err := w.token()
	if _, number := token.(json.Number); number {
		return bad(clip(field)+": want a string, not a number",
			`Amounts are strings such as "12.50", because JSON libraries round numbers.`)
	}
	if token == nil && err == nil && required {
		return bad(clip(field)+": want a string, not null", "An empty value removes a tag.")
	}
	if _, nested := token.(json.Delim); err != nil || !nested {
		return err
	}
	userKeys := field == "tags" || field == "floor" || field == "ceiling"
	seen := make(map[string]bool)
	for w.More() {
		inner := field
		if token == json.Delim('{') {
			key, err := w.token()
			if err != nil {
				return err
			}
			inner, _ = key.(string)
			if seen[inner] {
				return bad("The key "+clip(inner)+" is given twice", "")
			}
			seen[inner] = true
			if !userKeys && strings.Trim(inner, "abcdefghijklmnopqrstuvwxyz_") != "" {
				return bad("unknown field "+clip(inner), describedHint)
			}
		}
		if err := w.value(inner, userKeys); err != nil {
			return err
		}
	}
	_, err = w.Token()
	return err
}

// readParameters returns the parameters of a typed read, and the value of at. A misspelled or empty
// filter would otherwise select everything.
func readParameters(r *http.Request, names ...string) (url.Values, juno.Index, error) {
	names = append(names, "at", "read")
	given, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, 0, bad("The parameters cannot be read: "+err.Error(), "Percent-encode values.")
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		switch values := given[name]; {
		case !slices.Contains(names, name):
			return nil, 0, bad("There is no parameter "+clip(name), strings.Join(names, ", "))
		case len(values) > 1:
			return nil, 0, bad("The parameter "+name+" is given twice", "")
		case values[0] == "" && name != "after":
			return nil, 0, bad("The parameter "+name+" is empty", "Give a value, or leave it out.")
		}
	}
	at, err := indexOf(given.Get("at"), 0)
	return given, at, err
}
