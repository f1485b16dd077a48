package gateway

import (
	"net/http"

	"juno"
	"juno/internal/access/caller"
)

// queryReceipt is POST /v1/query/receipt: the document that juno verify takes.
func (g *Gateway) queryReceipt(w http.ResponseWriter, r *http.Request) error {
	if g.options.QueryReceipt == nil {
		return &problem{Status: http.StatusNotImplemented, Title: "This gateway proves no queries"}
	}
	if Reading(r.URL.Query().Get("read")) == ReadOrdered {
		return bad("A receipt is always read from a quorum", "Leave out the parameter read.")
	}
	q, err := readQueryBody(r)
	if err != nil {
		return err
	}
	done, err := g.queries.take(caller.From(r.Context()).Token)
	if err != nil {
		return err
	}
	defer done()
	receipt, err := g.options.QueryReceipt(r.Context(), q)
	if err != nil {
		return err
	}
	document, err := juno.FormatQueryReceipt(receipt)
	if err != nil {
		return err
	}
	w.Header()[warningHeader] = append(w.Header()[warningHeader], receipt.Warnings...)
	w.Header().Set("Content-Type", typeJSON)
	_, _ = w.Write(document) // the caller has gone if this fails
	return nil
}
