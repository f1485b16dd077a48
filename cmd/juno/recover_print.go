package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/admin/enrol"
	"juno/internal/admin/successor"
	"juno/internal/cli"
	"juno/internal/directory/recovery"
	"juno/internal/recovery/salvage"
)

func printSources(c cli.Console, all []*successor.Source) {
	for _, s := range all {
		fmt.Fprintf(c.Out, "%s: certified up to entry %d, in epoch %d", s.Source, s.Pos.Index,
			s.Members.Epoch)
		if s.Start > 0 {
			fmt.Fprintf(c.Out, "; lacks entries 1 to %d", s.Start)
		}
		if s.Held > s.Pos.Index {
			fmt.Fprintf(c.Out, "; holds uncertified entries up to %d", s.Held)
		}
		fmt.Fprintln(c.Out)
	}
}

// printHead prints the entry after which the ledger would continue, and which entries may be lost.
// It reports whether it has named entries that will be lost.
func printHead(
	c cli.Console, dir *datadir.Directory, h *recovery.Head, all []*successor.Source,
) (loses bool) {
	fmt.Fprintf(c.Out, "head: %d/%s", h.Pos.Index, h.Pos.Hash)
	if h.Pos.Index > 0 {
		fmt.Fprintf(c.Out, ", of %s", h.Time)
	}
	fmt.Fprintf(c.Out, ", from %s\n", h.Source)
	fmt.Fprintln(c.Out, "may be lost: every entry after the head, including changes of keys and "+
		"administrators.")
	// held is the last entry that any source has, with or without a certificate. damaged is the
	// last entry that a source has lost to damage after its own head. backups names the sources
	// that may have lost the end of their log, and so say as little about the newest entries as a
	// backup does.
	var damaged, held juno.Index
	backups := ""
	for _, s := range all {
		damaged, held = max(damaged, s.Damaged), max(held, s.Held)
		if s.TailLost {
			backups += fmt.Sprintf(" %s counts as a backup.", s.Source)
		}
	}
	known, err := dir.Epochs()
	// Print the most certain statement about a loss.
	switch {
	// The directory has the proof of a change of the membership that the head does not include.
	case err == nil && len(known) > len(h.Epochs):
		fmt.Fprintf(c.Err, "warning: entries are lost for certain: %s knows that entry %d, a "+
			"membership change, was committed\n", dir.Path, known[len(known)-1].Entry.Index)
	case damaged > h.Pos.Index:
		fmt.Fprintf(c.Out, "DAMAGED: %s may have been acknowledged, and will be lost: look for "+
			"another source.\n", salvage.Entries(h.Pos.Index+1, damaged))
	// A single voter acknowledges entries before it certifies them, so its uncertified entries
	// count too.
	case held > h.Pos.Index && len(h.Members.Voters) == 1:
		fmt.Fprintf(c.Out, "UNCERTIFIED: %s may have been acknowledged, and will be lost: list "+
			"them with juno log SOURCE --from %d.\n", salvage.Entries(h.Pos.Index+1, held),
			h.Pos.Index+1)
	default:
		fmt.Fprintf(c.Out, "No acknowledged entry is lost if the directories, not backups, of at "+
			"least %d correct voters of the %d are among the parties' sources.%s\n", h.Survivors,
			len(h.Members.Voters), backups)
		return false
	}
	return true
}

// printRecovery shows everything that an administrator approves. It returns the result of
// printHead.
func printRecovery(
	c cli.Console, dir *datadir.Directory, p *successor.Plan, sources []*successor.Source,
) (loses bool) {
	loses = printHead(c, dir, p.Head, sources)
	if slices.ContainsFunc(sources, hasOtherEngine) {
		fmt.Fprintln(c.Err, "note: a recovered ledger leaves CometBFT, and runs with juno server")
	}
	fmt.Fprintf(c.Out, "old ledger: %s\nnew ledger: %s\n", dir.Genesis.ID(), p.Genesis.ID())
	for i, r := range p.Nodes {
		fmt.Fprintf(c.Out, "  %s is %s at %s, %s\n", juno.NodeID(i+1), r.Name,
			juno.Clean(r.Address), enrol.Fingerprint(r.Public))
	}
	for _, a := range p.Head.Members.Admins {
		fmt.Fprintf(c.Out, "  administrator %s stays, %s\n", juno.Clean(a.Name),
			enrol.Fingerprint(a.Public))
	}
	printRecoveryMode(c, p.Head.Mode)
	printWarnings(c, enrol.Warnings(&p.Recovery().Change.Next))
	return loses
}

func printApprovals(
	c cli.Console, dir *datadir.Directory, p *successor.Plan, names []string, file string,
) {
	want := p.Head.Members.AdminThreshold
	fmt.Fprintf(c.Out, "approved by %s: %d of the %d needed; written to %s\n",
		juno.Clean(strings.Join(names, ", ")), len(names), want, file)
	if len(names) < want {
		fmt.Fprintf(c.Out, "next: another administrator runs this command with its own sources, "+
			"a new FILE, and --with %s\n", file)
		return
	}
	transport := ""
	if s, err := dir.Settings(os.LookupEnv); err == nil && s.Transport != juno.TransportZeroMQ {
		transport = " --transport " + string(s.Transport)
	}
	fmt.Fprintf(c.Out, "next, at every party:\n"+
		"  juno recover adopt DIR %s --ledger %s   for every old directory\n"+
		"  juno join NODEDIR %[1]s --ledger %[2]s --key FILE%[3]s\n"+
		"  juno recover seed NODEDIR SOURCE   where a source has the head\n",
		file, p.Genesis.ID(), transport)
}

var errLostEntries = errors.New("entries of the superseded ledger were lost: tell their clients")

// printLost compares a source of a predecessor with the recovery that ended it. It returns an error
// if the source has certified entries that the successor lacks.
func printLost(ctx context.Context, c cli.Console, r *juno.Recovery, s *successor.Source) error {
	lost, err := s.Lost(ctx, r)
	var fork juno.Index
	// Without the recovery's head, the source's log cannot show for certain which of its entries
	// were kept. Its archive may still prove that it has forked.
	if !lost.HasHead {
		fork = forkFromArchive(ctx, c, s.Source)
	}
	switch {
	case err != nil:
		return err
	case fork > 0:
		fmt.Fprintf(c.Out, "%s: entries %d to %d differ from its archive, may have been "+
			"acknowledged, and are NOT in a ledger that was recovered from there; list them with "+
			"juno log %[1]s --from %[2]d\n", s.Source, fork, s.Pos.Index)
		err = errLostEntries
	case lost.From == 0:
		fmt.Fprintf(c.Out, "%s has no certified entry that the recovered ledger lacks\n", s.Source)
	default:
		fmt.Fprintf(c.Out, "%s: entries %d to %d are certified, may have been acknowledged, and "+
			"are NOT in the recovered ledger; list them with juno log %[1]s --from %[2]d\n",
			s.Source, lost.From, lost.To)
		err = errLostEntries
	}
	if from := max(s.Pos.Index, r.Change.Head.Index) + 1; s.Held >= from {
		fmt.Fprintf(c.Out, "%s: entries %d to %d are not recovered either; it has no certificate "+
			"for them, but another node may have\n", s.Source, from, s.Held)
	}
	// The source has a lost entry that is newer than the recovery, so the old ledger kept running.
	if lost.Time > r.Time {
		fmt.Fprintf(c.Out, "%s: SECOND HISTORY: the old ledger went on until %s, after its "+
			"recovery at %s\n", s.Source, lost.Time, r.Time)
	}
	return err
}

// hasOtherEngine reports whether a source is the directory of a node that used another consensus
// engine than Juno's own, such as juno-comet.
func hasOtherEngine(s *successor.Source) bool {
	return s.Engine != "" && s.Engine != datadir.OwnEngine
}
