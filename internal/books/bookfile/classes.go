package bookfile

import (
	"maps"
	"slices"
	"strings"
)

// The QIF category Food/Holiday is Food with the class Holiday. Books that have an account with the
// whole name go on using it.

// ClassedAccounts returns the whole names of the categories that have a class.
func (f *File) ClassedAccounts() (names []string) {
	for _, p := range f.parts {
		names = append(names, p.ClassedAccounts()...)
	}
	if f.source == nil || !f.has(roleCounterAccount) {
		return names
	}
	return slices.AppendSeq(names, maps.Keys(f.source.classed))
}

// KeepClass makes the rows of one of the [File.ClassedAccounts] post to it.
func (f *File) KeepClass(name string) {
	for _, p := range f.parts {
		p.KeepClass(name)
	}
	if f.source != nil {
		f.source.classed[strings.Clone(name)] = true
	}
}

// counterRole returns the role of the cell with a row's other account. The type has the whole name.
func (f *File) counterRole(r *row) role {
	if f.source != nil && f.source.classed[accountName(r.text(f.at[roleType]))] &&
		strings.HasPrefix(r.text(f.at[roleType]), r.text(f.at[roleCounterAccount])) {
		return roleType
	}
	return roleCounterAccount
}
