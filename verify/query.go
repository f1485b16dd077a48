package verify

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/query/reading"
)

// QueryReport is what a query receipt proves: the statement, with these settings and arguments, has
// exactly these rows, in this order, at this position of the ledger.
type QueryReport struct {
	Cluster juno.ClusterID
	Pinned  bool // as in Report

	SQL      string
	Settings map[string]string // an absent setting has its default
	Args     []juno.Arg
	At       juno.Index // the entry at which the statement was asked to read
	Head     juno.Head  // the newest entry that it saw
	Columns  []juno.Column
	Rows     [][]juno.Value

	// Signers are the voters of Epoch who signed the result. Epoch has Voters voters and tolerates
	// Faulty Byzantine ones; there are more than Faulty signers.
	Signers []juno.NodeID
	Epoch   uint32
	Voters  int
	Faulty  int

	// Witnesses have seen Head. They attest nothing about the rows. Witness sets it.
	Witnesses []Seen
	witnessed *juno.WitnessProof

	// Recoveries and Inherited are as in Report.
	Recoveries Recoveries
	Inherited  *Inheritance
	entry      provenEntry
}

// QueryReceipt checks a query receipt, offline. If the error is nil, all of it is proven. pinned is
// as for Receipt.
//
// The statement is not executed again. The proof assumes that at most f voters of any epoch are
// Byzantine, including voters that have since been removed.
func QueryReceipt(r *juno.QueryReceipt, pinned juno.ClusterID) (*QueryReport, error) {
	report, err := verifyQuery(r, pinned)
	if err != nil {
		return nil, fmt.Errorf("receipt: %w", err)
	}
	return report, nil
}

func verifyQuery(r *juno.QueryReceipt, pinned juno.ClusterID) (*QueryReport, error) {
	if r.Genesis == nil {
		return nil, errors.New("the genesis is missing")
	}
	m, err := receiptMemberships(r.Genesis, r.Epochs, pinned)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(checkStatement(r), checkRows(r), m.checkQueryPosition(r)); err != nil {
		return nil, err
	}
	of := m.Newest()
	report := &QueryReport{
		Cluster: m.Cluster(), Pinned: m.Pinned(), SQL: r.SQL, Settings: maps.Clone(r.Settings),
		At: r.At, Head: r.Head(), Columns: slices.Clone(r.Columns), witnessed: r.Witnessed,
		Epoch: of.config.Epoch, Voters: len(of.config.Voters), Faulty: of.config.Faulty(),
		Recoveries: m.Recoveries(), entry: provenEntry{
			members: m, index: r.Index, term: r.Header.Term, chain: []juno.Hash{r.Head().Hash},
			committedIn: anyTerm,
		},
	}
	if report.Signers, err = of.checkReadings(r); err != nil {
		return nil, err
	}
	if err := checkWitnessed(r.Witnessed, report.Cluster, report.Head.Pos); err != nil {
		return nil, err
	}
	// Report only the fields of each value that the signatures cover.
	for _, a := range r.Args {
		report.Args = append(report.Args, juno.Named(a.Name, reading.Signed(a.Value)))
	}
	for _, row := range r.Rows {
		signed := make([]juno.Value, len(row))
		for i := range row {
			signed[i] = reading.Signed(row[i])
		}
		report.Rows = append(report.Rows, signed)
	}
	return report, nil
}

// checkStatement refuses statements that correct nodes would sign, but whose results are not facts
// of the ledger, or would be reported with the wrong settings.
func checkStatement(r *juno.QueryReceipt) error {
	// Without an index, a node also answers from the tables that describe only itself, and not the
	// ledger.
	if r.At == 0 { // rule: query-at
		return errors.New("the statement was not asked at an entry")
	}
	sql := strings.TrimLeft(r.SQL, juno.Blanks)
	if strings.EqualFold(sql[:min(len(sql), len("set"))], "set") { // rule: query-settings
		return errors.New("the statement has settings in its text, and not in the field settings")
	}
	// A session sends the uncommitted writes of its transaction as an argument with a reserved
	// name. A result that includes them is not a fact of the ledger.
	for i, a := range r.Args {
		if a.Name != "" && juno.CheckArgName(a.Name) != nil { // rule: query-argument
			return fmt.Errorf("argument %d has the name %.80q, which no parameter has", i+1, a.Name)
		}
	}
	return nil
}

// checkRows refuses rows that could have the same hash as other rows. The hash relies on the kinds
// of the cells to separate cells, and on the fixed width to separate rows. The kinds above
// juno.Blob, such as juno.Boolean, describe only columns and arguments; their cells are stored as
// another kind.
func checkRows(r *juno.QueryReceipt) error {
	for i, row := range r.Rows {
		if len(row) != len(r.Columns) { // rule: query-width
			return fmt.Errorf("row %d has %d cells, want %d", i+1, len(row), len(r.Columns))
		}
		for k := range row {
			if row[k].Kind > juno.Blob { // rule: query-cell
				return fmt.Errorf("row %d has a cell of type %s", i+1, row[k].Kind)
			}
		}
	}
	return nil
}

// checkQueryPosition requires the entry to lie in a proven epoch. Its chain hash covers its term,
// so voters that were removed cannot claim a real entry of a later epoch.
func (m *Memberships) checkQueryPosition(r *juno.QueryReceipt) error {
	if r.Index < r.At { // rule: query-index
		return fmt.Errorf("the statement was asked at entry %d, and read at %d", r.At, r.Index)
	}
	if r.Index == 1 && r.Prev != m.origin().Hash { // rule: query-first
		return fmt.Errorf("entry 1 follows %s, want the ledger's hash %s", r.Prev, m.origin().Hash)
	}
	epoch := r.Header.Term.Epoch()
	if _, err := m.inForce(epoch, r.Head().Pos); err != nil { // rule: query-epoch
		return fmt.Errorf("entry %d of term %s: %w", r.Index, r.Header.Term, err)
	}
	if of := m.Of(epoch); of != nil && r.Header.Time < of.time { // rule: query-time
		return fmt.Errorf("entry %d is of %s, its epoch began at %s", r.Index, r.Header.Time,
			of.time)
	}
	return nil
}

// checkReadings verifies the readings of a query receipt, and returns their signers. A reading is
// one node's signature over the hash of the statement, the position, and the hash of the result.
// The signers must be more than f distinct voters of this epoch.
func (m *ProvenMembership) checkReadings(r *juno.QueryReceipt) ([]juno.NodeID, error) {
	want, err := reading.Of(r)
	if err != nil {
		return nil, err
	}
	var signers []juno.NodeID
	batch := juno.NewBatchVerifier(1)
	for i := range r.Readings {
		by := &r.Readings[i]
		if _, votes := m.config.Voter(by.Node); !votes { // rule: reading-voter
			return nil, fmt.Errorf("%s is not a voter of epoch %d", by.Node, m.config.Epoch)
		}
		if by.Term.Epoch() != m.config.Epoch { // rule: reading-epoch
			return nil, fmt.Errorf("%s signed in epoch %d, the receipt proves epoch %d", by.Node,
				by.Term.Epoch(), m.config.Epoch)
		}
		if slices.Contains(signers, by.Node) { // rule: reading-twice
			return nil, fmt.Errorf("%s signs twice", by.Node)
		}
		if err := m.Opens(batch, by.Node, by.Envelope()); err != nil { // rule: reading-signature
			return nil, fmt.Errorf("signature of %s: %w", by.Node, err)
		}
		if by.Asked != want.Asked { // rule: reading-question
			return nil, fmt.Errorf("%s signed another statement, setting, argument or index",
				by.Node)
		}
		if by.At != want.At { // rule: reading-position
			return nil, fmt.Errorf("%s signed position %s, the receipt has %s", by.Node, by.At,
				want.At)
		}
		if by.Answer != want.Answer { // rule: reading-rows
			return nil, fmt.Errorf("%s signed other rows or columns", by.Node)
		}
		signers = append(signers, by.Node)
	}
	if !m.Correct(len(signers)) { // rule: reading-count
		return nil, fmt.Errorf("the result has %d of the %d voter signatures that it needs",
			len(signers), m.CorrectMin())
	}
	return signers, nil
}

// Witness requires enough witnesses to have seen the position of the result.
func (r *QueryReport) Witness(w *Witnesses) (err error) {
	r.Witnesses, err = w.seen(r.witnessed, r.Cluster, r.Head.Index)
	return err
}
