package importer

import (
	"cmp"
	"slices"
)

// findAmbiguity sets c.ambiguity to the finding of package bookfile that the file may be misread,
// for example because a column is ignored or the signs are in question. Two kinds of finding apply
// only to some accounts.
func (c *checker) findAmbiguity() error {
	f := c.file
	c.ambiguity = f.Ambiguity
	// A file without a stored reading must say what its unmarked amounts mean, if they go out in
	// another file of the import, in another layout, or in an import by an earlier release.
	if f.UnmarkedOut || c.books.hadUnmarkedOut(c.account) {
		c.ambiguity = cmp.Or(c.ambiguity, f.UnmarkedAmbiguity)
	}
	if c.ambiguity != nil || f.LiabilityAmbiguity == nil {
		return nil
	}
	const query = "SELECT 1 FROM accounts WHERE name = ? AND kind = 'liability'"
	isLiability, err := c.books.exists(query, c.account)
	if isLiability {
		c.ambiguity = f.LiabilityAmbiguity
	}
	return err
}

// refuseAmbiguity refuses a file that may be misread, unless the import has nothing to write. An
// earlier release may have accepted the file, and repeating that import is harmless.
func (c *checker) refuseAmbiguity() error {
	if c.ambiguity == nil {
		return nil
	}
	if len(c.known) == 0 || slices.Contains(c.known, false) || c.Matched > 0 {
		return c.ambiguity
	}
	c.note("all rows are known, but the file may have been misread: %v", c.ambiguity)
	return nil
}

// hadUnmarkedOut reports whether a standing import has read unmarked amounts as money out.
func (b *books) hadUnmarkedOut(account string) bool {
	for _, s := range b.standingStatements {
		if s.UnmarkedOut && s.Account == account {
			return true
		}
	}
	return false
}
