package dataset

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"runtime"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/keys/signing"
	"juno/internal/sys/workers"
	"juno/internal/write/typed"
)

const (
	// EntriesPerFileDefault gives files of some tens of megabytes. A query then has few files to
	// open, and the newest file is still small enough to be copied by every update.
	EntriesPerFileDefault = 250_000
	// decimalsMin is the smallest default scale of the DECIMAL columns. The scale is fixed when a
	// dataset is created, and should also fit currencies that are created later.
	decimalsMin = 9
	suffix      = ".parquet"
)

// Tables are the log tables that a dataset has by default. A new dataset also has the table
// callers, if the ledger's rules have callers.
var Tables = []string{
	"log", "commands", "transfers", "postings", "accounts_history", "events", journalTable,
}

const (
	callersTable = "callers"
	journalTable = "journal"
	// journalColumns are the columns of the table journal that a dataset has. Among others, they
	// leave out reversed_by, refunded and the tags that were set later. Later entries change those
	// values, and a full file is never written again.
	journalColumns = "log_index, actor, reference, date, memo, original_tags AS tags, reverses, " +
		"committed_at, reverses_reference, entry, captures_reference, captures_actor"
)

// stateTables are the state tables that every dataset has.
var stateTables = []string{"accounts", "currencies"}

// Ledger is where the rows come from.
type Ledger interface {
	// Certified returns the newest entry that Receipt can prove; 0 if there is none.
	Certified(ctx context.Context) (juno.Index, error)
	// Query starts one SQL statement.
	Query(ctx context.Context, q juno.Query) (juno.Rows, error)
	// Receipt returns the proof of an entry as one JSON document.
	Receipt(ctx context.Context, index juno.Index) ([]byte, error)
}

// Options say what Update writes, and where.
type Options struct {
	Ledger Ledger
	ID     juno.ClusterID // the ledger's id
	To     objects.Store
	// Key signs the manifest. If it is nil, the manifest is not signed.
	Key      *juno.PrivateKey
	Software string

	// The next four fields are fixed when a dataset is created. A zero value means the default for
	// a new dataset, and the stored value for an existing one.

	From           juno.Index // first entry
	EntriesPerFile uint64
	Decimals       int
	Tables         []string

	// AsOf are indexes at which the balances are written, too.
	AsOf []juno.Index
	// Progress, if not nil, gets the number of entries written and their total.
	Progress juno.Progress
}

// Update adds the entries that the dataset lacks, up to the ledger's newest proven entry, and
// returns the manifest. If it is interrupted, the next call resumes. The exception is a call that
// must first verify the dataset (see adopt), and finds files that are ahead of the manifest.
func Update(ctx context.Context, o Options) (*Manifest, error) {
	certified, err := o.Ledger.Certified(ctx)
	if err != nil {
		return nil, err
	}
	u := &updater{Options: o}
	if err := u.begin(ctx, certified); err != nil {
		return nil, err
	}
	// A ledger shows no state inside an atomic batch, so move each index to the end of its batch.
	u.AsOf = slices.Clone(o.AsOf)
	for i, at := range u.AsOf {
		// An error is ignored here, because writing the file meets it again.
		if last, err := wholeAt(ctx, o.Ledger, at); err == nil {
			u.AsOf[i] = last
		}
	}
	u.AsOf = slices.Compact(slices.Sorted(slices.Values(u.AsOf)))
	first := u.manifest.Head.Index + 1
	// Check the existing manifest only if a new one will be signed.
	if first <= certified || len(u.moments()) > 0 {
		if err := u.adopt(ctx); err != nil {
			return nil, err
		}
	}
	// Each step writes some files and a manifest. It begins at the start of the file that has the
	// entry next, because a file that is not full is replaced as a whole.
	for next := first; next <= certified; next = u.manifest.Head.Index + 1 {
		begin := u.manifest.fileOf(next)
		from, to := max(u.manifest.From, begin), begin+u.manifest.stepEntries()
		last, err := wholeAt(ctx, o.Ledger, min(to-1, certified))
		to = last + 1
		var state []string
		if err == nil {
			state, err = stateTablesAt(ctx, o.Ledger, last)
		}
		if err == nil {
			err = u.write(ctx, u.entries(from, to, state))
		}
		if err != nil {
			return nil, cmp.Or(u.checkHeld(ctx, from), err)
		}
		if o.Progress != nil {
			o.Progress(int(to-first), int(certified+1-first))
		}
	}
	if moments := u.moments(); len(moments) > 0 {
		return u.manifest, u.write(ctx, moments)
	}
	return u.manifest, nil
}

// stepFilesMax bounds the files of one table that are open at a time.
const stepFilesMax = 64

// stepEntries returns how many entries are written before the next manifest. Each manifest needs
// new files of the state tables, which grow with the history. A step therefore has about as many
// entries as those tables have rows, but at least one file and at most stepFilesMax. Otherwise the
// work of a long run would grow quadratically.
func (m *Manifest) stepEntries() juno.Index {
	var rows uint64
	for _, table := range slices.Concat(stateTables, pendingTables) {
		if at := m.find(table + suffix); at >= 0 {
			rows += uint64(m.Files[at].Rows)
		}
	}
	return juno.Index(min(1+rows/m.EntriesPerFile, stepFilesMax) * m.EntriesPerFile)
}

// updater is one call of Update.
type updater struct {
	Options
	manifest *Manifest
	tables   []string
}

// begin reads the manifest and checks it against the options, or creates the manifest of a new
// dataset.
func (u *updater) begin(ctx context.Context, certified juno.Index) error {
	m, err := known(ctx, u.To)
	if err != nil {
		return fmt.Errorf("dataset %s: %w", u.To, err)
	}
	if m == nil {
		return u.create(ctx, certified)
	}
	u.manifest = m
	u.tables = m.tables()
	wanted := slices.Sorted(slices.Values(u.Tables))
	switch {
	case m.Ledger != u.ID:
		return fmt.Errorf("dataset %s is of ledger %s, not of %s: write to another place", u.To,
			m.Ledger, u.ID)
	case u.From != 0 && u.From != m.From,
		u.EntriesPerFile != 0 && u.EntriesPerFile != m.EntriesPerFile,
		u.Decimals != 0 && u.Decimals != m.Decimals,
		wanted != nil && !slices.Equal(wanted, u.tables):
		return fmt.Errorf("dataset %s begins with entry %d and has %d entries a file, %d "+
			"decimals, tables %s: write another one to change that", u.To, m.From,
			m.EntriesPerFile, m.Decimals, strings.Join(u.tables, ", "))
	case m.Head.Index > certified:
		return fmt.Errorf("dataset %s goes up to entry %d, the ledger is proven up to %d: is it "+
			"an old copy of it?", u.To, m.Head.Index, certified)
	}
	return u.continues(ctx)
}

// continues checks that the ledger has the entry that the dataset ends with, with the same hash. A
// ledger that was restored from an older copy and then written to has another history.
func (u *updater) continues(ctx context.Context) error {
	head := u.manifest.Head
	hash, err := hashAt(ctx, u.Ledger, head.Index)
	if err == nil && hash != head.Hash {
		return fmt.Errorf("dataset %s has another history: its entry %d is not that of the "+
			"ledger; write to another place", u.To, head.Index)
	}
	return err
}

// hashAt returns the chain hash of an entry; zero if the ledger has no such entry.
func hashAt(ctx context.Context, l Ledger, at juno.Index) (juno.Hash, error) {
	rows, err := l.Query(ctx, juno.Query{
		Text: "SELECT hash FROM log WHERE log_index = ?", Args: juno.Args(juno.IndexValue(at)),
	})
	if err != nil {
		return juno.Hash{}, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return juno.Hash{}, rows.Err()
	}
	return juno.ParseHash(row[0].Text)
}

// create sets u.manifest and u.tables for a new dataset, from the options and their defaults. It
// writes nothing.
func (u *updater) create(ctx context.Context, certified juno.Index) error {
	if certified == 0 {
		return errors.New("no entry is proven yet: there is nothing to write")
	}
	if u.Decimals < 0 || u.Decimals > decimalDigitsMax {
		return fmt.Errorf("%d decimals: want 1 to %d", u.Decimals, decimalDigitsMax)
	}
	u.manifest = &Manifest{
		Ledger: u.ID, From: max(u.From, 1), EntriesPerFile: u.EntriesPerFile, Decimals: u.Decimals,
	}
	if u.manifest.EntriesPerFile == 0 {
		u.manifest.EntriesPerFile = EntriesPerFileDefault
	}
	// The refusal comes before the first write, so that it leaves no empty folders.
	if err := u.checkHeld(ctx, u.manifest.From); err != nil {
		return err
	}
	u.manifest.Head.Index = u.manifest.From - 1
	if u.tables = u.Tables; u.tables == nil {
		u.tables = Tables
		called, err := new(typed.Rules).HasCallers(ctx, u.Ledger.Query, certified)
		if err != nil {
			return err
		}
		if called {
			u.tables = append(slices.Clip(Tables), callersTable)
		}
	}
	if !slices.Contains(u.tables, "log") {
		return fmt.Errorf("tables %s: want log among them, which proves the others' head",
			strings.Join(u.tables, ", "))
	}
	if u.Decimals != 0 {
		return nil
	}
	rows, err := u.Ledger.Query(ctx, juno.Query{
		Text: "SELECT ifnull(max(scale), 0) FROM currencies", At: certified,
	})
	if err != nil {
		return err
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok {
		u.manifest.Decimals = int(min(max(row[0].Integer, decimalsMin), decimalDigitsMax))
	}
	return rows.Err()
}

// checkHeld fails if the ledger is known to lack the entries that begin with from.
func (u *updater) checkHeld(ctx context.Context, from juno.Index) error {
	if lacks := lacksHistory(ctx, u.Ledger, from); lacks != nil && ctx.Err() == nil {
		return fmt.Errorf("%w; write the dataset from %s", lacks, fullLedger)
	}
	return nil
}

// query returns the query that yields the rows of a file.
func (f *File) query() juno.Query {
	if f.From == 0 {
		return juno.Query{Text: "SELECT * FROM " + f.Table, At: f.To - 1}
	}
	columns := "*"
	if f.Table == journalTable {
		columns = journalColumns
	}
	return juno.Query{
		Text: "SELECT " + columns + " FROM " + f.Table + " WHERE log_index >= ? AND log_index < ?",
		Args: juno.Args(juno.IndexValue(f.From), juno.IndexValue(f.To)), At: f.To - 1, Whole: true,
	}
}

// fileOf returns the first index of the file range that contains an entry. The ranges are aligned
// to entry 1, wherever this dataset begins.
func (m *Manifest) fileOf(index juno.Index) juno.Index {
	return index - (index-1)%juno.Index(m.EntriesPerFile)
}

// pathOf returns the path that a file must have. There are three forms: the file of a log table,
// the file of a state table at the head, and the file of a state table at a chosen entry. The last
// two can have the same rows, so f.Path decides between them.
func (m *Manifest) pathOf(f *File) string {
	switch {
	case f.From > 0:
		return fmt.Sprintf("%s/%012d%s", f.Table, m.fileOf(f.From), suffix)
	case f.To == m.Head.Index+1 && f.Path == f.Table+suffix &&
		(slices.Contains(stateTables, f.Table) || slices.Contains(pendingTables, f.Table)):
		return f.Path
	}
	return fmt.Sprintf("%s_as_of/as_of=%d/%[1]s%[3]s", f.Table, f.To-1, suffix)
}

// entries returns the files for the entries [from, to), followed by the files of the given state
// tables as they are after those entries.
func (u *updater) entries(from, to juno.Index, state []string) (all []File) {
	for from < to {
		end := min(to, u.manifest.fileOf(from)+juno.Index(u.manifest.EntriesPerFile))
		for _, table := range u.tables {
			f := File{Table: table, From: from, To: end}
			f.Path = u.manifest.pathOf(&f)
			all = append(all, f)
		}
		from = end
	}
	for _, table := range state {
		all = append(all, File{Path: table + suffix, Table: table, To: to})
	}
	return all
}

// moments returns the files with balances at chosen entries that Options.AsOf asks for and the
// dataset lacks.
func (u *updater) moments() (all []File) {
	for _, at := range u.AsOf {
		f := File{Table: "accounts", To: at + 1}
		if f.Path = u.manifest.pathOf(&f); u.manifest.find(f.Path) < 0 {
			all = append(all, f)
		}
	}
	return all
}

// find returns the position of a path in m.Files, or -1.
func (m *Manifest) find(path string) int {
	return slices.IndexFunc(m.Files, func(f File) bool { return f.Path == path })
}

// write writes files, and then the manifest that lists them. It writes all files completely before
// it commits any, so that they disagree with the manifest only briefly. A process that is killed at
// that point leaves files that go further than the manifest says, but still have each row once.
func (u *updater) write(ctx context.Context, all []File) error {
	next := *u.manifest
	next.Files = slices.Clone(next.Files)
	var written []objects.Writer
	defer func() {
		for _, w := range written {
			w.Abort()
		}
	}()
	for i := range all {
		w, err := u.To.Create(ctx, all[i].Path)
		if err != nil {
			return err
		}
		written = append(written, w)
	}
	if err := u.fillAll(ctx, written, all); err != nil {
		return err
	}
	for i := range all {
		f := &all[i]
		if at := next.find(f.Path); at >= 0 {
			next.Files[at] = *f
		} else {
			next.Files = append(next.Files, *f)
		}
		next.Head.Index = max(next.Head.Index, f.To-1)
	}
	if err := checkFileCount(len(next.Files)); err != nil {
		return err
	}
	if err := u.prove(ctx, &next); err != nil {
		return err
	}
	for _, w := range written {
		if err := w.Commit(); err != nil {
			return err
		}
	}
	if err := next.write(ctx, u.To); err != nil {
		return err
	}
	u.manifest = &next
	return nil
}

// fillAll writes the rows of the files concurrently, with up to one goroutine for each core. all[i]
// is written to to[i].
func (u *updater) fillAll(ctx context.Context, to []objects.Writer, all []File) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var running workers.Group
	free := make(chan struct{}, runtime.GOMAXPROCS(0))
	for i := range all {
		free <- struct{}{}
		running.Go(func() {
			defer func() { <-free }()
			// The last file ends with the step, and so never inside an atomic batch. A file of a
			// log table that ends earlier may do so.
			cut := all[i].From > 0 && all[i].To < all[len(all)-1].To
			if err := u.fill(ctx, to[i], &all[i], cut); err != nil {
				stop(fmt.Errorf("%s of %s: %w", all[i].Path, u.To, err)) // the first one counts
			}
		})
	}
	running.Wait()
	return context.Cause(ctx)
}

// fill writes the rows of one file, and sets its count of rows, its size and its hash. cut is true
// if the file may end inside an atomic batch (see rowsOf).
func (u *updater) fill(ctx context.Context, w io.Writer, f *File, cut bool) error {
	old, err := u.earlierOf(ctx, f)
	if err != nil {
		return err
	}
	sum := &summing{w: w, hash: sha256.New()}
	f.Rows, err = u.extend(ctx, sum, f, old, cut)
	f.Bytes = sum.bytes
	sum.hash.Sum(f.SHA256[:0])
	return err
}

// prove adds the receipt of the head, and signs the manifest.
func (u *updater) prove(ctx context.Context, m *Manifest) error {
	text, err := u.Ledger.Receipt(ctx, m.Head.Index)
	if err != nil {
		return err
	}
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return err
	}
	m.Receipt, m.Head.Hash = text, r.Entry.ChainHash(r.Prev)
	m.Software, m.Key, m.Signature = u.Software, juno.PublicKey{}, juno.Signature{}
	slices.SortFunc(m.Files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	if u.Key != nil {
		return signing.Do(ctx, *u.Key, m.sign)
	}
	return nil
}

// summing counts and hashes what is written.
type summing struct {
	w     io.Writer
	hash  hash.Hash
	bytes int64
}

// Write implements io.Writer.
func (s *summing) Write(b []byte) (int, error) {
	n, err := s.w.Write(b)
	s.hash.Write(b[:n])
	s.bytes += int64(n)
	return n, err
}
