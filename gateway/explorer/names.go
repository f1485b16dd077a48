package explorer

import (
	"encoding/json"
	"strings"

	"juno"
)

// namesMax is how many counterparties or cosigners a cell of the screen names.
const namesMax = 3

// unseenAccount stands for a NULL in a list of counterparties, which is outside the reader's scope.
const unseenAccount = "another account"

// cosignersOf returns the column with the clients that have cosigned the command of a row, as a
// JSON array. table is the alias of a table with the column log_index.
func cosignersOf(table string) string {
	return "(SELECT c.cosigners FROM commands c WHERE c.log_index = " + table +
		".log_index) AS cosigners"
}

// namesIn returns the names in a JSON array. A NULL becomes the empty name.
func namesIn(array string) (names []string) {
	_ = json.Unmarshal([]byte(array), &names) // any other text has no names
	return names
}

// spellNames returns the names in a JSON array as one text.
func spellNames(array string) string {
	names := namesIn(array)
	for i := range names {
		if names[i] == "" {
			names[i] = unseenAccount
		}
	}
	return strings.Join(names, ", ")
}

// names returns a cell with the names in a JSON array, each of which links to its href.
func (v *visit) names(array string, href func(*visit, string) string) Cell {
	var parts []Cell
	for i, name := range namesIn(array) {
		// The page of an entry lists all names, and so does a print.
		if i == namesMax && v.index == "" && v.format == "" {
			v.needsPrintView = true
			parts = append(parts, Cell{
				Text: "and " + counted(len(namesIn(array))-i, "other"), Href: v.PrintView(),
			})
			break
		}
		if name == "" {
			parts = append(parts, Cell{Text: unseenAccount})
		} else {
			parts = append(parts, Cell{Text: juno.Clean(name), Href: href(v, name)})
		}
	}
	if parts == nil {
		return Cell{}
	}
	return Cell{Text: parts[0].Text, Parts: &parts}
}
