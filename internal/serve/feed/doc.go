// Package feed carries the entries of a ledger to another system, such as a webhook or a stream of
// NATS, each at least once and in order.
//
// Read feed.go first, which has the loop, and then cursor.go.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// # Terms
//
// docs/GLOSSARY.md defines the terms of the product. This package also uses these:
//
//   - A token is called limited if it has a scope.
//   - The member "journal" of an entry's line lists its postings. A journal command is a command
//     such as Post, which states them itself.
//
// # What it reads and sends
//
// It reads /v1/entries of a gateway (package gateway), and checks that every entry follows the one
// before it in the hash chain. A token with a scope gets no hashes, so only the indexes are checked
// then. The same holds for the first entry of a new cursor. A message holds one or more entries,
// one line of JSON each, as the gateway writes them. With [Access.JSON], they are sent as one JSON
// value instead. While a receiver is slow the entries wait in the log; the feed keeps only the
// current message and a read buffer.
//
// # The cursor
//
// The cursor is a small file that names the next entry and the unconfirmed ones. It is written
// before a message is sent and after the receiver has confirmed it. So a message that is sent
// again, also by another run, has the same id and the same bytes; a receiver that knows the id has
// it already. A receiver that keeps the index of its newest entry needs no id. The exception is a
// ledger that was recovered, or that a standby has taken over: it may have other entries at the
// unconfirmed indexes, and they are sent with another id.
//
// A new cursor reads with the gateway's parameters journal=all and pending=all, and records that.
// They add the postings of every movement of money, and the amounts of pending entries. A cursor
// that an earlier release has begun may lack these parameters. It goes on without them, so that its
// lines keep their form. [Options.Balances] adds the parameter balances=1 for any cursor, and may
// change from run to run.
//
// # What it does not do
//
// It does not filter or transform entries. It cannot know whether a receiver that confirms a
// message has kept it.
package feed
