package takeover

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
)

// Intent is why a directory is opened. For example, juno resume first opens a backup with
// Prepare|Resume, to list its overdue pending payments, and then opens it again with Resume.
type Intent int

// Ordinary is the intent of any other start.
const Ordinary Intent = 0

// The intents, which can be combined.
const (
	// Prepare catches up or refuses as a start does, but starts no node.
	Prepare Intent = 1 << iota
	// Resume is for juno resume and node.Options.Resume. It lets a copy without an archive take
	// over, and fences nobody.
	Resume
	// Logs says that the start logs a mode change before anything else. A copy then stays a copy
	// until the caller calls Guard.Settle, so that a crash cannot separate a takeover from the hold
	// of its deadlines.
	Logs
	// Follow opens a standby, which starts no node and appends the entries of the archive's tail.
	Follow
	// AcceptLoss is for juno promote --accept-loss. It lets a copy take over without a tail.
	AcceptLoss
	// Thrifty makes the directory use its archive less often while it is idle; see tail.Thrifty.
	Thrifty
)

// Has reports whether an intent includes any of the intents that are combined in other.
func (i Intent) Has(other Intent) bool { return i&other != 0 }

// ErrBehind says that the log must first get the later entries of the archive.
var ErrBehind = errors.New("the archive has later entries")

// Admit compares the log of the only voter with the archive. It returns nil if the directory may
// write, ErrBehind if it must first catch up, and a refusal that wraps juno.ErrReadOnly if it must
// not write. Any other error is a failure to decide, such as the end of ctx.
func (g *Guard) Admit(ctx context.Context) error {
	c := g.Check(ctx)
	if err := ctx.Err(); err != nil { // an interrupt is no outage of the archive
		return err
	}
	_, err := g.next(c, false, nil)
	return err
}

// Readmit is Admit after an attempt to append the later entries. failure is the error of that
// attempt, or nil. It does not ask the archive again, because an outage must not undo what was
// proven.
func (g *Guard) Readmit(failure error) error {
	_, err := g.next(g.Last(), true, failure)
	return err
}

// Begin is the last step before a node starts on a log that ends with the entry last. It decides
// once more whether the directory may write, records a new writer if one is needed, and calls
// Settle unless the intent has Logs.
func (g *Guard) Begin(last juno.Index) error {
	// From now until its first comparison, a cluster's node with an archive defers its deadlines.
	g.comparing.Store(g.Archive != "" && !g.Alone())
	if g.Archive == "" && g.address() != "" {
		// The "archive" setting is empty, but a fence from some archive is stored. The start has
		// not asked that archive whether the fence has ended.
		g.Check(context.Background())
	}
	if _, damage := g.readKnown(g.Dir); damage != nil && g.Archive == "" && g.Alone() {
		// The file may have held such a fence, together with the only address of its archive.
		return &refusal{reason: fmt.Sprintf("%v, and there is no setting archive. %s", damage,
			knownAdvice)}
	}
	if err := g.drawWriter(last + 1); err != nil {
		return err
	}
	if err := g.forgetFence(); err != nil {
		return err
	}
	if g.Intent.Has(Logs) {
		return nil
	}
	return g.Settle()
}

// Settle is the last step of a start. It ends the directory's time as a copy, and records the
// identity of the only voter if it has an archive. After a crash before that, the directory is
// still a copy, and its next takeover replaces the writer that Begin has stored.
func (g *Guard) Settle() error {
	if g.Alone() && copymark.IsSet(g.FS, g.Dir) {
		if err := datadir.NoteTakeover(g.FS, g.Dir); err != nil {
			return err
		}
	}
	if err := copymark.Clear(g.FS, g.Dir); err != nil || g.Archive == "" || !g.Alone() {
		return err
	}
	return copymark.RecordIdentity(g.FS, g.Dir)
}

// drawWriter decides by the last comparison whether the directory may write. If that needs a new
// writer, it stores one that begins with the entry first.
func (g *Guard) drawWriter(first juno.Index) error {
	c := g.Last()
	next, err := g.next(c, true, nil)
	if err != nil || next == write {
		return err
	}
	g.noting.Lock()
	defer g.noting.Unlock()
	writers := c.withTakeover(lineage.Read(g.FS, g.Dir), first, g.Intent.Has(AcceptLoss))
	return writers.Write(g.FS, g.Dir)
}

// withTakeover returns the writers of a copy after it has taken over at the entry first. known has
// the copy's writers so far, and promoted says that the takeover is a promotion.
func (c *Comparison) withTakeover(
	known lineage.Writers, first juno.Index, promoted bool,
) lineage.Writers {
	switch {
	case c.Fork > 0:
		// The archive's writers may belong to the other history, so the copy adopts none of them.
	case c.isBranched():
		// Two writers can begin with the same entry, and the copy continues the one that has won.
		known = c.writers.UpTo(c.Proven).With(known)
	default:
		known = known.With(c.writers)
	}
	return append(known.UpTo(first-1), lineage.Draw(first, promoted))
}

// forgetFence clears the stored fence of a directory that may write, and so ends its warnings. For
// example, it has caught up, or its operator has changed the "archive" setting.
func (g *Guard) forgetFence() error {
	k, damage := lineage.ReadKnown(g.FS, g.Dir)
	if damage != nil && g.Archive == "" {
		// Begin has let the directory start, so a fence in the file would not have applied.
		return lineage.Known{}.Write(g.FS, g.Dir)
	}
	if k.Proven == 0 {
		return nil
	}
	k.ForgetFence()
	return k.Write(g.FS, g.Dir)
}

// BeyondGap returns advice for an archive with a gap that begins with the entry first. It names the
// commands that go on without the missing entries, and all entries that each gives up. The log does
// not take the entries before a gap by itself.
func (c *Comparison) BeyondGap(first juno.Index) string {
	all := fmt.Sprintf("To give up all entries from %d to %d: %s", c.Tip+1, c.Claimed, c.abandon())
	if first <= c.Tip+1 {
		return all
	}
	return fmt.Sprintf("To keep the entries up to %d, and give up %d to %d: juno restore %s COPY "+
		"--from %s --to %[1]d && juno recover continue COPY NEWDIR. %[6]s", first-1, first,
		c.Claimed, c.dir, c.archive, all)
}

// next takes the facts from the comparison, and decides the next step. tried says that the
// directory has tried to catch up, and failure is the error of that attempt, or nil. Unless the
// directory may write, the error says why not.
func (g *Guard) next(c *Comparison, tried bool, failure error) (step, error) {
	// bar is the reason why the directory may never write, or nil.
	bar := g.CheckVoter()
	if err := CheckRetired(g.FS, g.Dir); err != nil {
		bar = fmt.Errorf("%w: %w", juno.ErrReadOnly, err)
	}
	f := facts{
		barred: bar != nil, several: !g.Alone(), copied: copymark.IsSet(g.FS, g.Dir),
		resumed: g.Intent.Has(AcceptLoss) ||
			g.Intent.Has(Resume) && g.address() == "" && !IsBound(g.FS, g.Dir),
		fenced: c.fenced(), forked: c.Fork > 0, lacksRecord: c.lacksRecord(),
		listed: c.Claimed > c.Tip, behind: c.Behind(), otherWriter: c.Other.First > 0,
		lacksOwn: c.Other.First > c.Tip+1, tried: tried, fenceUnknown: c.MayBeFenced(),
	}
	switch next := decide(f); {
	case next == catchUp:
		return next, ErrBehind
	case next != refuse:
		return next, nil
	case f.barred:
		return refuse, bar
	}
	return refuse, g.explain(c, f, failure)
}

// explain returns the reason why decide has refused a directory that is not barred. failure is the
// error of an attempt to catch up, or nil.
func (g *Guard) explain(c *Comparison, f facts, failure error) *refusal {
	switch {
	case f.fenced, f.otherWriter && f.behind:
		return &refusal{reason: c.Describe(), replaced: true}
	case f.copied:
		return &refusal{reason: g.DescribeCopy()}
	case f.fenceUnknown:
		return &refusal{reason: c.describeUnknownFence()}
	case f.lacksRecord:
		return &refusal{reason: fmt.Sprintf("%v. Another copy may have replaced %s. Put the "+
			"record back. Only if no other copy is the primary: %s", c.fault(), c.dir, c.abandon())}
	}
	return c.cannotAppend(failure)
}

// cannotAppend is the refusal of a directory that lacks entries of the archive. failure, which may
// be nil, is the error of the attempt to append them.
func (c *Comparison) cannotAppend(failure error) *refusal {
	cause := cmp.Or(failure, c.Err, errors.New("the archive has stopped answering"))
	return &refusal{reason: fmt.Sprintf("%s lacks entries %d to %d of the archive %s, and "+
		"cannot append them: %v. Correct that and repeat the command, or name another source "+
		"with juno scrub --from. To give the entries up: %s", c.dir, c.Tip+1, c.Claimed,
		c.archive, cause, c.abandon())}
}
