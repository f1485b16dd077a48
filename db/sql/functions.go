package sql

import (
	"juno"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

// Functions returns the names of all functions, sorted.
func Functions() []string {
	var names []string
	for _, f := range FunctionUsages() {
		names = append(names, f.Name)
	}
	return names
}

// FunctionUsages returns all functions, sorted by name. What stands in square brackets may be left
// out, and … is any number more.
func FunctionUsages() []juno.FunctionInfo { return resolve.Functions(types.Juno) }
