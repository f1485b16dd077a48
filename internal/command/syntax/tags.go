package syntax

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

var errTags = errors.New(`want a JSON object, such as {"tier": "gold"}`)

// Tags reads a JSON object. A value that is no string becomes its JSON text without blanks, and
// null is left out. It refuses what encoding/json would change: a key that is given twice, invalid
// UTF-8 and unpaired surrogates.
func Tags(object string) (map[string]string, error) {
	d, tags := json.NewDecoder(strings.NewReader(object)), map[string]string{}
	if t, _ := d.Token(); t != json.Delim('{') || !utf8.ValidString(object) {
		return nil, errTags
	}
	var nulls []string
	for d.More() {
		start := d.InputOffset()
		k, _ := d.Token() // nil after an error
		key, hasKey := k.(string)
		keyEnd := d.InputOffset()
		var raw json.RawMessage
		if !hasKey || d.Decode(&raw) != nil {
			return nil, errTags
		}
		if _, twice := tags[key]; twice {
			return nil, fmt.Errorf("%.40q is given twice", key)
		}
		value := tagValue(raw)
		if isReplaced(key, object[start:keyEnd]) || isReplaced(value, string(raw)) ||
			strings.IndexByte(value, 0) >= 0 {
			return nil, fmt.Errorf("%.40q has a zero byte or an unpaired surrogate", key)
		}
		// A key whose value is null stays in tags until the end, so that a repetition of it is
		// noticed.
		tags[key] = value
		if string(raw) == "null" {
			nulls = append(nulls, key)
		}
	}
	for _, key := range nulls {
		delete(tags, key)
	}
	_, unclosed := d.Token()
	if _, err := d.Token(); unclosed != nil || err != io.EOF {
		return nil, errTags
	}
	return tags, nil
}

// tagValue returns the text of a valid JSON value.
func tagValue(raw []byte) (text string) {
	if raw[0] == '"' {
		_ = json.Unmarshal(raw, &text)
		return text
	}
	var compact bytes.Buffer
	_ = json.Compact(&compact, raw)
	return compact.String()
}

// isReplaced reports whether a decoded text has a replacement character that its source lacks.
func isReplaced(text, source string) bool {
	const replacement = string(utf8.RuneError)
	n := strings.Count(text, replacement)
	return n > 0 &&
		n > strings.Count(source, replacement)+strings.Count(strings.ToLower(source), `\ufffd`)
}
