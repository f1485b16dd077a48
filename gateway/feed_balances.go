package gateway

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"juno"
	"juno/internal/command/typed"
)

// feedBalanceNames selects the account and currency of each balance that a log entry has changed,
// including changes of its pending sums.
const feedBalanceNames = "SELECT log_index, account, currency FROM postings " +
	"WHERE log_index >= ?1 AND log_index < ?2 " +
	"UNION SELECT log_index, account, currency FROM pending_changes " +
	"WHERE log_index >= ?1 AND log_index < ?2 ORDER BY 1, 2, 3"

// readBalances takes the parameter balances. The response confirms it in a header.
func (f *feed) readBalances(w http.ResponseWriter, r *http.Request) (err error) {
	if f.balances, err = wantsBalances(r.URL.Query()); f.balances {
		w.Header().Set("Juno-Balances", "1")
	}
	return err
}

// appendBalances appends the member "balances" of an entry, unless it has changed none.
func (j *journalReader) appendBalances(ctx context.Context, b []byte, index int64) ([]byte, error) {
	c := &j.balanceNames
	if err := j.open(ctx, c, feedBalanceNames, index); err != nil {
		return b, err
	}
	var names []typed.BalanceName
	for ; c.at(index); c.next() {
		// The texts of a row are valid only until the next one.
		names = append(names, typed.BalanceName{
			Account: strings.Clone(c.row[1].Text), Currency: strings.Clone(c.row[2].Text),
		})
	}
	if err := c.err(); err != nil || len(names) == 0 {
		return b, err
	}
	all, err := typed.FundsAt(ctx, j.ledger.Query, juno.Index(index), names)
	if err != nil {
		return b, err
	}
	text, err := json.Marshal(fundsJSON(all))
	return append(append(b, `,"balances":`...), text...), err
}
