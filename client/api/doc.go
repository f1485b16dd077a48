// Package api has what the clients of packages client and embedded share. [Methods] describes their
// writes and reads. The other types are the arguments and results of batches, dry runs, cosigned
// commands, deals and lists.
//
// This package is for applications (docs/develop/GO.md#go-packages).
//
// A [Command] is a write that has not been sent:
//
//	outcomes, err := c.ApplyAll(ctx, []api.Command{
//		api.CapturePart("auth-1", juno.Amendment{Reference: "cap-1", Postings: shipped}),
//		api.Void("auth-2", juno.Amendment{Reference: "void-2"}),
//	})
//
// A pending entry, or hold, reserves money until it is captured, which posts it, or is voided or
// expires. A deal is a command that several clients sign. A reference is a client's own name for a
// command, under which the ledger applies it at most once. A limited reader may see only a part of
// the ledger.
package api
