package gateway

import (
	"context"

	"juno"
	"juno/internal/access/caller"
)

// isTenant reports whether a caller uses one of several books, and does not operate their host. As
// in the web UI, an operator's token of a book has the right monitor.
func (g *Gateway) isTenant(ctx context.Context) bool {
	return g.book != "" && !caller.From(ctx).Rights.Monitor
}

// withoutHost returns a report without the figures of the disk. All books share the disk, so its
// free space would show a tenant how much the others write.
func withoutHost(report *juno.NodeReport) *juno.NodeReport {
	r := *report
	r.DiskFreeBytes, r.InodesLow = -1, false
	return &r
}
