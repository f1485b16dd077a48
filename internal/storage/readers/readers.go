// Package readers has what the readers of a directory need of the packages db and embedded, and
// what is no part of their released interfaces. Those packages set the functions.
//
// A reader takes no lock and writes nothing to the directory. Its [State] reads the files of the
// directory's state in place, and holds only what later entries add.
package readers

// State is the temporary state of a reader.
type State interface {
	// Use makes a *db.Options open this state. Only the first opening begins with the source.
	Use(options any)
	// Close releases the source, unless a ledger was opened with it.
	Close()
}

// Borrow returns a state in a new directory that begins with the one in another directory, which
// may be open elsewhere. With an error it returns a state that has to be computed.
var Borrow func(from, to string) (State, error)

// OpenLog is embedded.OpenReader, given embedded.Options, for a ledger that opens no state. It has
// the methods of archive.Ledger, and Refresh, Head, Halted, Directory, Membership, NodeID and
// Close.
var OpenLog func(path string, options any) (ledger any, err error)
