package takeover

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/storage/copymark"
	"juno/internal/storage/lineage"
)

// Intent is why a directory is opened. For example, juno resume opens a standby to Prepare it,
// lists the overdue entries, and opens it again to Resume it.
type Intent int

// The intents.
const (
	Ordinary Intent = iota
	Prepare         // catch up or refuse as a start does, and start no node
	Resume          // an operator makes it the only writer
)

// ErrBehind says that the log must first get the later entries of the archive.
var ErrBehind = errors.New("the archive has later entries")

// Admit compares the log of the only voter with the archive. It returns nil if the directory may
// write, ErrBehind, or a refusal that wraps juno.ErrReadOnly.
func (g *Guard) Admit(ctx context.Context) error {
	c := g.Check(ctx)
	if err := ctx.Err(); err != nil { // an interrupt is no outage of the archive
		return err
	}
	_, err := g.next(c, facts{ordered: g.ordered()}, nil)
	return err
}

// Readmit is Admit after an attempt to append the later entries, which may have failed. It does not
// ask the archive again, because an outage must not undo what was proven.
func (g *Guard) Readmit(failure error) error {
	_, err := g.next(g.Last(), facts{ordered: g.ordered(), tried: true}, failure)
	return err
}

// Begin is the last step before a node starts on a log that ends with an entry. A copy then ceases
// to be one.
func (g *Guard) Begin(last juno.Index) error {
	g.comparing.Store(g.Archive != "" && !g.Alone())
	if err := g.drawWriter(last+1, g.ordered()); err != nil {
		return err
	}
	if err := g.forgetFence(); err != nil {
		return err
	}
	// After a crash before the mark is gone, the next takeover replaces the writer.
	return copymark.Clear(g.FS, g.Dir)
}

func (g *Guard) ordered() bool { return g.Intent != Ordinary || copymark.Read(g.FS, g.Dir).Resumed }

// Confirm is the resume of a directory whose node runs, and writes the entries from first on.
func (g *Guard) Confirm(first juno.Index) error { return g.drawWriter(first, true) }

func (g *Guard) drawWriter(first juno.Index, ordered bool) error {
	c := g.Last()
	next, err := g.next(c, facts{ordered: ordered, tried: true}, nil)
	if err != nil || next == write {
		return err
	}
	copied := copymark.IsSet(g.FS, g.Dir)
	g.noting.Lock()
	defer g.noting.Unlock()
	known := lineage.Read(g.FS, g.Dir)
	if !copied {
		own, _ := known.Of(first)
		if own.First == first && own.Resumed {
			return nil
		}
		return append(known.UpTo(first), own.Confirmed(first)).Write(g.FS, g.Dir)
	}
	if c.Fork == 0 {
		known = known.With(c.writers)
	}
	return append(known.UpTo(first-1), lineage.Draw(first, next == fence)).Write(g.FS, g.Dir)
}

// forgetFence ends the warnings of a directory that may write: it has caught up, or its
// operator has changed the setting archive.
func (g *Guard) forgetFence() error {
	k, damage := lineage.ReadKnown(g.FS, g.Dir)
	if damage != nil && g.Archive == "" {
		// Whatever fence the file held has ended with the setting.
		return lineage.Known{}.Write(g.FS, g.Dir)
	}
	if k.Proven == 0 {
		return nil
	}
	k.ForgetFence()
	return k.Write(g.FS, g.Dir)
}

// BeyondGap returns the ways to go on without the archive's entries from first on, and names all
// that each gives up. The log takes none of the entries before a gap by itself.
func (c *Comparison) BeyondGap(first juno.Index) string {
	all := fmt.Sprintf("To give up all entries from %d to %d, remove the setting archive",
		c.Tip+1, c.Claimed)
	if first <= c.Tip+1 {
		return all
	}
	return fmt.Sprintf("To keep the entries up to %d, and give up %d to %d: juno restore %s COPY "+
		"--from %s --to %[1]d && juno recover continue COPY NEWDIR. %[6]s", first-1, first,
		c.Claimed, c.dir, c.archive, all)
}

// next completes the facts and decides. Unless the directory may write, the error says why not.
func (g *Guard) next(c *Comparison, f facts, failure error) (step, error) {
	bar := g.CheckVoter()
	if err := CheckRetired(g.FS, g.Dir); err != nil {
		bar = fmt.Errorf("%w: %w", juno.ErrReadOnly, err)
	}
	f.barred, f.several, f.copied = bar != nil, !g.Alone(), copymark.IsSet(g.FS, g.Dir)
	f.fenced, f.forked = c.fenced(), c.Fork > 0
	f.listed, f.behind, f.confirmed = c.Claimed > c.Tip, c.Behind(), c.NeedsResume()
	f.otherWriter, f.lacksOwn = c.Other.First > 0, c.Other.First > c.Tip+1
	errMark := copymark.Check(g.FS, g.Dir)
	f.fenceUnknown, f.markDamaged = c.MayBeFenced(), errMark != nil
	switch next := decide(f); {
	case next == catchUp:
		return next, ErrBehind
	case next != refuse:
		return next, nil
	case f.barred:
		return refuse, bar
	}
	return refuse, g.explain(c, f, errMark, failure)
}

// explain returns the reason why decide has refused a directory that is not barred. errMark is the
// damage of its mark, and failure the error of an attempt to catch up. Both may be nil.
func (g *Guard) explain(c *Comparison, f facts, errMark, failure error) *refusal {
	switch {
	case f.fenced, f.otherWriter && f.behind:
		return &refusal{reason: c.Describe(), replaced: true}
	case f.fenceUnknown:
		return &refusal{reason: c.describeUnknownFence()}
	case f.markDamaged && !f.ordered:
		return &refusal{reason: fmt.Sprintf("%v. %s", errMark, markAdvice(g.Dir))}
	case f.confirmed && !f.ordered:
		return &refusal{reason: fmt.Sprintf("juno resume has made another directory the only "+
			"writer since %s was copied, so this copy takes over only by its own juno resume. "+
			"Stop that directory and run juno archive beside it. Then, or if it is lost, run: "+
			"juno resume %[1]s && juno archive %[1]s --to %s", c.dir, c.archive)}
	}
	cause := cmp.Or(failure, c.Err, errors.New("the archive has stopped answering"))
	return &refusal{reason: fmt.Sprintf("%s lacks entries %d to %d of the archive %s, and "+
		"cannot append them: %v. Correct that and repeat the command, or name another source "+
		"with juno scrub --from. To give the entries up, move their files out of the archive, or "+
		"remove the setting archive", c.dir, c.Tip+1, c.Claimed, c.archive, cause)}
}
