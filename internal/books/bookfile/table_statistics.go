package bookfile

import (
	"slices"
	"strings"
)

// A spreadsheet often ends with figures about its rows, such as "Average" or "of which VAT". They
// are no sums, so the totalSearch cannot find them.

// These folded words begin the label of such a figure. The weak ones are names of people too.
var (
	statisticWords = keywords(`average, avg, mean, median, count, number of, maximum, minimum,
		of which, thereof, durchschnitt, mittelwert, anzahl, davon, moyenne, nombre de, dont,
		promedio, gemiddelde, aantal, waarvan`)
	weakStatisticWords = keywords(`max, min, highest, lowest, largest, smallest`)
)

// namesStatistic reports whether the first cell of an undated row begins with one of some labels.
func namesStatistic(r *row, labels wordSet) bool {
	at := slices.IndexFunc(r.cells, func(cell string) bool { return cell != "" })
	if at < 0 || slices.ContainsFunc(r.cells, isWrittenDate) {
		return false
	}
	all := words(r.cells[at])
	for n := range min(len(all), 2) {
		if labels()[fold(strings.Join(all[:n+1], ""))] {
			return true
		}
	}
	return false
}

// findStatistics returns the rows at the end of the table that seem to describe the other rows.
// Above a total there is no need to look, because such a row would make that total wrong.
func (n *totalNamer) findStatistics() (found []unclearTotal) {
	isSure := func(r row) bool { return namesStatistic(&r, statisticWords) }
	isNamed := func(r row) bool { return isSure(r) || namesStatistic(&r, weakStatisticWords) }
	// The rows from start on are below the last total. A total at the top ends no list.
	start := len(n.data)
	for start > 1 && n.kinds[n.data[start-1].index] != totalRow {
		start--
	}
	rows := n.data[start:]
	if start > 2 {
		at := slices.IndexFunc(rows, isNamed)
		if at < 0 {
			return nil
		}
		rows = rows[at:]
	} else {
		// Without a total, the labels must reach the end, as they do not in "Good, Average, Poor".
		at := len(rows)
		for at > 1 && (isNamed(rows[at-1]) || len(n.sumColumns(&rows[at-1])) == 0) {
			at--
		}
		if rows = rows[at:]; !slices.ContainsFunc(rows, isSure) {
			return nil
		}
	}
	for _, r := range rows {
		if len(n.sumColumns(&r)) > 0 {
			found = append(found, unclearTotal{
				r.index, r.line, "the row is named like a figure about the rows above",
			})
		}
	}
	return found
}
