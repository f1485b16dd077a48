package dataset

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/objects"
	"juno/verify"
)

// Checks are the options of Verify.
type Checks struct {
	// Pinned is the ledger to which the dataset must belong. Zero accepts any ledger.
	Pinned juno.ClusterID
	// Against is a ledger with which every row is compared. The caller must have verified that
	// ledger and its state. If it is nil, the values outside the hash chain are only the claim of
	// the manifest's signer.
	Against Ledger
	// Manifest is the result of a call of Read just before. If it is nil, Verify reads the
	// manifest.
	Manifest *Manifest
	// Progress, if not nil, gets the number of files checked and their total.
	Progress juno.Progress
}

// Report says what is proven of a dataset.
type Report struct {
	Manifest *Manifest
	// Receipt is what the receipt of the head proves; nil if it proves nothing.
	Receipt *verify.Report
	// Signer names the owner of the key that signed the manifest, if the genesis or a proven
	// membership has that key. If it is empty, only a complete dataset verifies, and only with
	// Checks.Against.
	Signer string
	// Compared says that every row was compared with a ledger.
	Compared bool
	Findings []juno.Finding
	// unvouched says that the only fault is that nobody is accountable for the rows.
	unvouched bool
}

// Verified reports whether nothing wrong was found.
func (r *Report) Verified() bool {
	return !slices.ContainsFunc(r.Findings, func(f juno.Finding) bool { return !f.OK })
}

// Summary says in one line what is proven, for people.
func (r *Report) Summary() string {
	m := r.Manifest
	if r.unvouched {
		return "not proven: nothing wrong was found, but no known key vouches for its rows"
	}
	if !r.Verified() {
		return fmt.Sprintf("NOT what ledger %s has", m.Ledger)
	}
	pinned := ""
	if !r.Receipt.Pinned {
		pinned = " (not pinned)"
	}
	by := fmt.Sprintf("%d of %d voters", len(r.Receipt.Attested), r.Receipt.Voters)
	// The entry that records a recovery of the ledger is proven without the signatures of voters.
	if len(r.Receipt.Attested) == 0 {
		by = "the recovery and not by voters"
	}
	s := fmt.Sprintf("ledger %s%s, entries %d to %d/%s, proven by %s", m.Ledger, pinned, m.From,
		m.Head.Index, m.Head.Hash, by)
	if r.Compared {
		return s + "; every row is what the other ledger has"
	}
	return s + "; not checked without --against: the values outside the hash chain, signed by " +
		r.Signer
}

// Record is the JSON form of a Report. Every text in it except Signer is juno.Clean.
type Record struct {
	Verified bool                 `json:"verified"`
	Ledger   string               `json:"ledger"`
	Pinned   bool                 `json:"pinned"`
	From     juno.Index           `json:"from"`
	Head     verify.PosRecord     `json:"head"`
	Signer   string               `json:"signer,omitempty"`
	Key      string               `json:"key,omitempty"`
	Compared bool                 `json:"compared"`
	Checks   []verify.CheckRecord `json:"checks"`
	// Recoveries are the recoveries by which the ledger continues earlier ledgers.
	Recoveries []verify.RecoveryRecord `json:"recoveries,omitempty"`
}

// Record returns the JSON form.
func (r *Report) Record() Record {
	m := r.Manifest
	record := Record{
		Verified: r.Verified(), Ledger: m.Ledger.String(), From: m.From, Signer: r.Signer,
		Pinned: r.Receipt != nil && r.Receipt.Pinned, Compared: r.Compared,
		Head:   verify.PosRecord{Index: m.Head.Index, Hash: m.Head.Hash.String()},
		Checks: verify.CheckRecords(r.Findings),
	}
	if m.Key != (juno.PublicKey{}) {
		record.Key = m.Key.String()
	}
	if r.Receipt != nil {
		record.Recoveries = r.Receipt.Recoveries.Records()
	}
	return record
}

// readsMax bounds how often Verify reads a dataset that is being updated meanwhile.
const readsMax = 10

// Verify checks everything in a dataset. An error means that the manifest is malformed, or that
// something could not be read or compared. Anything else that is wrong is reported as a finding.
func Verify(ctx context.Context, from objects.Store, c Checks) (*Report, error) {
	for reads := 1; ; reads++ {
		v := &verifier{Checks: c, from: from}
		err := v.run(ctx)
		c.Manifest = nil // it may be old now
		if err == nil && v.report.Verified() || reads == readsMax {
			return v.report, err
		}
		// The failure may come from an update during the check. Try again if the manifest's
		// signature or head has changed.
		now, again := Read(ctx, from)
		if again != nil || v.report == nil || now.Signature == v.report.Manifest.Signature &&
			now.Head == v.report.Manifest.Head {
			return v.report, err
		}
	}
}

// verifier is the state of one pass over a dataset.
type verifier struct {
	Checks
	from   objects.Store
	report *Report
	proof  *juno.Receipt // the receipt of the head
	chain  juno.Pos      // the last link that was followed
	byNode bool          // a node has signed the manifest
	// uncompared describes the first value that could not be compared. It is the error of a pass
	// that finds nothing wrong.
	uncompared error
}

// run performs the checks in order, and records their findings in v.report.
func (v *verifier) run(ctx context.Context) error {
	m, err := v.Manifest, error(nil)
	if m == nil {
		m, err = Read(ctx, v.from)
	}
	if err != nil {
		return err
	}
	v.report = &Report{Manifest: m}
	v.check("head", m.Head.Index, 1, v.head())
	// An unsigned manifest passes this check with no item checked. vouched decides at the end
	// whether that is acceptable, and may still fail this finding.
	signatures := uint64(1)
	if m.Key == (juno.PublicKey{}) {
		signatures = 0
	}
	signed := v.check("signature", m.Head.Index, signatures, v.signature())
	names, err := v.from.List(ctx)
	if err != nil {
		return err
	}
	files := v.check("files", m.Head.Index, uint64(len(m.Files)), v.coverage(names))
	if !v.report.Verified() {
		return nil // an invalid manifest is no basis for checking the files
	}
	v.report.Findings[files].Detail = "tables " + strings.Join(m.tables(), ", ")
	if v.Against != nil {
		if err := lacksHistory(ctx, v.Against, m.From); err != nil {
			return fmt.Errorf("no row was compared: %w; compare with %s", err, fullLedger)
		}
	}
	var rows juno.Finding
	for i := range m.Files {
		f := &m.Files[i]
		if err := v.file(ctx, f); err != nil {
			if errors.Is(err, errWrong) || errors.Is(err, fs.ErrNotExist) || tooLong(err) {
				v.check("rows", max(f.From, 1), 1, fmt.Errorf("%s: %w", f.Path, err))
				return nil
			}
			return fmt.Errorf("%s of %s: %w", f.Path, v.from, err)
		}
		rows.Items += uint64(f.Rows)
		if v.Progress != nil {
			v.Progress(i+1, len(m.Files))
		}
	}
	v.check("rows", 0, rows.Items, nil)
	v.report.Compared = v.Against != nil && v.uncompared == nil
	if v.chain != m.Head { // rule: dataset-chain
		err = fmt.Errorf("the files in log/ end at %d/%s", v.chain.Index, v.chain.Hash)
	}
	v.check("chain", m.Head.Index, uint64(m.Head.Index-m.From+1), err)
	if err != nil {
		return nil
	}
	wrong, err := v.vouched(ctx)
	if wrong != nil { // rule: dataset-signer
		v.report.unvouched = v.report.Verified() && v.Against == nil
		v.report.Findings[signed].Fail(m.Head.Index, "", "", wrong.Error())
		return err
	}
	return cmp.Or(err, v.uncompared)
}

// check records the outcome of one check, and returns the position of its finding in the report.
// items is the number of things that were checked. If err is not nil, the check has failed at the
// entry at.
func (v *verifier) check(name string, at juno.Index, items uint64, err error) int {
	m := v.report.Manifest
	f := juno.Finding{Check: name, From: m.From, To: m.Head.Index + 1, Items: items, OK: true}
	if err != nil {
		f.Fail(at, "", "", err.Error())
	}
	v.report.Findings = append(v.report.Findings, f)
	return len(v.report.Findings) - 1
}

// errWrong marks a file that is malformed, or that contradicts the manifest, the hash chain or the
// ledger.
var errWrong = errors.New("wrong")

func wrongf(format string, args ...any) error {
	return fmt.Errorf("%w: %w", errWrong, fmt.Errorf(format, args...))
}

// head checks that the manifest's receipt proves the manifest's head.
func (v *verifier) head() error {
	m := v.report.Manifest
	r, err := juno.ParseReceipt(m.Receipt)
	if err != nil {
		return err
	}
	proven, err := verify.ReceiptAnyResult(r, cmp.Or(v.Pinned, verify.Unpinned))
	switch {
	case err != nil:
		return err
	case proven.Cluster != m.Ledger: // rule: dataset-ledger
		return fmt.Errorf("the receipt is of ledger %s, the manifest says %s", proven.Cluster,
			m.Ledger)
	case proven.Pos != m.Head: // rule: dataset-head
		return fmt.Errorf("the receipt proves %d/%s, the manifest ends at %d/%s", proven.Pos.Index,
			proven.Pos.Hash, m.Head.Index, m.Head.Hash)
	}
	v.report.Receipt, v.proof = proven, r
	return nil
}

// signature checks the signature over the manifest, and finds out whose it is.
func (v *verifier) signature() error {
	m := v.report.Manifest
	if m.Key == (juno.PublicKey{}) {
		return nil
	}
	e := m.envelope()
	if !juno.VerifySignature(m.Key, juno.AppendSigningBytes(nil, e.Kind, m.Ledger, e.Body),
		e.Signature) { // rule: dataset-signature
		return fmt.Errorf("the signature of key %s is not over this manifest", m.Key.ID())
	}
	if v.report.Receipt != nil {
		v.report.Signer = v.owner()
	}
	return nil
}

// owner returns the name of the client, node or administrator whose key has signed the manifest,
// and sets v.byNode unless that is a client in the genesis. It returns "" if neither the genesis
// nor a membership in the receipt has the key.
func (v *verifier) owner() string {
	m := v.report.Manifest
	for _, c := range v.proof.Genesis.Clients {
		if c.Public == m.Key {
			return c.Name
		}
	}
	members, err := verify.FromGenesis(v.proof.Genesis, v.Pinned)
	if err != nil || members.ExtendAll(v.proof.Epochs) != nil {
		return ""
	}
	ring, err := members.NodeKeys()
	if err != nil {
		return ""
	}
	signed, err := ring.Open(m.envelope(), m.Head.Index)
	if err != nil {
		return ""
	}
	v.byNode = true
	return signed.Signer().Subject
}

// coverage checks that the files of each log table cover every entry exactly once, and that no
// unlisted file could be mistaken for a part of the dataset. names lists all files in the store.
func (v *verifier) coverage(names []string) error {
	m := v.report.Manifest
	if err := v.unlisted(names); err != nil {
		return err
	}
	// next has, for each log table, the entry with which its next file must begin. The table log is
	// entered in advance, so that a dataset without it is refused.
	next := map[string]juno.Index{"log": m.From}
	for i := range m.Files {
		f := &m.Files[i]
		switch {
		case strings.Trim(f.Table, "abcdefghijklmnopqrstuvwxyz_") != "" ||
			f.Table == "": // rule: dataset-table
			return fmt.Errorf("%s has the table %.40q", f.Path, f.Table)
		case i > 0 && m.Files[i-1].Path >= f.Path: // rule: dataset-order
			return fmt.Errorf("%s is not in order", f.Path)
		case f.To == 0 || f.To-1 > m.Head.Index ||
			f.From > 0 && f.From >= f.To: // rule: dataset-range
			return fmt.Errorf("%s has entries %d to %d", f.Path, f.From, f.To-1)
		case f.Path != m.pathOf(f): // rule: dataset-path
			return fmt.Errorf("%s has table %.40q of entries %d to %d: want that in %s", f.Path,
				f.Table, f.From, f.To-1, m.pathOf(f))
		case f.From == 0:
			// The file of a state table covers no range of entries.
			continue
		}
		want, ok := next[f.Table]
		if !ok {
			want = m.From
		}
		if f.From != want { // rule: dataset-gap
			return fmt.Errorf("%s begins with entry %d, want %d", f.Path, f.From, want)
		}
		next[f.Table] = f.To
	}
	for table, to := range next {
		if to != m.Head.Index+1 { // rule: dataset-short
			return fmt.Errorf("table %s ends at entry %d, the manifest at %d", table, to-1,
				m.Head.Index)
		}
	}
	for _, table := range stateTables {
		if m.find(table+suffix) < 0 { // rule: dataset-state
			return fmt.Errorf("the manifest lacks %s", table+suffix)
		}
	}
	return nil
}

// unlisted refuses files that a reader could take for rows: Parquet files anywhere, and in a
// table's directory every file that is not hidden by a leading dot, whatever its suffix.
func (v *verifier) unlisted(names []string) error {
	listed, folders := map[string]bool{}, map[string]bool{"accounts_as_of": true}
	for _, table := range Tables {
		folders[table] = true
	}
	for _, f := range v.report.Manifest.Files {
		folder, _, _ := strings.Cut(f.Path, "/")
		listed[f.Path], folders[folder] = true, true
	}
	for _, name := range names {
		folder, _, _ := strings.Cut(name, "/")
		// Some tools mark a folder in a bucket with an object whose name ends in a slash.
		visible := !strings.Contains(name, "/.") && !strings.HasSuffix(name, "/")
		read := strings.HasSuffix(name, suffix) || folders[folder] && visible
		if read && !listed[name] { // rule: dataset-unlisted
			return fmt.Errorf("%s is not in the manifest, and programs that read all files read "+
				"it", name)
		}
	}
	return nil
}

// file checks the size and the hash of a file, and its number of rows. It follows the hash chain
// through a file of the table log, and compares the rows with Checks.Against if that is set.
func (v *verifier) file(ctx context.Context, f *File) error {
	r, err := v.from.Open(ctx, f.Path, f.Bytes)
	if err != nil {
		return err
	}
	defer r.Close()
	size, err := r.Size()
	if err != nil {
		return err
	}
	sum := sha256.New()
	if _, err := io.Copy(sum, io.NewSectionReader(r, 0, size)); err != nil {
		return err
	}
	if got := juno.Hash(sum.Sum(nil)); size != f.Bytes || got != f.SHA256 { // rule: dataset-hash
		return wrongf("%d bytes with hash %s, the manifest says %d with %s; if juno dataset was "+
			"stopped, call it again", size, got, f.Bytes, f.SHA256)
	}
	in, err := v.open(r, f)
	if err != nil {
		return err
	}
	rows := int64(0)
	for i := range in.groups {
		rows += in.groups[i].NumRows
	}
	if rows != f.Rows { // rule: dataset-count
		return wrongf("%d rows, the manifest says %d", rows, f.Rows)
	}
	if f.Table == "log" && f.From > 0 {
		if err := v.follow(in, f); err != nil || v.Against == nil {
			return err
		}
		if in, err = v.open(r, f); err != nil { // from its first row again
			return err
		}
	}
	if v.Against == nil {
		return nil
	}
	err = v.compare(ctx, in, f, false)
	if errors.Is(err, errWrong) {
		return v.compareWithTransit(ctx, r, f, err)
	}
	return err
}
