package bookfile

import (
	"maps"
	"slices"
	"strings"
)

// In a QIF file, the category Food/Holiday is the category Food with the class Holiday, and is
// posted to Food. But if the books already have an account with the whole name, the import goes on
// using that account.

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

// KeepClass makes the rows of the category name, one of [File.ClassedAccounts], post to the account
// with that whole name.
func (f *File) KeepClass(name string) {
	for _, p := range f.parts {
		p.KeepClass(name)
	}
	if f.source != nil {
		f.source.classed[strings.Clone(name)] = true
	}
}

// counterRole returns the role of the column that names r's other account. That is normally the
// counter-account column, which has the category without its class. If KeepClass was called for the
// category, it is the type column, which has the whole name.
func (f *File) counterRole(r *row) role {
	if f.source != nil && f.source.classed[accountName(r.text(f.at[roleType]))] &&
		strings.HasPrefix(r.text(f.at[roleType]), r.text(f.at[roleCounterAccount])) {
		return roleType
	}
	return roleCounterAccount
}
