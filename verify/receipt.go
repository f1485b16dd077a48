package verify

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/deal"
)

// Report is what a receipt proves, no more. Verified says whether that is all that the receipt
// states.
type Report struct {
	Cluster juno.ClusterID
	// Pinned says that the ledger is the one that the caller expected. If not, the receipt is about
	// some ledger with that genesis: anyone can make one.
	Pinned bool
	Pos    juno.Pos // of the entry
	Term   juno.Term
	Time   juno.Millis
	Type   juno.EntryType
	// Epoch is that of the certificate; Voters of that epoch could vote, Faulty of them could lie
	// without anything false being certified, and Attested did vote for Certified, which is the
	// entry or a later one on the same chain.
	Epoch     uint32
	Voters    int
	Faulty    int
	Certified juno.Pos
	Attested  []juno.NodeID
	// Signer is the key that signed the entry; zero where entries of its type have none.
	Signer juno.PublicKey
	// Client is whose key it is, if the genesis says so; otherwise the voters attest only that
	// the key was valid there, by having committed the entry.
	Client string
	// Cosigners are the keys that the command names besides its signer's.
	Cosigners []Cosigner

	Request juno.RequestID
	Command *juno.Command // for commands
	Batched int           // how many commands were signed together; 0 for a single one
	// Result is the proven result; nil if the receipt has none, or too few voters signed it. Its
	// Message is empty, because no node signs that.
	Result   *juno.Result
	claimed  *juno.Result  // the result that the receipt states, if it is not proven
	Answered []juno.NodeID // voters of AnswerEpoch who signed the receipt's result
	// AnswerEpoch is the epoch whose voters answer: that of the certificate, or a later one.
	AnswerEpoch uint32
	// AnswerFaulty of its voters can lie, so that among one more equal answers is that of a correct
	// one.
	AnswerFaulty int

	// Witnesses have seen the entry in the one history that they know. Witness sets it: which
	// witnesses count is for the caller to say.
	Witnesses []Seen
	witnessed *juno.WitnessProof // nil: the receipt says nothing of witnesses

	// Recoveries are those by which the ledger continues others. If Attested is empty, Certified is
	// the entry of one of them. InheritedBy sets Inherited, and adds the successor's recoveries.
	Recoveries Recoveries
	Inherited  *Inheritance
	place      place
}

// Cosigner is a key that a command names besides its signer's.
type Cosigner struct {
	Key juno.KeyID
	// Signed says that the key did sign the command. Voters commit a command all the same if not,
	// and refuse it when they execute it.
	Signed bool
	Client string // as that of the signer
}

// ResultProven reports whether at least one correct node signed the result, if no more than
// AnswerFaulty voters are Byzantine: f+1 equal answers.
func (r *Report) ResultProven() bool {
	return r.Result != nil && len(r.Answered) > r.AnswerFaulty
}

// Verified reports whether everything that the receipt states is proven. If not, the entry is still
// proven, but the result in the receipt may be forged.
func (r *Report) Verified() bool { return r.claimed == nil }

// Problem says in one line why the receipt is not verified; empty if it is.
func (r *Report) Problem() string {
	if r.Verified() {
		return ""
	}
	return fmt.Sprintf("the result is not proven: it has %d of the %d voter signatures that it "+
		"needs; the entry itself is proven", len(r.Answered), r.AnswerFaulty+1)
}

// ErrReceipt is what every error about a receipt begins with.
var ErrReceipt = errors.New("receipt")

// Receipt checks everything in a receipt, offline, and reports what it proves. pinned is the ledger
// that the caller expects; zero if he knows none, and then the report says so.
//
// A nil error means that the report is true, not that all of r is: r.Result may lack signatures,
// and then Report.Result is nil and Report.Verified is false. Read the result from the report.
//
// What is proven rests on one assumption: in every epoch, at most f of its voters are Byzantine.
func Receipt(r *juno.Receipt, pinned juno.ClusterID) (*Report, error) {
	report, err := verifyReceipt(r, pinned)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrReceipt, err)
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
	of := at.Members().Config()
	report := &Report{
		Cluster: m.Cluster(), Pinned: m.Pinned(), Term: r.Entry.Term, Time: r.Entry.Time,
		Type: r.Entry.Type, Certified: at.Pos(), Attested: at.Attested(),
		Epoch: of.Epoch, Voters: len(of.Voters), Faulty: of.Faulty(), Recoveries: m.Recoveries(),
		place: place{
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
	return report, nil
}

// receiptMemberships proves the memberships that a receipt brings.
func receiptMemberships(
	g *juno.Genesis, epochs []juno.EpochChange, pinned juno.ClusterID,
) (*Memberships, error) {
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

// receiptVerifier fills in a report.
type receiptVerifier struct {
	receipt *juno.Receipt
	report  *Report
	members *Memberships
}

// chain rolls the hash from the entry to the certificate.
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
	hashes := &v.report.place.chain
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

// clientOf returns whose key it is, if the genesis says so.
func (v *receiptVerifier) clientOf(key juno.PublicKey) string {
	for _, c := range v.receipt.Genesis.Clients {
		if c.Public == key {
			return c.Name
		}
	}
	return ""
}

// cosigners checks the signatures of a command besides its sender's.
func (v *receiptVerifier) cosigners() error {
	keys, report := v.receipt.Cosigners, v.report
	if c := report.Command; c != nil {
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

// signed returns what the client signed: the entry itself, or the head of its batch; nil if
// entries of the type are not signed by clients.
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

// result wants every answer to say the same of the same entry as the claimed result.
func (v *receiptVerifier) result() error {
	r, report := v.receipt, v.report
	if r.Result == nil {
		if len(r.Answers) > 0 { // rule: receipt-result
			return fmt.Errorf("%d answers, but no result is claimed", len(r.Answers))
		}
		return nil
	}
	d := juno.NewDecoder(juno.AppendResult(nil, r.Result))
	if d.Result(); d.Done() != nil { // rule: receipt-result-form
		return fmt.Errorf("result: %w", d.Err())
	}
	request := report.Request
	step := r.Entry.Type == juno.EntryNoop || r.Entry.Type == juno.EntryTermStart
	if step && r.Result.Gas != 0 {
		request = juno.RequestID(r.Entry.Index) // it has ended pending entries
	}
	if request == 0 {
		return fmt.Errorf("a result is claimed of an entry of type %s", r.Entry.Type)
	}
	want := juno.Answer{
		Client: report.Client, Request: request,
		Command: juno.CommandID(r.Entry.Payload), Pos: report.Pos, Result: *r.Result,
	}
	for i := range r.Answers {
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

// message requires the message of the result to be that of one of the answers. Nodes do not sign
// it, so this detects an edit of the text and proves nothing: the report leaves the message out.
func (v *receiptVerifier) message() error {
	r := v.receipt
	same := func(a juno.Answer) bool { return a.Result.Message == r.Result.Message }
	if r.Result != nil && len(r.Answers) > 0 && !slices.ContainsFunc(r.Answers, same) {
		return errors.New("the message of the result is not that of any answer")
	}
	return nil
}

// signedPart returns what the signature of an answer covers of a result.
func signedPart(r *juno.Result) *juno.Result {
	signed := &juno.Result{Status: r.Status, Code: r.Code, Value: r.Value}
	if r.Gas != 0 {
		signed.Gas, signed.At, signed.Effects = r.Gas, r.At, r.Effects
	}
	return signed
}

// answers checks the signatures of the answers: distinct voters of one epoch, each with its own
// key. It is the newest epoch that the receipt proves: what an old entry gave, the voters of today
// can still say, who have executed it too.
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
	switch {
	case r.Result == nil:
	case len(r.Answers) > v.report.AnswerFaulty:
		v.report.Result = signedPart(r.Result)
	default:
		v.report.claimed = signedPart(r.Result)
	}
	return nil
}

// witnessed wants the entry to be in the tree that is said to be cosigned. Who did cosign it,
// Witness says.
func (v *receiptVerifier) witnessed() error {
	v.report.witnessed = v.receipt.Witnessed
	return checkWitnessed(v.receipt.Witnessed, v.report.Cluster, v.report.Pos)
}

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

// Witness wants enough witnesses to have seen the entry. Then it is in the history that they show
// to everybody, even if the keys of all voters are in the hands of a thief.
func (r *Report) Witness(w *Witnesses) (err error) {
	r.Witnesses, err = w.seen(r.witnessed, r.Cluster, r.Pos.Index)
	return err
}

// seen returns the witnesses that cosigned the checkpoint of a receipt, if they are enough.
func (w *Witnesses) seen(
	p *juno.WitnessProof, ledger juno.ClusterID, entry juno.Index,
) ([]Seen, error) {
	if p == nil { // rule: witness-none
		return nil, fmt.Errorf("%w: %w: the receipt says nothing of witnesses; take a new one "+
			"when they have seen entry %d", ErrReceipt, ErrWitnesses, entry)
	}
	t, err := w.Tree(p.Checkpoint, ledger)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrReceipt, err)
	}
	return t.By(), nil
}
