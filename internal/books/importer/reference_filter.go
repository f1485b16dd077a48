package importer

import (
	"fmt"
	"hash/maphash"
	"strings"

	"juno"
)

// Looking a reference up costs as much as reading dozens in order, and most rows of a large file
// have several possible references that the ledger lacks. So all references with the prefixes that
// the rows can have are read once, into a filter that rules out most look-ups.

// A file with at least filterRowsMin rows gets a filter. For each prefix, the filter reads at most
// filterPerRow references for each row, and never more than filterMax.
const filterRowsMin, filterPerRow, filterMax = 1000, 16, 1 << 20

// referenceFilter has the hashes of all references with some prefixes.
type referenceFilter struct {
	prefixes []string
	hashes   map[uint64]struct{}
}

// filterPrefixes returns the prefixes of derived references and of a statement's ids, or nil if the
// file is too small for a filter.
func (c *checker) filterPrefixes() []string {
	if c.file.Rows() < filterRowsMin {
		return nil
	}
	return []string{"import:", c.account + "/"}
}

func (c *checker) filterLimit() int { return min(filterPerRow*c.file.Rows(), filterMax) }

func (c *checker) filterSQL() string {
	return fmt.Sprint("SELECT reference FROM entry_references ",
		"WHERE starts_with(reference, ?) LIMIT ", c.filterLimit())
}

// loadFilter reads the references with each prefix. A prefix whose references reach the limit may
// have more, so the filter says nothing about it.
func (c *checker) loadFilter() error {
	c.filter.hashes = map[uint64]struct{}{}
	for _, prefix := range c.filterPrefixes() {
		left := c.filterLimit()
		err := c.books.each(c.filterSQL(), func(row []juno.Value) error {
			c.filter.hashes[maphash.String(c.seed, row[0].Text)] = struct{}{}
			left--
			return nil
		}, prefix)
		if err != nil {
			return err
		}
		if left > 0 {
			c.filter.prefixes = append(c.filter.prefixes, prefix)
		}
	}
	return nil
}

// isUnused reports whether the filter shows that the ledger lacks a reference.
func (c *checker) isUnused(reference string) bool {
	for _, prefix := range c.filter.prefixes {
		if strings.HasPrefix(reference, prefix) {
			_, used := c.filter.hashes[maphash.String(c.seed, reference)]
			return !used
		}
	}
	return false
}
