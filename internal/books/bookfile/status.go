package bookfile

import "strings"

// status is what a cell of the status column says about its row.
type status uint8

const (
	unknownStatus status = iota
	postedStatus
	pendingStatus
	failedStatus
)

// statusOf returns the status that a cell names. The lines post-status and skip-status of the rules
// take precedence over the known words.
func (f *File) statusOf(cell string) status {
	word := fold(cell)
	posted, given := f.options.statuses[word]
	switch {
	case given && !posted:
		return failedStatus
	case given, word == "", postedWords()[word]: // hledger's marks * and ! fold to nothing
		return postedStatus
	case pendingWords()[word]:
		return pendingStatus
	case failedWords()[word]:
		return failedStatus
	}
	return unknownStatus
}

// trueWords and falseWords are the values of a column that is itself named like a status, such as
// "pending" or "is_pending".
var trueWords, falseWords = keywords("true, yes, y, 1"), keywords("false, no, n, 0")

// statusIn is like statusOf, but also reads true and false in a column that is named like
// "pending".
func (f *File) statusIn(column int, cell string) status {
	word, name := fold(cell), strings.TrimPrefix(fold(f.columns[column].name), "is")
	switch _, given := f.options.statuses[word]; {
	case given || !pendingWords()[name]:
	case trueWords()[word]:
		return pendingStatus
	case falseWords()[word]:
		return postedStatus
	}
	return f.statusOf(cell)
}

// isPending reports a cell that stands for the date of a row that is not booked yet.
func isPending(cell string) bool { return len(cell) < 32 && pendingWords()[fold(cell)] }

// statusKind says whether a row of data is posted or skipped.
func (f *File) statusKind(r *row) (rowKind, error) {
	cell := r.text(f.at[roleStatus])
	if cell == "" {
		return dataRow, nil
	}
	statusOf := func(cell string) status { return f.statusIn(f.at[roleStatus], cell) }
	switch f.statuses.get(cell, statusOf) {
	case postedStatus:
		return dataRow, nil
	case pendingStatus:
		// In a journal, pending means not yet reconciled; the entry is in the books.
		if f.has(roleAccount) && f.options.account == "" {
			return dataRow, nil
		}
		return skippedRow, nil
	case failedStatus:
		return skippedRow, nil
	}
	name := strings.Join(words(cell), " ")
	return dataRow, askUndecided(f.fault(r, f.at[roleStatus], "unknown status: add a line "+
		"\"post-status %.40s\" or \"skip-status %.40[1]s\" to --rules, or ignore the column "+
		"with %[2]s", name, f.roleFlag(f.at[roleStatus], roleNone)),
		"post-status "+name, "skip-status "+name)
}

// ambiguousStatusNames are names of status columns that other columns have too: a "state" can be
// Ohio.
var ambiguousStatusNames = keywords("state, estado, état, info")

// vetStatusColumn takes the role from a column with an ambiguous name if none of its first values
// is a status.
func (f *File) vetStatusColumn() error {
	if !f.has(roleStatus) || !ambiguousStatusNames()[fold(f.columns[f.at[roleStatus]].name)] {
		return nil
	}
	var r row
	for i := f.first; i < min(f.first+headRowsMax, f.rows.count()); i++ {
		if err := f.rows.read(i, &r); err != nil {
			return err
		}
		cell := r.text(f.at[roleStatus])
		// Short values prove nothing, because they can abbreviate a region.
		if len(fold(cell)) > 2 && f.statusOf(cell) != unknownStatus {
			return nil
		}
	}
	f.drop(roleStatus)
	return nil
}
