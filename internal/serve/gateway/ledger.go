package gateway

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strconv"

	"juno"
)

// head is GET /v1/head.
func (g *Gateway) head(w http.ResponseWriter, r *http.Request) error {
	h := shownHead(r.Context(), g.ledger.Head())
	return answerJSON(w, http.StatusOK, struct {
		Ledger string     `json:"ledger"`
		Index  juno.Index `json:"index"`
		Hash   string     `json:"hash"`
		Time   string     `json:"time"`
	}{g.id, h.Index, h.Hash.String(), h.Time.String()})
}

// genesis is GET /v1/genesis. It returns the encoded genesis, from which the ledger's id is
// computed.
func (g *Gateway) genesis(w http.ResponseWriter, r *http.Request) error {
	g.nameSigner(w, r)
	w.Header().Set("Cache-Control", "private, no-cache") // a successor may take over the URL
	return answerJSON(w, http.StatusOK, struct {
		Ledger  string `json:"ledger"`
		Genesis string `json:"genesis"`
	}{g.id, base64.StdEncoding.EncodeToString(juno.AppendGenesis(nil, g.ledger.Genesis()))})
}

// cacheHistory is the Cache-Control of responses about the past. Its lifetime is short because a
// recovered ledger may take over the URL, and has other entries at the indexes that its recovery
// lost.
const cacheHistory = "private, max-age=300"

// epochs is GET /v1/epochs. It returns the change that ended each epoch, from which a verifier that
// knows the genesis derives every membership.
func (g *Gateway) epochs(w http.ResponseWriter, r *http.Request) error {
	from := uint64(0)
	if text := r.URL.Query().Get("from"); text != "" {
		var err error
		if from, err = strconv.ParseUint(text, 10, 32); err != nil {
			return bad(clip(text)+": want the number of an epoch, from 0", "")
		}
	}
	all, err := g.ledger.Epochs(uint32(from))
	if err != nil {
		return err
	}
	type change struct {
		Epoch  uint64 `json:"epoch"`
		Change string `json:"change"`
	}
	changes := make([]change, len(all))
	for i := range all {
		changes[i] = change{
			from + uint64(i),
			base64.StdEncoding.EncodeToString(juno.AppendEpochChange(nil, &all[i])),
		}
	}
	return answerJSON(w, http.StatusOK, struct {
		Epochs []change `json:"epochs"`
	}{changes})
}

// receipt is GET /v1/entries/{index}/receipt: the document that juno verify takes.
func (g *Gateway) receipt(w http.ResponseWriter, r *http.Request) error {
	index, err := g.present(r)
	if err != nil {
		return err
	}
	document, err := g.ledger.Receipt(r.Context(), index)
	if err != nil {
		return orGone(err)
	}
	w.Header().Set("Content-Type", typeJSON)
	_, _ = w.Write(document)
	return nil
}

// status is GET /v1/status, the node's own report. An export or an archive has no node.
func (g *Gateway) status(w http.ResponseWriter, r *http.Request) (err error) {
	var report *juno.NodeReport
	if g.options.Packed == "" {
		if report, err = g.ledger.Report(r.Context()); err != nil {
			return err
		}
	}
	signs := ""
	if g.options.Sign != nil {
		signs = g.options.Sign.Name()
	}
	return answerJSON(w, http.StatusOK, struct {
		Ledger string           `json:"ledger"`
		SignAs string           `json:"signs_as,omitempty"` // whose key the gateway keeps
		Node   *juno.NodeReport `json:"node"`
	}{g.id, signs, report})
}

// at reads the parameter at. If it is given, the response may be cached, because the state after a
// log entry never changes. A token with a scope is an exception; see allowCache.
func (g *Gateway) at(w http.ResponseWriter, r *http.Request) (juno.Index, error) {
	at, err := indexOf(r.URL.Query().Get("at"), 0)
	if err == nil && at != 0 {
		allowCache(w, r)
	}
	return at, err
}

const accountColumns = "SELECT name, currency, balance, guard, floor, status, updated_index, " +
	"updated_at"

// accountsMax is the number of rows in a page of accounts or of history. A page is extended to
// include all currencies of its last account or log entry.
const accountsMax = 1000

// accounts is GET /v1/accounts[?after=NAME][&at=INDEX].
func (g *Gateway) accounts(w http.ResponseWriter, r *http.Request) error {
	at, err := g.at(w, r)
	if err != nil {
		return err
	}
	return g.answerRows(w, r, juno.Query{
		// The subquery finds the name in the page's last row, so that all currencies of that
		// account are included.
		Text: accountColumns + " FROM accounts " +
			"WHERE name > ?1 AND name <= (SELECT max(name) FROM (SELECT name " +
			"FROM accounts WHERE name > ?1 ORDER BY name LIMIT ?2)) ORDER BY name, currency",
		At: at, Args: juno.Args(juno.TextValue(r.URL.Query().Get("after")),
			juno.IntegerValue(accountsMax)),
	})
}

// account is GET /v1/accounts/{name}[?at=INDEX].
func (g *Gateway) account(w http.ResponseWriter, r *http.Request) error {
	at, err := g.at(w, r)
	if err != nil {
		return err
	}
	const funds = ", pending_debits, pending_credits, available"
	return g.answerRows(w, r, juno.Query{
		Text: accountColumns + funds + " FROM accounts WHERE name = ? ORDER BY currency", At: at,
		Args: juno.Args(juno.TextValue(r.PathValue("name"))),
	})
}

// accountHistory is GET /v1/accounts/{name}/history[?from=INDEX][&after=NEXT][&at=INDEX].
func (g *Gateway) accountHistory(w http.ResponseWriter, r *http.Request) error {
	at, err := g.at(w, r)
	if err != nil {
		return err
	}
	from, err := indexOf(r.URL.Query().Get("from"), 1)
	if err != nil {
		return err
	}
	after, err := indexOf(r.URL.Query().Get("after"), 0)
	if err != nil {
		return err
	}
	name, first := juno.TextValue(r.PathValue("name")), juno.IndexValue(max(from, after+1))
	last, more, at, err := g.endOfHistoryPage(r, name, first, at)
	if err != nil {
		return err
	}
	// next is a further member of the JSON response. Its value is the parameter after for the next
	// page. The header has the same value for the formats other than JSON.
	next := `"next":null,`
	if more {
		next = fmt.Sprintf(`"next":"%d",`, last)
		w.Header().Set("Juno-Next", fmt.Sprint(last))
	}
	return g.answerRowsWith(w, r, juno.Query{
		Text: "SELECT log_index, committed_at, currency, change, delta, balance, actor" +
			historyFrom + " AND log_index <= ? ORDER BY log_index",
		At: at, Args: juno.Args(name, first, juno.IndexValue(last)),
	}, next)
}

const historyFrom = " FROM accounts_history WHERE name = ? AND log_index >= ?"

// endOfHistoryPage finds the end of a page of an account's history, which begins at the log index
// first. A page ends with a whole log entry, which can change several currencies. The result last
// is that entry, and more says whether further rows may follow. The result read is the index as of
// which the query ran, so that the caller can read the page from the same state.
func (g *Gateway) endOfHistoryPage(r *http.Request, name, first juno.Value, at juno.Index) (
	last juno.Index, more bool, read juno.Index, _ error,
) {
	rows, err := g.query(r.Context(), g.read(r), juno.Query{
		Text: "SELECT log_index" + historyFrom + " ORDER BY log_index LIMIT 2 OFFSET ?", At: at,
		Args: juno.Args(name, first, juno.IntegerValue(accountsMax-1)),
	})
	if err != nil {
		return 0, false, 0, err
	}
	defer rows.Close()
	var found []juno.Index
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		found = append(found, juno.Index(row[0].Integer))
	}
	read = rows.Head().Index
	// found has the entries of the page's last row and of the row after it. If it is empty, the
	// history is shorter than a page, which then ends at the entry that was read.
	return append(found, read)[0], len(found) > 1, read, rows.Err()
}
