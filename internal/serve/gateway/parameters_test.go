package gateway

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// Every read refuses a parameter that it would ignore, and takes those of the OpenAPI document.
func TestReadsRefuseOtherParameters(t *testing.T) {
	s := newSite(t, Options{})
	doc, err := openapi3.NewLoader().LoadFromData(document)
	must(t, err)
	for _, r := range s.routes() {
		method, path, _ := strings.Cut(r.pattern, " ")
		if r.role != RoleRead || !strings.HasPrefix(path, "/v1/") {
			continue
		}
		route := regexp.MustCompile(`{\w+}`).ReplaceAllString(r.pattern, "1")
		s.expect(route+"?acount=bob", "", 400, "There is no parameter")
		names, listed := readParameters[r.pattern]
		for _, p := range doc.Paths.Value(path).GetOperation(method).Parameters {
			name := p.Value.Name
			if listed && p.Value.In == "query" && name != "read" && !slices.Contains(names, name) {
				t.Errorf("%s refuses its parameter %s", r.pattern, name)
			}
		}
	}
	s.expect("POST /v1/query?at=1", `{"sql":"SELECT 1"}`, 400, "There is no parameter")
	s.expect("GET /v1/accounts/bob?at=", "", 400, "is empty")
	s.expect("GET /v1/accounts?after=a&after=b", "", 400, "given twice")
	s.expect("GET /v1/accounts?after=&at=6&read=local", "", 200, `"bob"`)
}
