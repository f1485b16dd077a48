package sql

import (
	"slices"
	"testing"

	"juno/internal/sql/builtin"
	"juno/internal/sql/types"
)

// TestFunctionUsages: every function that only Juno's dialect has is listed, and says what it is.
func TestFunctionUsages(t *testing.T) {
	for _, f := range FunctionUsages() {
		if f.Usage == "" || f.Doc == "" {
			t.Errorf("%s is described as %q: %q", f.Name, f.Usage, f.Doc)
		}
	}
	names := functionNames()
	for _, s := range builtin.Signatures() {
		if s.Name[0] >= 'a' && s.Name[0] <= 'z' && (s.Only == types.Juno || s.Native != "") &&
			!slices.Contains(names, s.Name) {
			t.Errorf("%s is not described", s.Name)
		}
	}
	if !slices.IsSorted(names) || !slices.Contains(names, "iif") {
		t.Errorf("the functions are %v", names)
	}
}

// functionNames returns the names of all functions, sorted.
func functionNames() []string {
	var names []string
	for _, f := range FunctionUsages() {
		names = append(names, f.Name)
	}
	return names
}
