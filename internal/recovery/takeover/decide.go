package takeover

// facts are the inputs of decide, which determines whether a directory may begin to write. For
// example, for a primary whose disk has lost its newest archived entries, the fields listed and
// behind are set. In the comments of the fields, "it" is the directory, and "later" means after the
// end of its log.
type facts struct {
	barred  bool // it is retired, or the backup of one voter among several
	several bool // other nodes vote too, so consensus decides who writes
	copied  bool // it is a copy (package copymark)
	resumed bool // an operator resumes it without an archive, or accepts a loss
	fenced  bool // an operator has chosen another writer in its place
	forked  bool // the archive is proven to have other entries at its indexes

	listed      bool // the archive has files that are named for later entries
	behind      bool // a certificate proves a later entry
	otherWriter bool // another directory has written some of the later entries
	lacksOwn    bool // its own writer has written the first of them
	tried       bool // it has already tried to append them

	fenceUnknown bool // the file that stores a fence is damaged, and the archive cannot be compared
	lacksRecord  bool // the archive has lost a promotion record that it has never seen
}

// step is what a directory does next.
type step int

const (
	refuse   step = iota
	catchUp       // append the later entries, and decide again
	write         // go on as the writer that it is
	takeOver      // become a new writer
)

// decide returns the next step of a directory. It implements the table "If a directory refuses to
// write" in docs/operate/ARCHIVES.md. An empty case means that the directory may write.
func decide(f facts) step {
	switch {
	case f.barred:
		return refuse
	case f.several:
		return write
	case f.fenced, f.fenceUnknown, f.lacksRecord:
		return refuse
	case f.copied && f.resumed:
		return takeOver
	case f.copied:
		return refuse
	case !f.listed:
		// There is nothing to catch up with.
	case f.forked:
		// A fork by a writer that nobody has resumed does not stop this directory, because that
		// writer may be a test copy. The node reports itself as unhealthy instead.
	case !f.otherWriter && !f.tried:
		return catchUp
	case f.otherWriter && !f.lacksOwn:
		// Another writer has continued directly after its log. It has every entry that it ever
		// acknowledged, and a stray copy must not stop it.
	case f.behind:
		// A write would fork the ledger. The directory goes on if the later files prove nothing,
		// because otherwise anybody who can write to the archive could stop it.
		return refuse
	}
	return write
}
