package gateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"juno"
	"juno/internal/command/replay"
	"juno/internal/write/submit"
)

// relayEach submits independent commands that their client has signed as one batch.
func (g *Gateway) relayEach(w http.ResponseWriter, r *http.Request, payload []byte) error {
	key, first, err := submit.SignerOf(payload)
	if err != nil {
		return err
	}
	client, o, err := g.relay(r, payload, key, first)
	if err != nil {
		return err
	}
	batch, err := submit.ParseSignedBatch(payload)
	if err != nil {
		return err
	}
	outcomes, err := g.loggedOutcomes(r, client, &batch, &o)
	if errors.Is(err, juno.ErrReused) {
		return err
	}
	if err != nil { // whatever its cause, the error must not say that nothing was written
		p := *problemOf(fmt.Errorf("%w: %s", juno.ErrUnknown, err.Error()))
		p.Request = requestPath(client, first)
		return &p
	}
	return g.answerEach(w, r, client, outcomes)
}

// loggedOutcomes reads the outcomes of a batch from the log, because Ledger.Carry returns only the
// first. In a cluster a quorum has signed the first outcome, so the others are read by quorum too.
func (g *Gateway) loggedOutcomes(
	r *http.Request, client string, batch *submit.Unit, first *juno.Outcome,
) (all []juno.Outcome, _ error) {
	ledger, start := g.ledger, first.Index
	if c, ok := ledger.(Cluster); ok {
		ledger = c.Reading(ReadQuorum)
	}
	// This makes g.row read with that consistency too.
	r = r.WithContext(context.WithValue(r.Context(), readingKey{}, ledger))
	// The index of a replay points to the original command, so look up where this batch begins.
	if first.Replayed {
		row, _, err := g.row(r,
			"SELECT log_index FROM commands WHERE client = ? AND request_id = ?",
			juno.TextValue(client), juno.IntegerValue(int64(batch.First)))
		if row == nil {
			return nil, cmp.Or(err, errBatchUnread)
		}
		start = juno.Index(row[0].Integer)
	}
	last := start + juno.Index(batch.Count-1)
	if err := ledger.AwaitExecuted(r.Context(), last); err != nil {
		return nil, err
	}
	rows, err := ledger.Query(r.Context(), juno.Query{
		Text: "SELECT log_index, c.committed_at, error_code, result, cost, request_id, " +
			"payload_hash FROM commands c JOIN log USING (log_index) " +
			"WHERE c.log_index BETWEEN ? AND ? ORDER BY log_index",
		Args: juno.Args(juno.IndexValue(start), juno.IndexValue(last)), At: last,
	})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for _, payload := range batch.Commands {
		row, found := rows.Next()
		if !found {
			return nil, cmp.Or(rows.Err(), errBatchUnread)
		}
		// The log must hold this batch's commands, which their payload hashes show.
		if row[6].Text != juno.CommandID(payload).String() {
			return nil, juno.ErrReused // another batch begins with the same request
		}
		o, err := loggedOutcome(row)
		if err != nil {
			return nil, err
		}
		all = append(all, o)
	}
	all[0] = *first
	return all, nil
}

var errBatchUnread = errors.New("the log does not show all commands of the batch")

// loggedOutcome converts a row of the query in loggedOutcomes. The column result holds the value of
// an applied command, and the message of a refused one.
func loggedOutcome(row []juno.Value) (juno.Outcome, error) {
	at, err := time.Parse(time.RFC3339, timeOf(&row[1]))
	o := juno.Outcome{
		Index: juno.Index(row[0].Integer), Time: juno.Millis(at.UnixMilli()),
		Request: juno.RequestID(row[5].Integer),
		Result: juno.Result{
			Status: juno.StatusOK, Code: juno.Code(strings.Clone(row[2].Text)),
			Value: strings.Clone(row[3].Text), Gas: uint64(row[4].Integer),
		},
	}
	// A command that repeats a reference is logged with a pointer to the first outcome. Resolve
	// replaces it by that outcome, marked Replayed.
	replay.Resolve(&o)
	if r := &o.Result; r.Code != "" && !o.Replayed {
		r.Status, r.Message, r.Value = juno.StatusRefused, r.Value, ""
	}
	return o, err
}
