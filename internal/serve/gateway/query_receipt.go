package gateway

import (
	"context"
	"net/http"

	"juno"
	"juno/internal/access/caller"
)

// queryReceipt is POST /v1/query/receipt: the document that juno verify takes.
func (g *Gateway) queryReceipt(w http.ResponseWriter, r *http.Request) error {
	if g.options.QueryReceipt == nil {
		return &problem{Status: http.StatusNotImplemented, Title: "This gateway proves no queries"}
	}
	if readingOf(r) == ReadOrdered {
		return bad("A receipt is always read from a quorum", "Leave out the parameter read.")
	}
	q, err := readQueryBody(r)
	if err != nil {
		return err
	}
	if r, err = g.prepareRead(w, r, q.At); err != nil {
		return err
	}
	document, warnings, err := g.proveQuery(r.Context(), q)
	if err != nil {
		return err
	}
	// The rows are garbage now, and only the document waits for the reader.
	memoryOf(r).response.Set(cap(document))
	w.Header()[warningHeader] = append(w.Header()[warningHeader], warnings...)
	w.Header().Set("Content-Type", typeJSON)
	_, _ = w.Write(document) // the caller has gone if this fails
	return nil
}

// proveQuery makes the document of a query receipt in a query slot. Options.QueryReceipt reserves
// the memory of the rows and of the document.
func (g *Gateway) proveQuery(
	ctx context.Context, q juno.Query,
) (document []byte, warnings []string, _ error) {
	done, err := g.queries.take(caller.From(ctx).Token)
	if err != nil {
		return nil, nil, err
	}
	defer done()
	receipt, err := g.options.QueryReceipt(ctx, q)
	if err != nil {
		return nil, nil, err
	}
	document, err = juno.FormatQueryReceipt(receipt)
	return document, receipt.Warnings, err
}
