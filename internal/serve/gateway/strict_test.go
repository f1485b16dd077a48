package gateway

import (
	"encoding/json"
	"strings"
	"testing"
)

// The walk stays inside any valid JSON, and reads all of it unless it refuses something.
func FuzzStrictWalk(f *testing.F) {
	for _, seed := range []string{
		`{}`, `{"a":[[],{},true,false,null],"b":"\\"}`,
		"{ \"a\" :\t\"\\\"}\xff\" ,\r\n\"b\": [ ] }",
		`{"tags":{"\u0041":"\ud800","é":""}}`, `{"a":-1}`, `null`,
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		w := strictWalk{rest: text}
		if json.Valid([]byte(text)) && w.value("", false) == nil &&
			strings.TrimSpace(w.rest) != "" {
			t.Errorf("%q is left of %q", w.rest, text)
		}
	})
}
