package sql

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"juno/internal/access/scope"
)

// contractSet holds the tables of contracts as statements see them, from one change of a module to
// the next. A statement pays only for the tables that it names.
type contractSet struct {
	contracts *Contracts
	tables    map[string]*ContractTable // by name in lower case
	failed    map[string]error          // why a module's tables cannot be read, by its SQL name
	sorting   sync.Once
	sorted    []string // the names of tables
}

// find returns a table, or nil if there is none of that name. s may be nil.
func (s *contractSet) find(name string) *tableInfo {
	if s == nil {
		return nil
	}
	name = strings.ToLower(name)
	if t := s.tables[name]; t != nil {
		return contractTable(t, name).describe()
	}
	return nil
}

// failure returns why the tables of a table's module cannot be read, or nil if they can.
func (s *contractSet) failure(table string) error {
	if s == nil {
		return nil
	}
	module, _, _ := strings.Cut(strings.ToLower(table), ".")
	return s.failed[module]
}

func (s *contractSet) names() []string {
	if s == nil {
		return nil
	}
	s.sorting.Do(func() { s.sorted = slices.Sorted(maps.Keys(s.tables)) })
	return s.sorted
}

// shows reports whether there is a table of that name whose module is in a scope.
func (s *contractSet) shows(name string, in scope.Scope) bool {
	if s == nil {
		return false
	}
	t := s.tables[strings.ToLower(name)]
	return t != nil && in.CoversModule(t.Module)
}

// namesIn returns the names of the tables that a reader with a scope may know of.
func (s *contractSet) namesIn(in scope.Scope) []string {
	if !in.Limited() {
		return s.names()
	}
	hidden := func(name string) bool { return !s.shows(name, in) }
	return slices.DeleteFunc(slices.Clone(s.names()), hidden)
}

// contracts returns the tables of contracts as they are now. The source returns the same pointer
// until a module changes, so another pointer means that the set must be rebuilt.
func (e *Engine) contracts(ctx context.Context) (*contractSet, error) {
	now, err := e.source.Contracts(ctx)
	if err != nil {
		return nil, err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.known == nil || e.known.contracts != now {
		e.known = newContractSet(now)
		e.plans = newLRU[planKey, *plan](plansMax) // old plans would keep their sets in memory
	}
	return e.known, nil
}

func newContractSet(of *Contracts) *contractSet {
	s := &contractSet{
		contracts: of, tables: make(map[string]*ContractTable), failed: make(map[string]error),
	}
	taken := make(map[string]map[string]bool) // by module
	for i := range of.Tables {
		t := &of.Tables[i]
		if taken[t.Module] == nil {
			taken[t.Module] = make(map[string]bool)
		}
		name := moduleName(t.Module) + "." + freeName(t.Table, taken[t.Module])
		s.tables[name] = t
	}
	for _, f := range of.Failed {
		s.failed[moduleName(f.Module)] = f.Err
	}
	return s
}

// moduleName returns the name of a module as SQL writes it without quotes: / becomes _, and -
// becomes __. For example, acme/pay-roll becomes acme_pay__roll.
//
// A / that directly follows a / or a - becomes $, so that no two modules get the same name.
// Otherwise whoever deploys a module could take the name of somebody else's tables. Letting the
// older module keep the name would not work: a node that began with a snapshot does not know which
// is older, and all nodes have to give the same answer.
func moduleName(module string) string {
	var b strings.Builder
	separated := false
	for _, c := range []byte(module) {
		switch {
		case c == '-':
			b.WriteString("__")
		case c == '/' && separated:
			b.WriteByte('$')
		case c == '/':
			b.WriteByte('_')
		default:
			b.WriteByte(c)
		}
		separated = c == '-' || c == '/'
	}
	return b.String()
}
