package takeover

// facts are the inputs of decide, which determines whether a directory may begin to write. For
// example, for Monday's backup of a ledger that was archived on Tuesday, the fields copied, listed
// and behind are set. In the comments of the fields, "it" is the directory, and "later" means after
// the end of its log.
type facts struct {
	barred  bool // it is retired, or the backup of one voter among several
	several bool // other nodes vote too, so consensus decides who writes
	ordered bool // an operator resumes it
	copied  bool // it is a backup or a restored ledger, and has not written yet
	fenced  bool // an operator has chosen another writer in its place
	forked  bool // the archive is proven to have other entries at its indexes

	confirmed   bool // an operator has resumed another directory since it was copied
	listed      bool // the archive has files that are named for later entries
	behind      bool // a certificate proves a later entry
	otherWriter bool // another directory has written some of the later entries
	lacksOwn    bool // its own writer has written the first of them
	tried       bool // it has already tried to append them

	fenceUnknown bool // the file that stores a fence is damaged, and the archive cannot be compared
	markDamaged  bool // it is a copy whose mark is damaged, and may have recorded a halt
	hidden       bool // a promotion record is lost or invalid, and may name a later primary
	awaitsRecord bool // it has an order, and its next round abandons the archive's later entries
}

// step is what a directory does next.
type step int

const (
	refuse   step = iota
	catchUp       // append the later entries, and decide again
	write         // go on as the writer that it is
	takeOver      // become a new writer
	fence         // become a new writer that stops all others
)

// decide returns the next step of a directory. It implements the table "If a directory refuses to
// write" in docs/FAILOVER.md. An empty case means that the directory may write, and the second
// switch then says as which writer.
func decide(f facts) step {
	switch {
	case f.barred:
		return refuse
	case f.several:
		return write
	case f.fenced, f.fenceUnknown:
		return refuse
	case (f.confirmed || f.markDamaged) && !f.ordered:
		// A stray write must not replace a writer that an operator has chosen, or end a halt.
		return refuse
	case f.hidden && f.copied:
		// Whoever can write to the archive may delay a takeover, but stops no primary.
		return refuse
	case !f.listed, f.awaitsRecord:
		// There is nothing to catch up with, or the directory's promotion will abandon it.
	case f.forked:
		// A fork by a writer that nobody has resumed does not stop this directory, because that
		// writer may be a test copy. The node reports itself as unhealthy instead.
	case !f.otherWriter && !f.tried:
		return catchUp
	case f.otherWriter && !f.copied && !f.lacksOwn:
		// Another writer has continued directly after its log. It has every entry that it ever
		// acknowledged, and a stray copy must not stop it.
	case f.behind, f.copied:
		// A write would fork the ledger. A directory that is not a copy goes on if the later files
		// prove nothing, because otherwise anybody who can write to the archive could stop it.
		return refuse
	}
	switch {
	case f.ordered:
		return fence
	case f.copied:
		return takeOver
	}
	return write
}
