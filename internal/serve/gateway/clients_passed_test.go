package gateway

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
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
	o.site.ServeHTTP(w, r)
}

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
