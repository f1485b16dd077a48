package syntax

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

var errTags = errors.New(`want a JSON object of strings, such as {"tier": "gold"}`)

// Tags reads a JSON object of strings. It refuses what encoding/json would change: a key that is
// given twice, invalid UTF-8 and unpaired surrogates.
func Tags(object string) (map[string]string, error) {
	d, tags := json.NewDecoder(strings.NewReader(object)), map[string]string{}
	if t, _ := d.Token(); t != json.Delim('{') || !utf8.ValidString(object) {
		return nil, errTags
	}
	const replacement = string(utf8.RuneError)
	written := strings.Count(object, replacement) + strings.Count(strings.ToLower(object), `\ufffd`)
	for d.More() {
		k, _ := d.Token() // nil after an error
		v, _ := d.Token()
		key, hasKey := k.(string)
		value, hasValue := v.(string)
		if !hasKey || !hasValue {
			return nil, errTags
		}
		if _, twice := tags[key]; twice {
			return nil, fmt.Errorf("%.40q is given twice", key)
		}
		written -= strings.Count(key+value, replacement)
		if written < 0 || strings.IndexByte(value, 0) >= 0 {
			return nil, fmt.Errorf("%.40q has a zero byte or an unpaired surrogate", key)
		}
		tags[key] = value
	}
	_, unclosed := d.Token()
	if _, err := d.Token(); unclosed != nil || err != io.EOF {
		return nil, errTags
	}
	return tags, nil
}
