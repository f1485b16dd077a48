package gateway

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"juno"
)

// overtaken is a proxy that logs a far later request number of alice when her first command
// arrives, as the gateway of a new primary does.
type overtaken struct {
	*site
	// executes makes it log her command before, and falsely call its number too old.
	executes, done bool
}

func (o *overtaken) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/v1/commands" && !o.done {
		o.done = true
		if o.executes {
			o.site.ServeHTTP(httptest.NewRecorder(), r)
		}
		o.submitAs("alice", 1<<22)
		if o.executes {
			refuse(w, &saysTooOld)
			return
		}
	}
	if o.done && strings.HasPrefix(r.URL.Path, "/v1/keys/") {
		// The command with the highest number is still being uploaded, as it is under load.
		keys := httptest.NewRecorder()
		o.site.ServeHTTP(keys, r)
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(highestRequest.ReplaceAll(keys.Body.Bytes(), []byte("${1}4194305")))
		return
	}
	o.site.ServeHTTP(w, r)
}

var highestRequest = regexp.MustCompile(`("highest_request":"?)\d+`)

func TestClientsPayOnceWhenTheirNumberIsPassed(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for executes, want := range map[bool]string{false: "", true: "NumberTooOld"} {
			s := provingSite(t)
			l := d.open(s, &overtaken{site: s, executes: executes}, true)
			_, exception := l.try("send", cent)
			name, _, _ := strings.Cut(exception, ":")
			if paid := s.count(countCents); paid != 1 || name != want {
				t.Errorf("%d payments and %q, want one and %q", paid, exception, want)
			}
		}
	})
}

// A new primary that lacks the early history cannot say what became of a skipped number.
func TestClientsLeaveNumbersOfUnknownOutcome(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		const far = 1 << 22
		s := provingSite(t)
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			var sent struct{ Command []byte }
			_ = json.Unmarshal(body, &sent) // Only a command has that field.
			if c, err := juno.ParseCommand(sent.Command); err == nil && c.Request < far {
				refuse(w, problemOf(juno.ErrUnknown))
				return
			}
			s.ServeHTTP(w, r)
		}), true)
		const text = `Post ref "r" debit "alice" 1 USD, credit "bob" 1 USD`
		l.fails("Unknown", "send", text, 1)
		s.submitAs("alice", far)
		l.applied("send", text, 1)
	})
}
