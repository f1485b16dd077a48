package backend

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"slices"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/query"
	"juno/internal/recovery/takeover"
)

// Tenant describes the callers of a book. They own its ledger but not the machine, so the guard
// shows them neither the host's paths, nor its archive, nor its free space.
type Tenant struct {
	// FreeBytes returns how much the book may still grow under its own limit, or -1 without one.
	FreeBytes func() int64
	// Log receives the errors that the callers are not shown.
	Log *slog.Logger
}

type tenantKey struct{}

// WithTenant returns a context for the callers of a book.
func WithTenant(ctx context.Context, t *Tenant) context.Context {
	return context.WithValue(ctx, tenantKey{}, t)
}

// tenantOf returns nil unless the caller is a tenant. The methods of a nil *Tenant hide nothing.
func tenantOf(ctx context.Context) *Tenant {
	t, _ := ctx.Value(tenantKey{}).(*Tenant)
	return t
}

// withheld replaces a text that may name the host's files or its archive.
const withheld = "ask whoever runs the gateway for the reason"

// fixedStalls are the values of NodeReport.Stalled that quote nothing.
var fixedStalls = []string{
	unfit.ArchiveDown, unfit.Rebuilding, unfit.Removed, unfit.KeyRefused, unfit.HaltedItself,
	takeover.Replaced, takeover.Differs,
}

// report returns what the tenant may see of a report. The report still says which things are wrong.
func (t *Tenant) report(whole *juno.NodeReport) *juno.NodeReport {
	if t == nil || whole == nil {
		return whole
	}
	r := *whole
	r.DiskFreeBytes, r.InodesLow = t.FreeBytes(), false
	r.Address, r.History.Archive, r.Peers, r.Alarms = "", "", nil, nil
	for _, text := range []*string{
		&r.Stalled, &r.Quarantine, &r.WitnessProblem, &r.Storage.Damage, &r.Storage.Repair,
		&r.History.ArchiveProblem, &r.History.StandbyProblem,
	} {
		if *text != "" && !slices.Contains(fixedStalls, *text) {
			*text = withheld
		}
	}
	return &r
}

// readError returns the error of a read as the tenant gets it. The failures of the archive and of
// the host's files are logged, and replaced by an error that is worth a retry.
func (t *Tenant) readError(err error) error {
	if t == nil || err == nil {
		return err
	}
	_, ofFile := errors.AsType[*fs.PathError](err)
	if !ofFile && (!query.Unavailable(err) || query.IsMissing(err, query.MissingEntriesYet)) {
		return err
	}
	t.Log.Warn("a read has failed", "event", "warning", "why", err.Error())
	return &juno.QueryError{
		Message: "the gateway's storage or archive has failed this read", Offset: -1,
		Hint: "try again later, or " + withheld, Code: query.StateUnavailable,
	}
}

// rows returns a result whose error passes through readError.
func (t *Tenant) rows(rows juno.Rows) juno.Rows {
	if t == nil {
		return rows
	}
	return tenantRows{query.Wrap(rows), t}
}

type tenantRows struct {
	query.Rows
	tenant *Tenant
}

// Err implements juno.Rows.
func (r tenantRows) Err() error { return r.tenant.readError(r.Rows.Err()) }
