package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
	"juno/wal"
)

var logVerb = cli.Verb{
	Name:    "log",
	Summary: "print the entries of a ledger's log",
	Help: `  juno log books --from 10 --through 20
  juno log books --json

Each line says what an entry records and who has signed it, as the SQL column log.description does.
The entries are read directly from the log files, so the ledger may be in use.

--through 20 includes entry 20, as juno restore --to 20 does.
` + sourceHelp,
	Args:  "DIR",
	Setup: setupLog,
}

// logRow is an entry as --json prints it.
type logRow struct {
	Index   juno.Index     `json:"log_index"`
	Term    string         `json:"term"`
	Time    string         `json:"committed_at"`
	Kind    string         `json:"kind"`
	Hash    string         `json:"hash"`
	Key     string         `json:"key_id,omitempty"`
	Request juno.RequestID `json:"request_id,omitempty"`
	Text    string         `json:"body,omitempty"`
	// Payload is set, in hexadecimal, for an entry that is not a command.
	Payload string `json:"payload,omitempty"`
	// Rules is set for an upgrade.
	Rules uint8 `json:"rules_version,omitempty"`
	// Description is as in the table log.
	Description string `json:"description"`
}

func setupLog(set *flag.FlagSet) cli.Action {
	from := set.Uint64("from", 0, "first index; 0 is the first retained entry")
	var end rangeEnd
	end.add(set)
	asJSON := set.Bool("json", false, "print one JSON object per line")
	ledger := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		to, err := end.exclusive(cli.GivenFlags(set))
		if err != nil {
			return err
		}
		if to != 0 && to <= max(*from, 1) {
			return cli.Usagef("--from %d --through %d: no entry is in between", *from, to-1)
		}
		ledger.path = words[0]
		return ledger.withDirectory(ctx, c, func(dir string) error {
			return printLog(ctx, c, dir, logRange{*from, to}, *asJSON)
		})
	}
}

// logRange is the range of entries [from, to) to print. A from of 0 means the first retained entry,
// and a to of 0 means the end of the log.
type logRange struct{ from, to uint64 }

func (r logRange) has(index juno.Index) bool {
	return uint64(index) >= r.from && (r.to == 0 || uint64(index) < r.to)
}

// check returns an error if the range is outside a log that has the entries (start, tip], because
// an empty output would look as if no such entries existed. The range may begin with the next entry
// to be written, and may end anywhere after the tip.
func (r logRange) check(start, tip juno.Index) error {
	begins := uint64(start) + 1
	if (r.from != 0 && r.from < begins) || (r.to != 0 && r.to <= begins && start > 0) {
		return fmt.Errorf("entries 1 to %d are not held here", start)
	}
	if r.from > uint64(tip)+1 {
		return fmt.Errorf("entry %d does not exist yet: the last one is %d", r.from, tip)
	}
	return nil
}

func printLog(ctx context.Context, c cli.Console, path string, r logRange, asJSON bool) error {
	if err := backend.WantEntries(path); err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(c.Out)
	encoder := json.NewEncoder(out)
	// People read this output too, so the arrow in transfer(a->b, 1%1) is not escaped.
	encoder.SetEscapeHTML(false)
	describer := newDescriber(ctx, c, dir)
	printed := func(e *juno.Chained) error {
		description := describer.describe(&e.Entry)
		if asJSON {
			return encoder.Encode(toLogRow(e, description))
		}
		_, err := fmt.Fprintf(out, "%8d  %s  %-10s  %s  (term %s, hash %s)\n", e.Index, e.Time,
			e.Type, juno.Clean(description), e.Term, e.Hash.Short())
		return err
	}
	// A part of the log is found through its index. The whole log, or the rest of a range in which
	// seek has met damage, is read by scan.
	whole := r == logRange{}
	if !whole {
		err = r.seek(c, dir, printed)
	}
	if whole || errors.Is(err, wal.ErrCorrupt) {
		err = r.scan(c, dir, printed)
	}
	return errors.Join(err, out.Flush(), describer.close())
}

// seek prints the range by using the log's index. It advances r.from with each entry, so that scan
// can continue there if seek meets damage.
func (r *logRange) seek(c cli.Console, dir *datadir.Directory, printed entryPrinter) error {
	log, err := wal.OpenReader(vfs.OS{}, dir.LogPath(), dir.Genesis.ID())
	if err != nil {
		return err
	}
	defer log.Close()
	start, end := log.Start().Index, log.Tip().Index+1
	if err := r.check(start, end-1); err != nil {
		return err
	}
	r.noteStart(c, start)
	from, to := max(juno.Index(r.from), start+1), min(cmp.Or(juno.Index(r.to), end), end)
	for e, err := range log.Chain(from, to) {
		if err == nil {
			err = printed(&e)
		}
		if err != nil {
			return err
		}
		r.from = uint64(e.Index) + 1
	}
	return nil
}

type entryPrinter func(*juno.Chained) error

// noteStart prints a note if the range has no --from and the log has dropped the entries up to
// start.
func (r logRange) noteStart(c cli.Console, start juno.Index) {
	if start > 0 && r.from == 0 {
		fmt.Fprintf(c.Err, "note: entries 1 to %d are not held here\n", start)
	}
}

// scan prints the range while it verifies the whole log from its beginning. It therefore prints the
// entries up to any damage.
func (r logRange) scan(c cli.Console, dir *datadir.Directory, printed entryPrinter) error {
	begun := false
	options := wal.VerifyOptions{
		FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: dir.Genesis.ID(), Workers: 1,
		Visit: func(entries []juno.Chained) error {
			if !begun && len(entries) > 0 {
				begun = true
				// The end of the log is not known yet, so the range is checked here only against
				// the beginning of the log.
				if err := r.check(entries[0].Index-1, math.MaxInt64); err != nil {
					return err
				}
			}
			for i := range entries {
				if !r.has(entries[i].Index) {
					continue
				}
				if err := printed(&entries[i]); err != nil {
					return err
				}
			}
			return nil
		},
	}
	report, err := wal.Verify(options)
	if errors.Is(err, wal.ErrCorrupt) && !begun {
		// Verify has met the damage before it passed on any entry. Salvage passes on the entries
		// before the damage, which may be the only copies left.
		err = cmp.Or(wal.Salvage(options), err)
	}
	if err == nil {
		err = r.check(report.Start.Index, report.Tip.Index)
	}
	if err == nil {
		r.noteStart(c, report.Start.Index)
	}
	return err
}

func toLogRow(e *juno.Chained, description string) logRow {
	row := logRow{
		Index: e.Index, Term: e.Term.String(), Time: e.Time.String(),
		Kind: e.Type.String(), Hash: e.Hash.String(), Description: description,
	}
	if e.Type != juno.EntryCommand {
		row.Payload = hex.EncodeToString(e.Payload)
		if e.Type == juno.EntryMode {
			if change, err := juno.ParseModeChange(e.Payload); err == nil {
				row.Rules = change.Rules
			}
		}
		return row
	}
	if command, err := juno.ParseCommand(e.Payload); err == nil {
		row.Key, row.Request, row.Text = command.Key.String(), command.Request, command.Text
	}
	return row
}
