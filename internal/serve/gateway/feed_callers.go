package gateway

import "context"

const feedCallers = "SELECT log_index, caller FROM callers " +
	"WHERE log_index >= ? AND log_index < ? AND caller IS NOT NULL ORDER BY log_index"

// appendCaller appends the member "caller" to the command of an entry, if that names one.
func (j *journalReader) appendCaller(ctx context.Context, b []byte, index int64) ([]byte, error) {
	if j.callers.rows == nil && !j.callerless {
		has, err := j.rules.HasCallers(ctx, j.ledger.Query, j.to-1)
		j.callerless = !has
		if has && err == nil {
			err = j.open(ctx, &j.callers, feedCallers, index)
		}
		if err != nil {
			return b, err
		}
	}
	switch {
	case j.callerless:
		return b, nil
	case j.callers.at(index):
		return appendCell(append(b, `,"caller":`...), &j.callers.row[1]), nil
	}
	// A failed query must not pass for a command without a caller.
	return b, j.callers.rows.Err()
}
