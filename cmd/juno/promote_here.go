package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/admin/inventory"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/halt"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/node"
	"juno/internal/recovery/repair"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
)

// This file promotes a directory in which no gateway runs.

// promoteHere opens the directory twice. As a standby, it catches up and takes the primary's role.
// Its node then starts for a moment, to log a hold if one is needed. No overdue entry is ended.
func (p *promotion) promoteHere(ctx context.Context) error {
	options := unlimitedOptions(p.c)
	options.DeferDeadlines = true
	ledger, err := backend.OpenFor(ctx, options, p.path, takeover.Follow, nil)
	if err != nil {
		return err
	}
	if p.isPrimary(ctx, ledger.Internal().Guard()) {
		p.printUnchanged(ledger.Head().Index)
		return ledger.Close()
	}
	plan, err := p.takeRole(ctx, ledger)
	if err = errors.Join(err, ledger.Close()); err != nil {
		return err
	}
	// A gateway or an update may get the lock in between, but only for a moment.
	for began := time.Now(); ; <-time.After(lockPoll) {
		ledger, err = backend.OpenFor(ctx, options, p.path, plan.intent, plan.change)
		if !errors.Is(err, datadir.ErrLocked) || time.Since(began) > lockGrace {
			break
		}
	}
	if err != nil {
		return err
	}
	address := cmp.Or(ledger.Internal().Guard().Archive, plan.continues)
	if plan.intent != 0 && address != "" {
		if err := p.round(ctx, ledger, address); err != nil {
			warnTo(p.c)(fmt.Sprintf("the archive lacks the promotion until a round: %v", err))
		}
	}
	// The newest committed entry may not have been executed yet.
	last := max(ledger.Head().Index, ledger.Status().Committed.Index)
	if err = errors.Join(ledger.Internal().CheckWritable(), ledger.Close()); err != nil {
		return err
	}
	held := plan.change != nil || plan.overdue.held
	plan.overdue.print(p.c.Out)
	plan.overdue.warnOfContracts(p.c.Err, held)
	p.printPromoted(last)
	if held {
		plan.overdue.advise(p.c.Out, p.path, true)
	}
	return nil
}

// startPlan says how the node of a promoted directory is first started.
type startPlan struct {
	intent  takeover.Intent
	overdue overdue
	// change is the signed mode change that holds the deadlines, or nil.
	change *juno.ModeChange
	// continues is the archive of a moved primary that has no setting archive, or "".
	continues string
}

// isPrimary compares the directory with its archive, and reports whether it is a primary without a
// tail, for which there is nothing to do. So a promotion of many books can be repeated.
func (p *promotion) isPrimary(ctx context.Context, guard *takeover.Guard) bool {
	found := guard.Check(ctx)
	if p.hold || takeover.IsBound(vfs.OS{}, p.path) || backend.IsCopy(p.path) ||
		guard.Decide() != nil || copymark.IsDuplicate(vfs.OS{}, p.path) {
		return false
	}
	return guard.Archive == "" || found.Continues() && guard.IsOnlyBackup(ctx)
}

// takeRole claims the tail of the archive, or else takes over without one. Whatever an operator
// must confirm is asked before the directory changes its role.
func (p *promotion) takeRole(ctx context.Context, l *node.Ledger) (plan startPlan, err error) {
	guard := l.Internal().Guard()
	hadFiles := guard.Last().HasFiles()
	if text := guard.Last().Superseded(); text != "" {
		if err := confirmTakeover(p.c, p.yes, text); err != nil {
			return plan, err
		}
	}
	holds := p.hold || copymark.Read(vfs.OS{}, p.path).HoldDeadlines
	end, err := p.preview(ctx, l)
	if err != nil {
		return plan, err
	}
	standby, refusal := p.claim(ctx, l)
	// loses says that the directory may lack entries which the old primary has acknowledged.
	loses := refusal != nil && !guard.IsWhole(ctx)
	// --accept-loss must not make a directory leave a working archive for the sake of a key.
	lasting := errors.Is(refusal, inventory.ErrUnusable) || ctx.Err() != nil
	if refusal != nil && lasting {
		return plan, refusal
	} else if loses && !p.acceptLoss {
		return plan, withoutOffer(ctx, guard, refusal)
	}
	if loses {
		if err = cmp.Or(guard.CheckOthers(ctx), guard.CheckKeysLog(end)); err == nil {
			err = p.takeWhatIsLeft(ctx, l, standby, hadFiles)
		}
		if err != nil {
			return plan, fmt.Errorf("nothing was promoted: %w", err)
		}
	}
	// A claim has checked the keys already, and cannot be undone.
	if refusal != nil {
		if err := l.Internal().CheckVoterKey(); err != nil {
			return plan, err
		}
	}
	if err := checkTakeoverKeys(p.c, l, p.acceptKeys || refusal == nil); err != nil {
		return plan, err
	}
	if plan.overdue, err = findOverdue(ctx, p.c, l); err != nil {
		return plan, err
	}
	if holds || loses && plan.overdue.pending {
		plan.change, err = p.planHold(ctx, l, &plan.overdue)
	}
	if err != nil || refusal == nil {
		return plan, err
	}
	plan.intent = takeover.Promote
	if !loses && guard.CompareEnd(ctx, guard.Source()).HasFiles() {
		plan.continues = guard.Source()
	}
	return plan, p.leaveArchive(ctx, l, loses)
}

// withoutOffer replaces a refusal that asks for --accept-loss, while a source is out of reach.
func withoutOffer(ctx context.Context, guard *takeover.Guard, refusal error) error {
	if guard.Archive == "" || guard.Last().HasFiles() && guard.IsOnlyBackup(ctx) {
		if err := guard.CheckReadable(ctx); err != nil {
			return fmt.Errorf("nothing was promoted: %w", err)
		}
	}
	return refusal
}

// takeWhatIsLeft gives a directory that cannot claim a tail the entries, the halt and the
// revocations of its sources. It fails if those show entries that it cannot get. standby is nil
// without an archive, and hadFiles says that the archive has shown files before.
func (p *promotion) takeWhatIsLeft(
	ctx context.Context, l *node.Ledger, standby *node.Standby, hadFiles bool,
) error {
	attempt := takeover.Attempt{HadFiles: hadFiles}
	if standby != nil {
		attempt.Failure = standby.CatchUp(ctx)
	}
	if errors.Is(attempt.Failure, repair.ErrGrown) {
		return attempt.Failure
	} else if gap, ok := errors.AsType[*salvage.Gap](attempt.Failure); ok {
		attempt.Gap = gap.First
	}
	if err := l.Internal().Guard().CheckSources(ctx, attempt); err != nil {
		return err
	}
	if err := attempt.Failure; err != nil {
		warnTo(p.c)(fmt.Sprintf("the newest entries of the archive may be missing: %v", err))
	}
	if err := p.inheritHalt(ctx, l, hadFiles); err != nil {
		return err
	}
	return p.inheritRevocations()
}

// claim makes the directory the primary of its archive's tail. The standby is nil without an
// archive.
func (p *promotion) claim(ctx context.Context, l *node.Ledger) (*node.Standby, error) {
	if guard := l.Internal().Guard(); guard.Archive == "" {
		return nil, p.refuseWithoutSetting(ctx, guard)
	}
	standby, err := l.Internal().Standby()
	if err != nil {
		return nil, err
	}
	err = backend.Promote(ctx, l, standby, p.acceptKeys)
	// A refusal takes the added setting back, so its remedy must repeat --archive.
	for _, cause := range []error{tail.ErrNone, tail.ErrEnded} {
		if errors.Is(err, cause) && p.addedArchive != "" {
			return standby, p.refuseWithoutTail(cause, p.addedArchive)
		}
	}
	return standby, err
}

// refuseWithoutSetting names the command that promotes a directory without the setting archive.
func (p *promotion) refuseWithoutSetting(ctx context.Context, guard *takeover.Guard) error {
	command, err := guard.TakeoverCommand(ctx, "", shellWord)
	if err != nil {
		return fmt.Errorf("nothing was promoted: %w", err)
	}
	hint := ""
	if !guard.HasSources() {
		hint = "If the ledger has an archive, add --archive ARCHIVE. "
	}
	return fmt.Errorf("%s has no setting archive, so it may lack the last entries, and cannot "+
		"stop the old primary. %sA promotion replaces that primary, so to rehearse, restore with "+
		"--sandbox. Otherwise stop it for good, and run: %s", p.path, hint, command)
}

// refuseWithoutTail asks for --accept-loss, because the directory cannot claim a tail. archive is
// empty unless the remedy must name it, in order to take its entries and to continue it.
func (p *promotion) refuseWithoutTail(cause error, archive string) error {
	command := "juno promote " + shellWord(p.path)
	if archive != "" {
		command += " --archive " + shellWord(salvage.NameOf(archive))
	}
	return fmt.Errorf("%w, so %s may lack acknowledged entries, and cannot stop the old primary. "+
		"A promotion replaces that primary, so to rehearse, restore with --sandbox. Otherwise "+
		"stop it yourself, and run: %s --accept-loss", cause, p.path, command)
}

// inheritHalt is for a directory that is about to leave its archive, where its start would have
// found a halt. It takes one from what is left of that archive, and from the directory of its keys,
// which may be the old primary or a newer backup.
func (p *promotion) inheritHalt(ctx context.Context, l *node.Ledger, hadFiles bool) error {
	if l.Membership().AdminThreshold == 0 {
		return nil
	}
	// An archive that cannot be read was given up.
	g, keys := l.Directory().Genesis, tail.ReadState(vfs.OS{}, p.path).Keys
	var marks salvage.Marks
	if keys != "" {
		if source, err := salvage.Open(ctx, keys, g.ID(), func(string) {}); err == nil {
			marks, _ = salvage.MarksOf(ctx, source)
		}
	}
	if err := marks.Consult(ctx, l.Internal().Guard().Archive, g); err != nil && hadFiles {
		return fmt.Errorf("%w. Correct that, and repeat the command", err)
	} else if err != nil {
		warnTo(p.c)(fmt.Sprintf("%v. If it was, run juno freeze again", err))
	}
	if s := marks.Halt(ctx, l.Membership()); s.Halted {
		return halt.Note(vfs.OS{}, p.path, s)
	}
	return nil
}

// leaveArchive prepares the takeover of a directory that cannot claim a tail. The directory stays
// with an archive that is only a backup, and whose entries it continues. loses is false for a
// primary that has only been moved.
func (p *promotion) leaveArchive(ctx context.Context, l *node.Ledger, loses bool) error {
	// A moved primary is a copy already, and keeps its archive and its archiver.
	if !loses {
		return nil
	}
	dir, guard := l.Directory(), l.Internal().Guard()
	state := tail.ReadState(vfs.OS{}, p.path)
	stays := guard.Check(ctx).Continues() && guard.IsOnlyBackup(ctx)
	if os.Getenv("JUNO_ARCHIVE") != "" && !stays {
		return fmt.Errorf("%s must leave its archive: unset JUNO_ARCHIVE", p.path)
	}
	warnTo(p.c)("no other machine is stopped by this promotion: keep the old primary stopped")
	// The directory is a copy until its node has started, so a crash leaves it unable to write.
	if err := guard.Demote(); err != nil {
		return err
	}
	if stays {
		fmt.Fprintf(p.c.Err, "note: nothing archives %s until you give its gateway --archive, or "+
			"run: juno archive %[1]s --to %s --follow\n", shellWord(p.path),
			shellWord(salvage.NameOf(guard.Archive)))
		state.Ended = state.Binds()
		return state.Write(vfs.OS{}, p.path)
	}
	if guard.Archive != "" {
		state.Left = archivefile.Absolute(guard.Archive)
		fmt.Fprintf(p.c.Err, "note: %s has left the archive %s. Give its gateway a new, empty "+
			"--archive\n", p.path, salvage.NameOf(guard.Archive))
	}
	if guard.Archive == "" && !state.Binds() {
		return guard.Forget()
	}
	// The next archive need not have what this one had, and no entry may be dropped until it has.
	return errors.Join(dir.SetArchived(datadir.Archived{}), l.Internal().Coverage().Forget(),
		dir.SetArchive(""), guard.Forget(),
		tail.State{Left: state.Left}.Write(vfs.OS{}, p.path))
}

// planHold returns the signed mode change that holds the deadlines, or nil if none can be logged.
func (p *promotion) planHold(
	ctx context.Context, ledger *node.Ledger, o *overdue,
) (*juno.ModeChange, error) {
	// A hold is logged as a resume, which would end a halt. A halted ledger acts on no deadline.
	halted, err := isHalted(ctx, ledger)
	if err == nil && halted && o.pending && !o.held {
		err = confirmUnheld(p.c, p.yes, "a halted ledger cannot begin a hold, so end its halt "+
			"later with juno resume --hold-deadlines")
	}
	if err == nil && halted {
		fmt.Fprintf(p.c.Err, "note: the ledger is halted, and stays so until juno resume, which "+
			"also takes --hold-deadlines\n")
	}
	if err != nil || halted || o.held {
		return nil, err
	}
	if obstacle := holdObstacle(p.party, ledger.Membership(), o); obstacle != "" && !p.hold {
		return nil, confirmUnheld(p.c, p.yes, obstacle)
	}
	return p.approveHold(ledger.Membership())
}

// isHalted reports whether the ledger is halted, according to the directory or to a signed mode
// change in its archive.
func isHalted(ctx context.Context, ledger *node.Ledger) (bool, error) {
	halted, number, err := ledger.Halted(ctx)
	if err != nil {
		return false, err
	}
	own := halt.State{Halted: halted, Number: number}
	guard := ledger.Internal().Guard()
	state, err := guard.Last().NewestHalt(ctx, own, ledger.Membership())
	return state.Halted, err
}

// approveHold signs the change that holds the deadlines, with the keys of the directory.
func (p *promotion) approveHold(members *juno.EpochConfig) (*juno.ModeChange, error) {
	hold := &juno.ModeChange{HoldDeadlines: true, Nonce: nowMillis(), Reason: "promote"}
	keys, err := cosign.Approvers(p.path, members, p.party.Dir.NodeKey)
	for i := 0; err == nil && i < len(keys); i++ {
		err = keys[i].Try(func(key juno.PrivateKey) { hold.Approve(key, p.party.Dir.Genesis.ID()) })
	}
	return hold, err
}

// round archives the first entry of a directory that has stayed with its backup archive. Other
// directories that read that archive then refuse to start.
func (p *promotion) round(ctx context.Context, ledger *node.Ledger, address string) error {
	guard := ledger.Internal().Guard()
	if guard.Archive == "" && guard.IsExcludedFrom(ctx, address) {
		if err := guard.Continue(ctx, address); err != nil {
			return err
		}
	}
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return err
	}
	output := archiverOutput(p.c)
	output.Results = io.Discard
	a, err := archiver.New(ledger, archiver.Options{Address: address, Store: store, Output: output})
	if err != nil {
		return err
	}
	return a.RoundWhenUnlocked(ctx)
}
