package gateway

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"juno/internal/test/testenv"
)

// TestRoutesTable generates the table of routes in docs/reference/HTTP.md from the router and the
// OpenAPI document.
func TestRoutesTable(t *testing.T) {
	doc, err := openapi3.NewLoader().LoadFromData(document)
	if err != nil {
		t.Fatal(err)
	}
	roles := map[Role]string{RoleNone: "none", RoleRead: "read", RoleSubmit: "submit"}
	rows := [][]string{{"Route", "Token", "Purpose", "Parameters or body"}}
	for _, r := range (&Gateway{metrics: &metrics{}}).routes() {
		method, path, _ := strings.Cut(r.pattern, " ")
		item := doc.Paths.Value(path)
		if item == nil || item.GetOperation(method) == nil {
			t.Fatalf("%s is not in the document", r.pattern)
		}
		op := item.GetOperation(method)
		rows = append(rows, []string{"`" + r.pattern + "`", roles[r.role], op.Summary, inputs(op)})
	}
	testenv.Table(t, filepath.Join("..", "..", "..", "docs", "reference", "HTTP.md"),
		"Routes", rows)
}

// inputs lists the fields of an operation's body, or else its query parameters.
func inputs(op *openapi3.Operation) string {
	if op.RequestBody != nil {
		return fields(op.RequestBody.Value.Content.Get("application/json").Schema.Value)
	}
	var names []string
	for _, p := range op.Parameters {
		if p.Value.In == openapi3.ParameterInQuery {
			names = append(names, inputName(p.Value.Name, p.Value.Required))
		}
	}
	return strings.Join(names, ", ")
}

// fields lists the properties of a schema, the required ones first.
func fields(schema *openapi3.Schema) string {
	var names []string
	if len(schema.Properties) == 0 {
		for _, form := range schema.OneOf {
			names = append(names, fields(form.Value))
		}
		return strings.Join(names, " or ")
	}
	for _, name := range schema.Required {
		names = append(names, inputName(name, true))
	}
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		if !slices.Contains(schema.Required, name) {
			names = append(names, inputName(name, false))
		}
	}
	return strings.Join(names, ", ")
}

func inputName(name string, required bool) string {
	if required {
		return "**`" + name + "`**"
	}
	return "`" + name + "`"
}
