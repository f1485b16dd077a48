package compat

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// openAPI is the part of /openapi.json that callers depend on.
type openAPI struct {
	Paths      map[string]map[string]struct{ Parameters []parameter }
	Components struct {
		Parameters map[string]parameter
		Schemas    map[string]schema
	}
}

type parameter struct {
	Ref      string `json:"$ref"`
	Name, In string
	Required bool
}

type schema struct {
	Type       any
	Enum       []any
	Items      *schema
	Properties map[string]schema
}

var metricLine = regexp.MustCompile(`(?m)^# TYPE (juno_\w+ \w+)$`)

// addGateway adds what a gateway declares, and what it really responds. It signs as alice.
func (s surface) addGateway(t *testing.T, url string) {
	t.Helper()
	_, text := request(t, "GET", url+"/openapi.json", "")
	s.addOpenAPI(decodeAll[openAPI](t, text)[0])
	call := func(name, method, path, body string) string {
		status, text := request(t, method, url+path, body)
		s.add("status %s %s %d", method, name, status)
		if strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[") {
			s.addJSON(t, method+" "+name, text)
		}
		return text
	}
	const payment = `{"text": "transfer(alice->bob, %d USD)"}`
	applied := call("/v1/commands", "POST", "/v1/commands", fmt.Sprintf(payment, 1))
	call("/v1/commands refused", "POST", "/v1/commands", fmt.Sprintf(payment, 9999))
	call("/v1/query", "POST", "/v1/query", `{"sql": "SELECT name, balance, 1 FROM accounts"}`)
	call("/v1/query invalid", "POST", "/v1/query", `{"sql": "SELECT nothing FROM accounts"}`)
	index := decodeAll[row](t, applied)[0]["index"]
	_, text = request(t, "GET", fmt.Sprint(url, "/v1/entries/", index), "")
	key := decodeAll[struct{ Command row }](t, text)[0].Command["key"]
	call("/v1/keys/{key}", "GET", fmt.Sprint("/v1/keys/", key), "")
	for _, path := range strings.Fields(`/v1/head /v1/genesis /v1/epochs /v1/status
		/v1/query?sql=SELECT+1 /v1/accounts /v1/accounts/alice /v1/accounts/alice/history
		/v1/accounts/nobody /v1/entries /v1/entries/17 /v1/entries/17/receipt
		/v1/requests/carol/1001 /livez /readyz`) {
		call(path, "GET", path, "")
	}
	for _, metric := range submatches(metricLine, call("/metrics", "GET", "/metrics", "")) {
		s.add("metric %s", metric)
	}
}

func (s surface) addOpenAPI(api openAPI) {
	for path, operations := range api.Paths {
		for method, operation := range operations {
			route := strings.ToUpper(method) + " " + path
			s.add("route %s", route)
			var required []string
			for _, p := range operation.Parameters {
				if name, ok := strings.CutPrefix(p.Ref, "#/components/parameters/"); ok {
					p = api.Components.Parameters[name]
				}
				s.add("parameter %s %s %s", route, p.In, p.Name)
				if p.Required {
					required = append(required, p.Name)
				}
			}
			s.add("required %s %v", route, required)
		}
	}
	for name, schema := range api.Components.Schemas {
		s.addSchema(name, schema)
	}
}

func (s surface) addSchema(path string, of schema) {
	s.add("schema %s", path)
	if of.Type != nil {
		s.add("schema %s %v", path, of.Type)
	}
	for _, value := range of.Enum {
		s.add("schema %s = %v", path, value)
	}
	if of.Items != nil {
		s.addSchema(path+"[]", *of.Items)
	}
	for name, property := range of.Properties {
		s.addSchema(path+"."+name, property)
	}
}
