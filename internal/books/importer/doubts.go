package importer

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
)

// doubt is a row that is posted, although an entry may be the same payment.
type doubt struct {
	cell     bookfile.Cell
	item     *item
	register *register
}

func (d doubt) entry() string {
	return fmt.Sprintf("%s: %s on %s", d.item.name(),
		bookfile.Money(d.item.amount, d.register.currency), d.item.day)
}

// refuseDoubts refuses, under --strict, a doubtful row that no balance can show to be a new one.
func (c *checker) refuseDoubts() error {
	for _, d := range c.doubts {
		if c.options.Strict && d.register.opening == nil {
			return fmt.Errorf("line %d may be %s, and the file has no balance to decide it: "+
				"--match all links such rows, and --match none posts them", c.lineOf(d.cell),
				d.entry())
		}
	}
	return nil
}

// doubtsMax is how many doubts are named one by one.
const doubtsMax = 10

func (c *checker) noteDoubts() {
	for _, d := range c.doubts[:min(len(c.doubts), doubtsMax)] {
		c.Notes = append(c.Notes, fmt.Sprintf("line %d is posted, and may be %s", c.lineOf(d.cell),
			d.entry()))
	}
	if more := len(c.doubts) - doubtsMax; more > 0 {
		c.Notes = append(c.Notes, fmt.Sprintf("so are %d further rows", more))
	}
	if len(c.doubts) > 0 && c.atomic {
		remedy := "give --match all"
		if !c.options.DryRun {
			remedy = "run " + c.undoLine(&run{id: c.id, signer: c.client}) +
				", and import the file with --match all"
		}
		c.Notes = append(c.Notes, "if such rows are already in the books, "+remedy)
	}
	c.noteTally(c.distant, fmt.Sprintf("is linked with an entry that its text names, more than %d "+
		"days away", c.options.days()), "; if it is another payment, undo this import and give "+
		"--match none")
	if c.Matched > 0 && !c.atomic {
		c.Notes = append(c.Notes, fmt.Sprintf("matched rows are not linked below rules version "+
			"%d, so another statement can match their entries again", juno.RulesAtomic))
	}
}

// noteUncompared reports the missing rows for whose days the ledger lacks the log. An entry without
// a reference may be such a row, and only a balance could show it.
func (c *checker) noteUncompared() error {
	for _, g := range c.registerList {
		if !g.lost || g.missing == 0 || g.opening != nil || c.options.Match == matchNone {
			continue
		}
		first := slices.Min(slices.Collect(maps.Keys(g.missingOn)))
		if c.books.followsSnapshot(bookfile.Date(addDays(first, -c.options.days()))) {
			continue
		}
		text := fmt.Sprintf("rows from %s on may be in the books already: the ledger begins with "+
			"a snapshot, and its earlier entries without a reference cannot be compared", first)
		if c.options.Strict {
			return errors.New(text + "; --match none posts the rows")
		}
		c.Notes = append(c.Notes, text)
	}
	return nil
}
