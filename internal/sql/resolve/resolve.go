// Package resolve gives a parsed query its meaning: it binds names, infers types and chooses
// overloads, and returns a tree.Statement.
//
// It follows PostgreSQL's rules. The Juno profile adds fallbacks for what those rules refuse, and
// refusals that keep amounts exact. Whatever the list of package builtin lacks is refused. The
// package is pure, and its time and memory are bounded by the statement alone.
package resolve

import (
	"juno"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// Argument is what the meaning of a statement depends on of one of its arguments.
type Argument struct {
	Name string // empty: it goes by position
	// Kind gives the type unless the settings declare one. A Text is read as a quoted literal is.
	Kind juno.ValueKind
}

// Meter is told the cost of resolution, and ends it with an error.
type Meter interface {
	// Spend counts bytes of memory.
	Spend(bytes int) error
	// Work counts steps of some nanoseconds each.
	Work(steps int) error
}

// Options are what a statement is resolved with, besides its own settings.
type Options struct {
	Args []Argument
	// Describe says that there are no values yet. Args may then be fewer than the parameters, and the
	// type of one that is missing or of kind Null is inferred: see Statement.Params.
	Describe bool
	// Contracts is asked only for names with a schema. It may be nil.
	Contracts schema.Contracts
	// Meter may be nil.
	Meter Meter
}

// Text parses and resolves a query, which may begin with the prefix of package settings. The error
// is a *juno.QueryError with an offset in text, or that of the meter.
func Text(text string, o Options) (*tree.Statement, error) {
	return nil, types.Unsupported("resolving %d arguments of %.20q", len(o.Args), text)
}
