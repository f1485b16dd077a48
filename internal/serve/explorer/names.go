package explorer

import (
	"encoding/json"
	"slices"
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

// cosignedSQL returns a statement that lists the cosigned commands among some entries, and possibly
// others. There must be at least one entry.
func cosignedSQL(indexes []juno.Index) string {
	return "SELECT log_index, cosigners FROM commands WHERE cosigners IS NOT NULL AND " +
		amongSQL(indexes)
}

// amongSQL returns a condition that some entries meet, and possibly others. Entries that are close
// together in the log take one scan of an index, which is faster than a lookup of each. There must
// be at least one entry.
func amongSQL(indexes []juno.Index) string {
	const entriesPerLookup = 4
	first, last := slices.Min(indexes), slices.Max(indexes)
	if int(last-first) <= entriesPerLookup*len(indexes) {
		return "log_index BETWEEN " + indexText(first) + " AND " + indexText(last)
	}
	var list []string
	for _, index := range indexes {
		list = append(list, indexText(index))
	}
	return "log_index IN (" + strings.Join(list, ", ") + ")"
}

// cosigners returns the cosigners of some entries by their numbers. Most entries have none.
func (v *visit) cosigners(indexes []juno.Index) (map[string]Cell, error) {
	all := map[string]Cell{}
	return all, v.each(cosignedSQL(indexes), func(row []juno.Value) {
		if slices.Contains(indexes, juno.Index(row[0].Integer)) {
			all[plain(&row[0])] = v.names(row[1].Text, toClient)
		}
	})
}

// addCosigners appends the column of the cosigners to a table, if one of its rows has any. column
// is the position of the entries' numbers.
func (v *visit) addCosigners(t *Table, column int) error {
	var indexes []juno.Index
	for _, row := range t.Rows {
		index, err := entryNumber(row[column].Text)
		if err != nil {
			return err
		}
		indexes = append(indexes, index)
	}
	if indexes == nil {
		return nil
	}
	all, err := v.cosigners(indexes)
	if len(all) == 0 {
		return err
	}
	shown := presentations["cosigners"]
	t.Columns = append(t.Columns, Heading{shown.heading, shown.class})
	for i, row := range t.Rows {
		cell := all[row[column].Text]
		cell.Class = shown.class
		t.Rows[i] = append(row, cell)
	}
	return err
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
