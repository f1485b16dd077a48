package takeover

// facts are all that decides whether a directory may begin to write. For example, Monday's backup
// of a ledger that was archived on Tuesday is copied, listed and behind.
type facts struct {
	copied bool // it is a backup or a restored ledger, and has not written yet
	fenced bool // the archive has entries of a writer that an operator has resumed in its place
	forked bool // the archive is proven to have other entries at its indexes

	listed      bool // the archive has files that are named for later entries
	behind      bool // a certificate proves a later entry
	unreadable  bool // the storage has failed to deliver one of those files
	otherWriter bool // another directory has written some of the later entries
	lacksOwn    bool // its own writer has written the first of them
	tried       bool // it has already tried to append them
}

// step is what a directory does next.
type step int

const (
	write step = iota
	catchUp
	refuse
)

// decide is the table under "Takeover" in docs/RECOVERY.md.
func decide(f facts) step {
	switch {
	case f.fenced:
		return refuse
	case f.forked, !f.listed:
		return write
	case !f.otherWriter && !f.tried:
		return catchUp
	case f.otherWriter && !f.copied && !f.lacksOwn:
		return write // it has all that it ever acknowledged, and a stray copy must not stop it
	case f.behind, f.unreadable && f.copied:
		return refuse
	}
	return write // anybody can name a file
}
