// Package metamorphic tests the whole product: it runs one random script in several configurations,
// and requires the same results. It is for tests only, and has ordinary source files because the
// module of the CometBFT engine runs it too.
//
// Read script.go first, and then run.go and check.go.
//
// A script is a seeded list of steps: commands of several clients, imports, an upgrade, and events
// such as a restart, a backup or a node's absence. A configuration chooses the front end, the
// grouping of commands, the topology, the log retention, the cache and the first rules version.
// Every script also runs in the plainest configuration, without events, as the reference.
//
// An observation is the rows of every table and report, of generated joins and filters, of the feed
// and of the audit package. An independent model supplies the verdict of each command, the balances
// and the pending entries. docs/internals/TESTING.md lists the properties, and says how to add a
// feature.
package metamorphic
