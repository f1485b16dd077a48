// Package api has the arguments and results that the clients of packages client and embedded share
// for batches, dry runs, cosigned commands, deals and lists.
//
// This package is for applications (docs/CLIENTS.md#go-packages).
//
// A [Command] is a write that has not been sent:
//
//	outcomes, err := c.ApplyAll(ctx, []api.Command{
//		api.CapturePart("auth-1", juno.Amendment{Reference: "cap-1", Postings: shipped}),
//		api.Void("auth-2", juno.Amendment{Reference: "void-2"}),
//	})
package api
