package gateway

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"juno"
	"juno/internal/write/typed"
)

// feedBalances selects each balance that a log entry has changed, including changes of its pending
// sums, as it was after that entry.
var feedBalances = typed.SelectFundsAfter("SELECT log_index, account, currency FROM postings " +
	"WHERE log_index >= ?1 AND log_index < ?2 " +
	"UNION SELECT log_index, account, currency FROM pending_changes " +
	"WHERE log_index >= ?1 AND log_index < ?2")

// balancesEntriesMax is how many log entries one query of feedBalances covers. An entry can change
// thousands of balances, and all of them are looked up within the time limit of one query.
const balancesEntriesMax = 128

// readBalances takes the parameter balances. The response confirms it in a header.
func (f *feed) readBalances(w http.ResponseWriter, r *http.Request) (err error) {
	if f.balances, err = wantsBalances(r.URL.Query()); f.balances {
		w.Header().Set("Juno-Balances", "1")
	}
	return err
}

// appendBalances appends the member "balances" of an entry, unless it has changed none.
func (j *journalReader) appendBalances(ctx context.Context, b []byte, index int64) ([]byte, error) {
	c := &j.funds
	if c.rows != nil && juno.Index(index) >= c.to {
		c.rows.Close()
		*c = cursor{}
	}
	to := min(j.to, juno.Index(index)+balancesEntriesMax)
	if err := j.openUpTo(ctx, c, feedBalances, index, to); err != nil {
		return b, err
	}
	var all []typed.NamedFunds
	for ; c.at(index); c.next() {
		// The texts of a row are valid only until the next one.
		row := slices.Clone(c.row)
		for i := range row {
			row[i].Text = strings.Clone(row[i].Text)
		}
		var err error
		if all, err = typed.AppendFunds(all, row); err != nil {
			return b, err
		}
	}
	if err := c.err(); err != nil || len(all) == 0 {
		return b, err
	}
	text, err := json.Marshal(fundsJSON(all))
	return append(append(b, `,"balances":`...), text...), err
}
