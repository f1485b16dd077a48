package sql

import (
	"juno"
	"juno/internal/sql/resolve"
	"juno/internal/sql/types"
)

// FunctionUsages returns the functions of the default dialect that have a usage and do not read
// PostgreSQL's catalog, sorted by name. In a usage, the parts in square brackets may be left out,
// and … stands for any number of further arguments.
func FunctionUsages() []juno.FunctionInfo { return resolve.Functions(types.Juno) }
