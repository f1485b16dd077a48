package verify

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/command/deal"
	"juno/internal/command/describe"
)

// Report holds what a receipt proves, and nothing more. Verified says whether that covers
// everything that the receipt states, apart from which witnesses have seen the entry.
type Report struct {
	Cluster juno.ClusterID
	// Pinned says that the ledger is the one that the caller expected. If not, the receipt is only
	// about some ledger with that genesis, and anyone can create a genesis.
	Pinned bool
	Pos    juno.Pos // Pos, Term, Time and Type describe the entry
	Term   juno.Term
	Time   juno.Millis
	Type   juno.EntryType
	// Epoch is the epoch of the commit certificate. It has Voters voters, and tolerates Faulty
	// Byzantine ones.
	//
	// Certified is the certificate's position, which is the entry or a later one on the same chain.
	// Attested lists the voters who signed the certificate.
	Epoch     uint32
	Voters    int
	Faulty    int
	Certified juno.Pos
	Attested  []juno.NodeID
	// Signer is the key that signed the entry. It is zero for entry types that have no signer.
	Signer juno.PublicKey
	// Client is the owner of that key, if Genesis.Clients lists the key. Otherwise it is empty, and
	// the voters attest only that the key was valid at the entry, by having committed it.
	Client string
	// Cosigners are the keys that the command names besides its signer's.
	Cosigners []Cosigner

	// description says what the entry records, unless it is a command or can end pending entries.
	description string

	Request juno.RequestID
	Command *juno.Command // for commands
	Batched int           // how many commands were signed together; 0 for a single one
	// Result is the proven result; nil if the receipt has none, or too few voters signed it. Its
	// Message is empty, because no node signs that.
	Result    *juno.Result
	claimed   *juno.Result  // the result that the receipt states, if it is not proven
	unapplied error         // the error of RequireApplied
	Answered  []juno.NodeID // voters of AnswerEpoch who signed the receipt's result
	// AnswerEpoch is the epoch whose voters sign the result: the certificate's epoch, or a later
	// one.
	AnswerEpoch uint32
	// AnswerFaulty is the number of Byzantine voters that AnswerEpoch tolerates. Any AnswerFaulty+1
	// equal answers include one from a correct voter.
	AnswerFaulty int

	// Witnesses lists the witnesses that have cosigned a history with the entry. The method Witness
	// sets it, because the caller decides which witnesses count.
	Witnesses []Seen
	witnessed *juno.WitnessProof // nil: the receipt says nothing of witnesses

	// Recoveries lists the recoveries by which the ledger continues other ledgers. If Attested is
	// empty, Certified is the entry of one of them. InheritedBy sets Inherited, and adds the
	// successor's recoveries.
	Recoveries Recoveries
	Inherited  *Inheritance
	entry      provenEntry
}

// Cosigner is a key that a command names besides its signer's.
type Cosigner struct {
	Key juno.KeyID
	// Signed says that the receipt proves that the key has signed the command. Voters commit a
	// command even without that signature, and then refuse it when they execute it.
	Signed bool
	Client string // the key's owner, as in Report.Client
}

// ResultProven reports whether f+1 voters have signed the same result. At least one of them is then
// correct, provided that at most AnswerFaulty voters are Byzantine.
func (r *Report) ResultProven() bool {
	return r.Result != nil && len(r.Answered) > r.AnswerFaulty
}

// Verified reports whether everything that the receipt states is proven, and RequireApplied has not
// failed. If not, the entry is still proven, but the result in the receipt may be forged.
func (r *Report) Verified() bool { return r.claimed == nil && r.unapplied == nil }

// Problem says in one line why the receipt is not verified; empty if it is.
func (r *Report) Problem() string {
	if r.Verified() {
		return ""
	}
	if r.claimed == nil {
		return r.unapplied.Error()
	}
	return fmt.Sprintf("the result is not proven: it has %d of the %d voter signatures that it "+
		"needs; the entry itself is proven", len(r.Answered), r.AnswerFaulty+1)
}

// Receipt checks a receipt, offline, and reports what it proves. pinned is the hash of the ledger
// that the caller expects, or Unpinned. The receipt of a command fails with ErrNotApplied unless it
// proves that the command was applied. Receipt leaves the signatures on the witness checkpoint
// unchecked; Report.Witness checks the witnesses' cosignatures.
//
// What is proven rests on one assumption: in every epoch, at most f of its voters are Byzantine.
func Receipt(r *juno.Receipt, pinned juno.ClusterID) (*Report, error) {
	report, err := ReceiptAnyResult(r, pinned)
	if err != nil {
		return nil, err
	}
	if err := report.RequireApplied(); err != nil {
		return nil, fmt.Errorf("receipt: %w; verify.ReceiptAnyResult accepts that", err)
	}
	return report, nil
}

// ReceiptAnyResult is like Receipt, but also accepts a refusal, and a receipt without a result.
//
// A nil error means that the report is true, not that all of r is: r.Result may lack signatures,
// and then Report.Result is nil and Report.Verified is false. Read the result from the report.
func ReceiptAnyResult(r *juno.Receipt, pinned juno.ClusterID) (*Report, error) {
	report, err := verifyReceipt(r, pinned)
	if err != nil {
		return nil, fmt.Errorf("receipt: %w", err)
	}
	return report, nil
}

func verifyReceipt(r *juno.Receipt, pinned juno.ClusterID) (*Report, error) {
	if r.Genesis == nil || r.Certificate == nil {
		return nil, errors.New("genesis or certificate is missing")
	}
	m, err := receiptMemberships(r.Genesis, r.Epochs, pinned)
	if err != nil {
		return nil, err
	}
	at, err := m.Position(r.Certificate, nil)
	if err != nil {
		return nil, err
	}
	of := at.members.Config()
	report := &Report{
		Cluster: m.Cluster(), Pinned: m.Pinned(), Term: r.Entry.Term, Time: r.Entry.Time,
		Type: r.Entry.Type, Certified: at.Pos(), Attested: at.nodes,
		Epoch: of.Epoch, Voters: len(of.Voters), Faulty: of.Faulty(), Recoveries: m.Recoveries(),
		entry: provenEntry{
			members: m, index: r.Entry.Index, term: r.Entry.Term, committedIn: r.Certificate.Term,
		},
	}
	v := receiptVerifier{receipt: r, report: report, members: m}
	for _, step := range []func() error{
		v.chain, v.signer, v.cosigners, v.result, v.message, v.answers, v.witnessed,
	} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	if e := &r.Entry; e.Type != juno.EntryCommand && !cost.IsStep(e.Type) {
		report.description = describe.Entry(e, describe.Context{
			Genesis: r.Genesis, Members: m.At(e.Index).Config(),
			Client: describe.GenesisClients(r.Genesis),
		})
	}
	return report, nil
}

// receiptMemberships proves the memberships in a receipt. The ends of inherited epochs must equal
// those in the genesis, which FromGenesis has proven.
func receiptMemberships(
	g *juno.Genesis, epochs []juno.EpochChange, pinned juno.ClusterID,
) (*Memberships, error) {
	if pinned == (juno.ClusterID{}) {
		return nil, ErrNoPin
	}
	if len(epochs) > juno.ReceiptEpochsMax {
		return nil, fmt.Errorf("%d epochs, at most %d", len(epochs), juno.ReceiptEpochsMax)
	}
	m, err := FromGenesis(g, pinned)
	if err != nil {
		return nil, err
	}
	inherited := g.Epochs(nil)
	for i := range epochs {
		if i >= len(inherited) {
			if err := m.Extend(&epochs[i]); err != nil {
				return nil, err
			}
			continue
		}
		e, want := &epochs[i], juno.AppendEpochChange(nil, &inherited[i])
		if e.Certificate == nil ||
			!slices.Equal(juno.AppendEpochChange(nil, e), want) { // rule: receipt-inherited
			return nil, fmt.Errorf("the end of epoch %d is not the one in the genesis", i)
		}
	}
	return m, nil
}

// receiptVerifier checks the parts of a receipt, one method for each, and fills in the report. The
// order of the methods matters, because later ones read what earlier ones have put into the report.
type receiptVerifier struct {
	receipt *juno.Receipt
	report  *Report
	members *Memberships
}

// chain checks that the hash chain leads from the entry, through the receipt's headers, to the
// certificate.
func (v *receiptVerifier) chain() error {
	r, e, c := v.receipt, &v.receipt.Entry, v.receipt.Certificate
	if e.Index == 0 || !e.Type.Valid() || e.Time < 0 ||
		len(e.Payload) > juno.EntryPayloadBytesMax {
		return fmt.Errorf("no entry: index %d, %s, time %d, %d bytes", e.Index, e.Type, e.Time,
			len(e.Payload))
	}
	if e.Index == 1 && r.Prev != r.Genesis.Origin() { // rule: receipt-first
		return fmt.Errorf("entry 1 follows %s, want the ledger's hash %s", r.Prev,
			r.Genesis.Origin())
	}
	hash := e.ChainHash(r.Prev)
	v.report.Pos = juno.Pos{Index: e.Index, Hash: hash}
	hashes := &v.report.entry.chain
	*hashes = []juno.Hash{hash}
	_, err := v.members.inForce(e.Term.Epoch(), v.report.Pos)
	if err != nil { // rule: receipt-epoch
		return fmt.Errorf("entry %d of term %s: %w", e.Index, e.Term, err)
	}
	if c.Pos.Index == e.Index {
		if c.Pos.Hash != hash || len(r.Headers) != 0 { // rule: receipt-entry
			return fmt.Errorf("the certificate is for %s, the entry is at %s, with %d links",
				c.Pos, v.report.Pos, len(r.Headers))
		}
		return nil
	}
	// The certificate is for a later entry. The receipt must have the header of every entry between
	// the two.
	if c.Pos.Index < e.Index || uint64(c.Pos.Index-e.Index-1) != uint64(len(r.Headers)) {
		return fmt.Errorf("%d links lead from entry %d to a certificate at %d", len(r.Headers),
			e.Index, c.Pos.Index)
	}
	last := e.Header()
	for i, h := range r.Headers {
		at := e.Index + 1 + juno.Index(i)
		if err := CheckOrder(last, h, at); err != nil {
			return err
		}
		hash, last = h.Chain(hash, at), h
		*hashes = append(*hashes, hash)
		_, err := v.members.inForce(h.Term.Epoch(), juno.Pos{Index: at, Hash: hash})
		if err != nil { // rule: receipt-epochs
			return fmt.Errorf("entry %d of term %s: %w", at, h.Term, err)
		}
	}
	if hash != c.PrevHash { // rule: receipt-chain
		return fmt.Errorf("the chain leads from entry %d to %s at %d, the certificate follows %s",
			e.Index, hash.Short(), c.Pos.Index-1, c.PrevHash.Short())
	}
	*hashes = append(*hashes, c.Pos.Hash)
	return CheckOrder(last, c.Head, c.Pos.Index)
}

// signer checks the client's signature, where entries of the type have one.
func (v *receiptVerifier) signer() error {
	r, report := v.receipt, v.report
	e, err := v.signed()
	if err != nil {
		return err
	}
	if e == nil {
		if r.Signer != (juno.PublicKey{}) || r.Batch != nil {
			return fmt.Errorf("entries of type %s are not signed by clients", r.Entry.Type)
		}
		return nil
	}
	if e.Key != r.Signer.ID() { // rule: receipt-key
		return fmt.Errorf("signed by key %s, the receipt brings key %s", e.Key, r.Signer.ID())
	}
	if err := r.Signer.Check(); err != nil {
		return err
	}
	message := juno.AppendSigningBytes(nil, e.Kind, v.signedUnder(), e.Body)
	if !juno.VerifySignature(r.Signer, message, e.Signature) { // rule: receipt-signature
		return fmt.Errorf("key %s: %w", e.Key, juno.ErrBadSignature)
	}
	report.Signer, report.Client = r.Signer, v.clientOf(r.Signer)
	return nil
}

// signedUnder returns the identity that the ledger had at the entry.
func (v *receiptVerifier) signedUnder() juno.ClusterID {
	return v.receipt.Genesis.IDOf(v.receipt.Entry.Term.Epoch())
}

// clientOf returns the owner of a key that Genesis.Clients lists, and otherwise "".
func (v *receiptVerifier) clientOf(key juno.PublicKey) string {
	for _, c := range v.receipt.Genesis.Clients {
		if c.Public == key {
			return c.Name
		}
	}
	return ""
}

// cosigners checks the cosignatures of a command. The receipt has public keys only for the
// cosigners who signed, in the command's order.
func (v *receiptVerifier) cosigners() error {
	keys, report := v.receipt.Cosigners, v.report
	if c := report.Command; c != nil {
		// A deal is a command that several clients agree on before one of them sends it. Its
		// cosigners have signed it without its request number; see package deal.
		c = deal.Cosigned(c)
		for i := range c.Cosigners {
			by := Cosigner{Key: c.Cosigners[i].Key}
			if len(keys) > 0 && keys[0].ID() == by.Key {
				if err := keys[0].Check(); err != nil {
					return err
				}
				if !c.CosignedBy(i, keys[0], v.signedUnder()) { // rule: receipt-cosignature
					return fmt.Errorf("cosigner %s: %w", by.Key, juno.ErrBadSignature)
				}
				by.Signed, by.Client, keys = true, v.clientOf(keys[0]), keys[1:]
			}
			report.Cosigners = append(report.Cosigners, by)
		}
	}
	if len(keys) > 0 { // rule: receipt-cosigner
		return fmt.Errorf("the receipt brings key %s, which the command does not name as its next "+
			"cosigner", keys[0].ID())
	}
	return nil
}

// signed returns the message that the client signed, or nil if clients do not sign entries of this
// type. For a command that was sent in a batch, the message is the batch's head, which has the
// Merkle root of the batch's commands. Otherwise it is in the entry itself. signed also records the
// command and its request number in the report.
func (v *receiptVerifier) signed() (*juno.Envelope, error) {
	r, report := v.receipt, v.report
	var e juno.Envelope
	switch r.Entry.Type {
	case juno.EntryCommand:
		c, err := juno.ParseCommand(r.Entry.Payload)
		if err != nil {
			return nil, err
		}
		report.Command, report.Request = &c, c.Request
		if c.Batched {
			return v.signedBatch(&c)
		}
		e = c.Envelope()
	case juno.EntryBatchHead:
		h, err := juno.ParseBatchHead(r.Entry.Payload)
		if err != nil {
			return nil, err
		}
		report.Batched = h.Count
		e = h.Envelope()
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(r.Entry.Payload)
		if err != nil {
			return nil, err
		}
		report.Request = o.Request
		e = o.Envelope()
	default:
		return nil, nil
	}
	if r.Batch != nil {
		return nil, fmt.Errorf("entry %d is in no batch", r.Entry.Index)
	}
	return &e, nil
}

// signedBatch checks that a command belongs to the receipt's batch, and returns the batch's signed
// head.
func (v *receiptVerifier) signedBatch(c *juno.Command) (*juno.Envelope, error) {
	r := v.receipt
	if r.Batch == nil {
		return nil, errors.New("the command was signed in a batch, whose head is missing")
	}
	h := &r.Batch.Head
	if _, err := juno.ParseBatchHead(h.Payload()); err != nil {
		return nil, err
	}
	i, ok := h.Place(c)
	leaf := juno.MerkleLeaf(r.Entry.Payload)
	if !ok || !juno.CheckMerklePath(leaf, i, h.Count, r.Batch.Path, h.Root) { // rule: receipt-batch
		return nil, fmt.Errorf("request %d of %s is not in the batch of %d from %d by %s",
			c.Request, c.Key, h.Count, h.FirstRequest, h.Key)
	}
	v.report.Batched = h.Count
	e := h.Envelope()
	return &e, nil
}

// result checks that every answer states the claimed result, for this entry. An answer is one
// node's signed statement of the result; the method answers verifies those signatures.
func (v *receiptVerifier) result() error {
	r, report := v.receipt, v.report
	if r.Result == nil {
		if len(r.Answers) > 0 { // rule: receipt-result
			return fmt.Errorf("%d answers, but no result is claimed", len(r.Answers))
		}
		return nil
	}
	// Encoding and decoding the result checks that it is well-formed.
	d := juno.NewDecoder(juno.AppendResult(nil, r.Result))
	if d.Result(); d.Done() != nil { // rule: receipt-result-form
		return fmt.Errorf("result: %w", d.Err())
	}
	request := report.Request
	// An entry that no client has sent has a result only if its time has ended pending entries
	// (reservations of money with a deadline). Such a result has a Gas other than 0, and the
	// entry's index serves as its request id.
	step := r.Entry.Type == juno.EntryNoop || r.Entry.Type == juno.EntryTermStart
	if step && r.Result.Gas != 0 {
		request = juno.RequestID(r.Entry.Index)
	}
	if request == 0 {
		return fmt.Errorf("a result is claimed of an entry of type %s", r.Entry.Type)
	}
	want := juno.Answer{
		Client: report.Client, Request: request,
		Command: juno.CommandID(r.Entry.Payload), Pos: report.Pos, Result: *r.Result,
	}
	for i := range r.Answers {
		// If the genesis does not list the client's key, the client's name is unknown. The answers
		// must then agree with each other on it.
		if want.Client == "" {
			want.Client = r.Answers[0].Client
		}
		if a := &r.Answers[i]; !a.Agrees(&want) { // rule: receipt-answer
			return fmt.Errorf("%s answers %s %s to request %d of %s at %s; the receipt says "+
				"%s %s, request %d of %s at %s", a.Node, a.Result.Status, a.Result.Code, a.Request,
				juno.Clean(a.Client), a.Pos, want.Result.Status, want.Result.Code, want.Request,
				juno.Clean(want.Client), want.Pos)
		}
	}
	return nil
}

// message requires the result's message to equal the message of one of the answers. Nodes do not
// sign messages, so this only detects a careless edit, and proves nothing. The report leaves the
// message out.
func (v *receiptVerifier) message() error {
	r := v.receipt
	same := func(a juno.Answer) bool { return a.Result.Message == r.Result.Message }
	if r.Result != nil && len(r.Answers) > 0 && !slices.ContainsFunc(r.Answers, same) {
		return errors.New("the message of the result is not that of any answer")
	}
	return nil
}

// signedPart returns the fields of a result that the signature of an answer covers. It covers Gas,
// At and Effects only if Gas is not 0.
func signedPart(r *juno.Result) *juno.Result {
	signed := &juno.Result{Status: r.Status, Code: r.Code, Value: r.Value}
	if r.Gas != 0 {
		signed.Gas, signed.At, signed.Effects = r.Gas, r.At, r.Effects
	}
	return signed
}

// answers checks that distinct voters of one epoch have signed the answers, each with its own key.
// That epoch is the newest one that the receipt proves: today's voters have executed an old entry
// too, so they can sign its result.
func (v *receiptVerifier) answers() error {
	r, of := v.receipt, v.members.Newest()
	v.report.AnswerEpoch, v.report.AnswerFaulty = of.config.Epoch, of.config.Faulty()
	if len(r.Answers) > len(of.config.Voters) {
		return fmt.Errorf("%d answers of %d voters", len(r.Answers), len(of.config.Voters))
	}
	seen := make(map[juno.NodeID]bool, len(r.Answers))
	envelopes := make([]juno.Envelope, len(r.Answers))
	for i := range r.Answers {
		a := &r.Answers[i]
		if _, votes := of.config.Voter(a.Node); !votes { // rule: answer-voter
			return fmt.Errorf("answer %d: %s is not a voter of epoch %d", i, a.Node,
				of.config.Epoch)
		}
		if seen[a.Node] { // rule: answer-twice
			return fmt.Errorf("answer %d: %s answers twice", i, a.Node)
		}
		seen[a.Node] = true
		envelopes[i] = a.Envelope()
	}
	for i, o := range of.ring.OpenAll(envelopes, 0) {
		if err := o.By(r.Answers[i].Node); err != nil { // rule: answer-signature
			return fmt.Errorf("answer of %s: %w", r.Answers[i].Node, err)
		}
		v.report.Answered = append(v.report.Answered, r.Answers[i].Node)
	}
	// The result is proven by f+1 answers. With fewer, it remains a claim.
	switch {
	case r.Result == nil:
	case len(r.Answers) > v.report.AnswerFaulty:
		v.report.Result = signedPart(r.Result)
	default:
		v.report.claimed = signedPart(r.Result)
	}
	return nil
}

// witnessed checks that the entry is in the tree of the receipt's witness checkpoint.
// Report.Witness checks who has cosigned that checkpoint.
func (v *receiptVerifier) witnessed() error {
	v.report.witnessed = v.receipt.Witnessed
	return checkWitnessed(v.receipt.Witnessed, v.report.Cluster, v.report.Pos)
}

// checkWitnessed checks that the position at is in the tree of the proof's checkpoint. It verifies
// no signature, and accepts a nil proof.
func checkWitnessed(p *juno.WitnessProof, ledger juno.ClusterID, at juno.Pos) error {
	if p == nil {
		return nil
	}
	c, err := openCheckpointOf(ledger, p.Checkpoint)
	if err != nil {
		return err
	}
	return c.inTree(at, p.Path)
}

// Witness requires enough witnesses to have seen the entry. It is then in the history that they
// show to everyone, even if the keys of all voters were stolen.
func (r *Report) Witness(w *Witnesses) (err error) {
	r.Witnesses, err = w.seen(r.witnessed, r.Cluster, r.Pos.Index)
	return err
}

// seen returns the witnesses that cosigned the checkpoint of a receipt, if they are enough.
func (w *Witnesses) seen(
	p *juno.WitnessProof, ledger juno.ClusterID, entry juno.Index,
) ([]Seen, error) {
	if p == nil { // rule: witness-none
		return nil, fmt.Errorf("receipt: %w: the receipt says nothing of witnesses; take a new "+
			"one when they have seen entry %d", ErrWitnesses, entry)
	}
	t, err := w.Tree(p.Checkpoint, ledger)
	if err != nil {
		return nil, fmt.Errorf("receipt: %w", err)
	}
	return t.By(), nil
}
