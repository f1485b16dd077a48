package importer

import (
	"fmt"

	"juno"
	"juno/internal/books/bookfile"
)

// Category is a rule, or the lack of one, with the number of missing rows that it takes.
type Category struct {
	Rule string
	Rows int
}

// categories counts the missing and the moved rows of a statement by the rule that chose their
// other side, and under --recategorize also the rows that need no move. The keys are values of
// bookfile.Entry.Category, which numbers the rules from 1.
type categories struct {
	rows   map[int]int
	inside map[int]string // a note for each rule that matched inside a word
}

func (c *checker) countCategory(e *bookfile.Entry) {
	if e.Category == 0 {
		return
	}
	c.categories.rows[e.Category]++
	if e.InsideWord != "" && c.categories.inside[e.Category] == "" {
		c.categories.inside[e.Category] = fmt.Sprintf("line %s matches only inside the word %q",
			c.lineOf(e.DateCell), e.InsideWord)
	}
}

// idleRulesMax is the largest number of rules, counting the default account as one, for which the
// report also lists the rules that matched no row.
const idleRulesMax = 20

// reportCategories fills Plan.Categories, and adds the notes about moves and rules.
func (c *checker) reportCategories() {
	c.noteTally(c.corrected, "is not moved, since an entry that was posted by hand has taken its "+
		"amount from its account", "; --match none moves such rows all the same")
	c.noteTally(c.unruled, "is moved back out of its category, since no rule fits it",
		"; if the rules are incomplete, undo this import")
	all := c.file.Categories()
	for i, name := range all {
		rows := c.categories.rows[i+1]
		if len(c.categories.rows) > 0 && (rows > 0 || len(all) <= idleRulesMax) {
			c.Categories = append(c.Categories, Category{name, rows})
		}
		if inside := c.categories.inside[i+1]; inside != "" {
			c.note(`%s: %s; \b before a pattern makes it begin a word`, name, inside)
		}
	}
}

// keepClasses handles a QIF category with a class, such as Food/Holiday. Its rows normally go to
// Food, but they go to the account with the whole name if the ledger has one.
func (c *checker) keepClasses() error {
	const query = "SELECT name FROM accounts WHERE name" + inList
	return eachIn(c.books, query, c.file.ClassedAccounts(), func(row []juno.Value) error {
		c.file.KeepClass(row[0].Text)
		return nil
	})
}
