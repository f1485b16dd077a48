package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/db/audit"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/books/dataset"
	"juno/internal/books/handover"
	"juno/internal/cli"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/backend"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

var verifyVerb = cli.Verb{
	Name:    "verify",
	Args:    "PATH...",
	Summary: "verify a ledger, export, snapshot, receipt, archive or dataset offline",
	Help: `  juno verify books                 a ledger directory, even in use
  juno verify books.juno --ledger 3fa0…     an export of the ledger with this hash
  juno verify books/snapshots/00000000000000001000.manifest
  juno verify receipt.json --ledger 3fa0…   was this command applied in that ledger?
  juno verify old.json --genesis books      is this receipt's entry in the recovered ledger?
  juno verify books --known 812/77c1…       require the head from an earlier run
  juno verify books --against march.juno    is the history of that older export intact?
  juno verify audit-2026 --ledger 3fa0…     a folder that juno audit wrote, or its zip file
  juno verify audit-2026 audit-2027 --ledger 3fa0…      a chain of packages, oldest first
  juno verify audit-2026 --against books    run its queries again
  juno verify receipt.json --against copy --ledger 3fa0…     does it match your own copy?
  juno verify s3://bucket/ledgers --ledger 3fa0…        an archive
  juno verify data --against books          a dataset, row by row; books is verified first
  juno verify receipt.json --ledger 3fa0… --witness KEY      see juno help witness

Anybody can create a ledger, so --ledger must name the one that you mean. Get its hash from a source
that you trust, and not with the file. --unpinned accepts any ledger. A directory with its own keys
needs neither flag, whether it is PATH or the value of --against or --genesis.

The receipt of a command passes only if it proves that the command was applied. --any-result also
accepts a refusal, and a receipt without a result. A directory that another copy has replaced fails.

Record the head that each run reports, and pass it to the next with --known. Anyone who obtains
enough old node keys can sign another history, but not one that contains a known entry. --known also
detects truncation before that entry. A default export, a receipt or a package seldom has that
entry's hash, and the report then says "cannot tell". To decide, use --against with a ledger that
has both the known entry and the entry that you verify.

Exit code 0: verified, up to the head that is reported; later entries are counted, and skipped
checks are listed. 3: verification failed, or the input lacks the data to decide a check; the report
names the first bad entry with the expected and actual values, or what is missing. 1: the input
could not be read.

Queries are answered from the folder state/, so that folder is compared with a replay of the log.
The replay needs up to three times the size of state/ in TMPDIR; --state=false skips that. A flag
that does not apply to PATH is an error.

A directory fails if it relies on an archive for the entries that its log has dropped, and that
archive is out of reach or has lost them. The archive of a recovered ledger fails if the files of
its predecessor are faulty or absent. --earlier=false skips these two checks.
`,
	Setup: setupVerify,
}

// verifyCall holds the flags of one run of juno verify.
type verifyCall struct {
	set                          *flag.FlagSet
	state, earlier               bool
	from, to                     uint64 // to is exclusive; checkFlags takes it from end
	end                          rangeEnd
	memory                       func() int64
	hashOnly, signatures, replay bool
	unpinned, anyResult          bool
	ledger                       *string
	known                        *texts
	format, against, genesis     string
	witnesses                    witnessFlags
	// manifest is the manifest of a dataset in a bucket, once kindOfURL has read it.
	manifest *dataset.Manifest
}

// memoryFlag adds --memory, which limits the size of a state from an untrusted source. The returned
// function gives the limit in bytes, or 0 if the flag was not given.
func memoryFlag(set *flag.FlagSet) func() int64 {
	memory := set.Uint64("memory", files.StateBytesDefault>>30,
		"memory for the replay, in `GiB`; if given, also the largest state in an export")
	return func() int64 {
		if !cli.GivenFlags(set)["memory"] {
			return 0
		}
		// The cap keeps the conversion to bytes from overflowing.
		return int64(min(*memory, 1<<20) << 30)
	}
}

func setupVerify(set *flag.FlagSet) cli.Action {
	v := verifyCall{set: set}
	set.Uint64Var(&v.from, "from", 0, "first index to report on; 0 is the first retained entry")
	v.end.add(set)
	v.memory = memoryFlag(set)
	set.BoolVar(&v.hashOnly, "hash-only", false,
		"check only the hash chain, the membership and the newest certificate")
	set.BoolVar(&v.signatures, "signatures", true, "check every client signature")
	set.BoolVar(&v.replay, "replay", true,
		"replay the log and compare the state hashes")
	set.BoolVar(&v.state, "state", true, "compare state/ of a directory with the replay")
	set.BoolVar(&v.earlier, "earlier", true,
		"require the archive of a shortened log, and the predecessor of a recovered archive")
	v.ledger = ledgerFlag(set, "require the ledger with this `hash`")
	set.BoolVar(&v.unpinned, "unpinned", false, "accept any ledger, even a forger's")
	set.BoolVar(&v.anyResult, "any-result", false,
		"accept the receipt of a command that was refused, or that has no result")
	v.known = knownFlag(set)
	set.StringVar(&v.against, "against", "",
		"compare history and rows with this `source`, which is verified first: a directory, an "+
			"export, an archive, or a cluster by its clients' directory")
	set.StringVar(&v.genesis, "genesis", "",
		"require a receipt's entry to be in the recovered ledger of this `genesis` or directory")
	set.StringVar(&v.format, "format", "text", "text, or json: one record for each check")
	v.witnesses.add(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		return v.run(ctx, c, words)
	}
}

// run verifies the paths. With --against, it first verifies that other ledger, and looks up the
// known entries there.
func (v *verifyCall) run(ctx context.Context, c cli.Console, paths []string) error {
	if err := checkPackages(paths); err != nil {
		return err
	}
	path := paths[0]
	want, err := v.requirements()
	if err != nil {
		return err
	}
	if v.format != "text" && v.format != "json" {
		return cli.Usagef("--format %q: want text or json", v.format)
	}
	kind, err := v.kindOf(ctx, path)
	if err != nil {
		return err
	}
	if err := v.checkFlags(kind, path); err != nil {
		return err
	}
	if err := v.checkPin(ctx, kind, path); err != nil {
		return err
	}
	if v.against == "" {
		return v.check(ctx, c, kind, paths, want)
	}
	pinned := want.pinned
	// A receipt may belong to a predecessor of the ledger of --against, so the hash of --ledger is
	// not required of that ledger. This loses nothing: that ledger must have the receipt's
	// position, whose hash also covers the receipt's ledger. The exception is an archive, which can
	// hold both ledgers, and needs the hash to choose one.
	if kind == kindReceipt && salvage.KindOf(v.against) != salvage.Archive {
		pinned = juno.ClusterID{}
	}
	return v.withAgainst(ctx, c, pinned, func(other *otherLedger) (err error) {
		want.against = other
		if want.known, err = other.resolveKnown(want.known); err != nil {
			return refuse(c, other.path, err, v.format)
		}
		return v.check(ctx, c, kind, paths, want)
	})
}

// requirements parses the flags that put conditions on the path, except for --against and
// --genesis.
func (v *verifyCall) requirements() (want requirements, err error) {
	if want.pinned, err = parsePin(*v.ledger); err != nil {
		return want, err
	}
	if want.known, err = parseKnown(*v.known); err != nil {
		return want, err
	}
	want.witnesses, err = v.witnesses.wanted()
	return want, err
}

// check verifies paths of any kind, and prints the report.
func (v *verifyCall) check(
	ctx context.Context, c cli.Console, kind pathKind, paths []string, want requirements,
) error {
	path := paths[0]
	switch kind {
	case kindDataset:
		return v.verifyDataset(ctx, c, path, want)
	case kindAudit:
		return v.verifyAudit(ctx, c, paths, want)
	case kindReceipt:
		return v.verifyReceipt(ctx, c, path, want)
	}
	o := files.Options{
		Pinned: want.pinned, AlsoKnown: want.known, Witnesses: want.witnesses,
		HashOnly: v.hashOnly, SkipSignatures: !v.signatures, SkipReplay: !v.replay,
		From: juno.Index(v.from), To: juno.Index(v.to),
		StateBytesMax: v.memory(), CompareState: v.comparesState(),
	}
	if err := v.witnesses.checkpoints(kind, path, &o); err != nil {
		return err
	}
	started := time.Now()
	verdict, err := v.verdict(ctx, c, kind, path, o)
	if err != nil {
		return err
	}
	passing := func(known ...juno.Pos) (*verify.Verdict, error) {
		return v.verifyPath(ctx, c, kind, path, files.Options{
			Pinned: o.Pinned, AlsoKnown: known, HashOnly: true, StateBytesMax: o.StateBytesMax,
		})
	}
	if err := want.against.extend(verdict, passing); err != nil {
		return refuse(c, path, err, v.format)
	}
	// A ledger's directory gets further checks, which its log cannot decide: whether its keys can
	// sign, whether the archive has the entries that the log has dropped, and whether it is out of
	// date.
	if dir, err := datadir.Open(path); err == nil && verdict.Verified() {
		warnOfKeys(ctx, c, dir)
		if verdict.Start.Index > 0 && v.earlier {
			if err := checkCoverage(ctx, c, path); err != nil {
				return refuse(c, path, err, v.format)
			}
		}
		warnOutdated(c, path)
	}
	return report(c, path, kind, verdict, v.format, time.Since(started))
}

// verdict verifies a path that has a log or a state. If there is no verdict, the error says why, or
// is the exit code of a refusal that was printed.
func (v *verifyCall) verdict(
	ctx context.Context, c cli.Console, kind pathKind, path string, o files.Options,
) (*verify.Verdict, error) {
	label := "verifying, KiB"
	if salvage.KindOf(path) == salvage.Archive {
		label = "verifying, entries"
	}
	bar := startPhase(c, label)
	o.Progress = func(done, total int64) { bar.report(int(done>>10), int(total>>10)) }
	verdict, err := v.verifyPath(ctx, c, kind, path, o)
	bar.stop()
	// These errors mean that the input is invalid, incomplete, too new or not the expected one,
	// which is a failed verification. An error that merely prevents reading it has another exit
	// code.
	if errors.Is(err, snapshot.ErrCorrupt) || errors.Is(err, juno.ErrMalformed) ||
		errors.Is(err, wal.ErrCluster) || errors.Is(err, verify.ErrPin) ||
		errors.Is(err, verify.ErrEvidence) || errors.Is(err, juno.ErrNewer) ||
		errors.Is(err, salvage.ErrKind) || errors.Is(err, archive.ErrGap) {
		return nil, refuse(c, path, err, v.format)
	}
	if err == nil && kind == kindDirectory {
		noteFence(ctx, c, path, verdict)
	}
	if err == nil && kind == kindDirectory && verdict.Verified() {
		if fault := checkStateKept(c, path); fault != nil {
			return nil, refuse(c, path, fault, v.format)
		}
	}
	if errors.Is(err, audit.ErrMemory) {
		return nil, fmt.Errorf("%w; --memory raises that, and with --replay=false "+
			"--signatures=false it takes none", err)
	}
	return verdict, err
}

// refuse prints why a path could not be verified, and returns the exit code of a failed
// verification. For example, the path belongs to another ledger or a later release, is malformed,
// or lacks the data that would decide a check.
func refuse(c cli.Console, path string, err error, format string) error {
	problem, newer := juno.Clean(err.Error()), errors.Is(err, juno.ErrNewer)
	switch {
	case format == "json":
		_ = printJSON(c.Out, struct {
			Problem   string `json:"problem"`
			Verified  bool   `json:"verified"`
			Lost      bool   `json:"lost,omitempty"`
			Newer     bool   `json:"newer,omitempty"`
			Undecided bool   `json:"undecided,omitempty"`
		}{
			Problem: problem, Lost: errors.Is(err, verify.ErrLost), Newer: newer,
			Undecided: isUndecided(err),
		})
	case isUndecided(err):
		fmt.Fprintf(c.Out, "%s: NOT verified: %s\n", path, problem)
	case errors.Is(err, salvage.ErrKind):
		fmt.Fprintf(c.Out, "NOT verified: %s\n", problem)
	case newer:
		fmt.Fprintf(c.Out, "NEWER %s, NOT verified: %s\n", path, problem)
	default:
		fmt.Fprintf(c.Out, "BAD  %s: %s\n", path, problem)
	}
	return cli.ExitVerify
}

// isUndecided reports whether a verification has failed although nothing wrong was found.
func isUndecided(err error) bool {
	return errors.Is(err, known.ErrUndecided) || errors.Is(err, verify.ErrUndecided)
}

func printJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// pathKind is the kind of thing that juno verify is given.
type pathKind int

const (
	kindDirectory pathKind = iota
	kindExport
	kindSnapshot
	kindReceipt
	kindDataset
	kindArchive
	kindAudit
)

// kindOf determines the kind of a path from its contents, except that a snapshot is recognized by
// its extension.
func (v *verifyCall) kindOf(ctx context.Context, path string) (pathKind, error) {
	if strings.Contains(path, "://") {
		return v.kindOfURL(ctx, path)
	}
	info, err := os.Stat(path)
	if err != nil {
		return 0, salvage.Explain(path)
	}
	// An audit package is recognized first. Otherwise a valid ledger that was put into its folder
	// would be verified in place of its files.
	if handover.Is(path) {
		return kindAudit, nil
	}
	_, errManifest := os.Stat(filepath.Join(path, dataset.ManifestName))
	switch kind := salvage.KindOf(path); {
	// A directory with a log is verified as a ledger, even if it also has a dataset's manifest.
	case errManifest == nil && !hasLog(path):
		return kindDataset, nil
	case kind == salvage.Directory:
		return kindDirectory, nil
	case kind == salvage.Archive:
		return kindArchive, nil
	case kind == salvage.Export:
		return kindExport, nil
	case !info.Mode().IsRegular():
		return 0, salvage.Explain(path)
	case strings.HasSuffix(path, ".manifest"), strings.HasSuffix(path, ".state"):
		return kindSnapshot, nil
	case info.Size() == 0 && !strings.HasSuffix(path, exportSuffix):
		return 0, fmt.Errorf("%s is empty: %w", path, io.EOF)
	}
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	if isReceipt(f) {
		return kindReceipt, nil
	}
	// Any other file is passed on as an export, and verifyPath explains why it is none.
	return kindExport, nil
}

// hasLog reports whether a directory has a ledger's genesis and log.
func hasLog(path string) bool {
	dir, err := datadir.Open(path)
	if err == nil {
		_, err = os.Stat(dir.LogPath())
	}
	return err == nil
}

// kindOfURL determines whether a bucket holds a dataset or an archive. It is a dataset if it has a
// manifest, even a malformed one, which verifyDataset then reports.
func (v *verifyCall) kindOfURL(ctx context.Context, path string) (pathKind, error) {
	at, err := objects.Open(path, vfs.OS{})
	if err != nil {
		return 0, err
	}
	v.manifest, err = dataset.Read(ctx, at)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return kindArchive, nil
	case err != nil && !errors.Is(err, dataset.ErrManifest):
		return 0, err
	}
	return kindDataset, nil
}

// verifyPath runs the verifier for a directory, an archive, a snapshot or an export.
func (v *verifyCall) verifyPath(
	ctx context.Context, c cli.Console, kind pathKind, path string, o files.Options,
) (*verify.Verdict, error) {
	if kind == kindArchive {
		return verifyArchive(ctx, c, path, o, v.earlier)
	}
	o.Pinned = cmp.Or(o.Pinned, verify.Unpinned) // checkPin has decided whether that is allowed
	switch kind {
	case kindDirectory:
		if err := backend.WantEntries(path); err != nil {
			return nil, err
		}
		return files.Directory(ctx, path, o)
	case kindSnapshot:
		return files.Snapshot(ctx, path, o)
	}
	if salvage.KindOf(path) != salvage.Export {
		return nil, salvage.Explain(path)
	}
	if err := refuseLaterPart(ctx, path); err != nil {
		return nil, err
	}
	return files.Export(ctx, path, o)
}

// report prints the findings and turns them into an exit code.
func report(
	c cli.Console, path string, kind pathKind, v *verify.Verdict, format string,
	took time.Duration,
) error {
	switch {
	case format == "json":
		record := struct {
			verify.VerdictRecord
			Undecided bool `json:"undecided,omitempty"`
		}{v.Record(), known.Undecided(v.Findings) != nil}
		if err := printJSON(c.Out, record); err != nil {
			return err
		}
	default:
		wrong := printFindings(c.Out, v.Findings)
		// v.Missing names something that is not proven, even if nothing wrong was found in it. For
		// example, state/ could not be compared, or the history begins with a state that only one
		// node claims.
		if errors.Is(v.Missing, files.ErrNotCompared) {
			fmt.Fprintf(c.Out, "BAD unchecked  %s; --state=false skips this check\n",
				juno.Clean(v.Missing.Error()))
		} else if errors.Is(v.Missing, takeover.ErrFenced) {
			fmt.Fprintf(c.Out, "BAD fenced     the entries up to %d/%s are intact, but the ledger "+
				"has gone on elsewhere\n", v.Head().Index, v.Head().Hash)
		} else if v.Missing != nil {
			fmt.Fprintf(c.Out, "BAD claimed    %s\n", juno.Clean(v.Missing.Error()))
		}
		took = took.Round(time.Millisecond)
		if wrong {
			fmt.Fprintf(c.Out, "%s: NOT what was written and signed, ledger %s (%s)\n", path,
				v.Ledger,
				took)
		} else {
			if kind == kindExport && errors.As(v.Missing, new(*verify.ClaimError)) {
				fmt.Fprintf(c.Out, "not proven: nothing wrong was found, but no quorum has "+
					"certified the state. %s\n", unprovenExportAdvice)
			}
			if kind == kindExport && v.Start.Index > 0 {
				fmt.Fprintf(c.Out, "not included: the entries up to %d; an export that is made "+
					"with --whole has them\n", v.Start.Index)
			}
			fmt.Fprint(c.Out, v.Recoveries)
			// The verdict rests on an assumption unless the history contains a known entry. Without
			// witnesses, the hint names the flag that removes it.
			if assumed := v.Assumed(); assumed != "" {
				if v.Witnessed == nil {
					assumed += " (--known)"
				}
				fmt.Fprintf(c.Out, "assumed: %s\n", assumed)
			}
			fmt.Fprintf(c.Out, "%s: %s, in %s\n", path, v.Summary(), took)
		}
	}
	if !v.Verified() {
		return cli.ExitVerify
	}
	return nil
}
