package juno

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"

	"juno/internal/command/calltag"
	"juno/internal/text/newer"
)

// The field "format" of a receipt names its version. Version 2 adds the field "witnessed". Version
// 3 marks a deal, which is a cosigned command with a deadline. All other receipts have version 1.
const (
	receiptFormat          = "juno receipt 1"
	receiptFormatWitnessed = "juno receipt 2"
	// receiptFormatDeal keeps earlier verifiers from calling the cosignatures of a deal forged.
	receiptFormatDeal = "juno receipt 3"
)

// receiptJSON is the text of a receipt: one JSON object with these fields, in any order. Most of
// the proof is in fields that hold canonical bytes in lower-case hexadecimal, such as "bytes",
// "genesis" and "links", which has Receipt.Headers. The result and the witnesses' checkpoint are
// text. The remaining fields repeat the bytes in readable form. ParseReceipt derives those from the
// bytes and compares, so they cannot mislead a reader.
//
// The functions named describe… build the JSON form of a part of a Receipt, and the functions named
// read… convert it back.
type receiptJSON struct {
	Format      string             `json:"format"`
	Cluster     string             `json:"cluster"`
	Entry       receiptEntry       `json:"entry"`
	Signer      string             `json:"signer,omitempty"`
	Cosigners   []string           `json:"cosigners,omitempty"`
	Batch       *receiptBatch      `json:"batch,omitempty"`
	Result      *receiptResult     `json:"result,omitempty"`
	Answers     []receiptAnswer    `json:"answers"`
	Links       []string           `json:"links"`
	Certificate receiptCertificate `json:"certificate"`
	Epochs      []receiptEpoch     `json:"epochs"`
	Genesis     string             `json:"genesis"`
	Witnessed   *receiptWitnessed  `json:"witnessed,omitempty"`
}

type receiptWitnessed struct {
	Checkpoint string   `json:"checkpoint"`
	Path       []string `json:"path"`
}

type receiptEntry struct {
	Index        Index           `json:"index"`
	Hash         string          `json:"hash"`
	Term         string          `json:"term"`
	Time         string          `json:"time"`
	Type         string          `json:"type"`
	Command      *receiptCommand `json:"command,omitempty"`
	PreviousHash string          `json:"previous_hash"`
	Bytes        string          `json:"bytes"`
}

type receiptCommand struct {
	Key      string    `json:"key"`
	Request  RequestID `json:"request"`
	Expires  Index     `json:"expires"`
	Language Language  `json:"language"`
	Text     string    `json:"text"`

	Gas       uint64   `json:"gas,omitempty"`
	Cosigners []string `json:"cosigners,omitempty"` // the ids of their keys
}

type receiptBatch struct {
	Place int      `json:"place"`
	Count int      `json:"count"`
	Head  string   `json:"head"`
	Path  []string `json:"path"`
}

type receiptResult struct {
	Status  string `json:"status"`
	Code    Code   `json:"code"`
	Value   string `json:"value"`
	Message string `json:"message"`

	// Gas, At and Effects are present only in a result with gas, such as a program's.
	Gas     uint64 `json:"gas,omitempty"`
	At      string `json:"at,omitempty"`
	Effects string `json:"effects,omitempty"`
}

type receiptAnswer struct {
	Node  string `json:"node"`
	Bytes string `json:"bytes"`
}

type receiptCertificate struct {
	Index Index    `json:"index"`
	Term  string   `json:"term"`
	Nodes []string `json:"nodes"`
	Bytes string   `json:"bytes"`
}

type receiptEpoch struct {
	Index        Index  `json:"index"`
	PreviousHash string `json:"previous_hash"`
	Entry        string `json:"entry"`
	Certificate  string `json:"certificate"`
}

// FormatReceipt returns the text of a receipt: indented JSON, ending in a newline. It does not
// check what the receipt says; package verify does.
func FormatReceipt(r *Receipt) ([]byte, error) {
	if r.Genesis == nil || r.Certificate == nil {
		return nil, receiptError("genesis or certificate is missing")
	}
	w := receiptJSON{
		Format: receiptFormat, Cluster: r.Genesis.ID().String(), Entry: describeEntry(r),
		Answers: make([]receiptAnswer, len(r.Answers)), Links: make([]string, len(r.Headers)),
		Certificate: describeCertificate(r.Certificate),
		Genesis:     hex.EncodeToString(AppendGenesis(nil, r.Genesis)),
	}
	if p := r.Witnessed; p != nil {
		w.Format, w.Witnessed = receiptFormatWitnessed, &receiptWitnessed{
			Checkpoint: p.Checkpoint, Path: hashTexts(p.Path),
		}
	}
	if c := w.Entry.Command; c != nil && len(c.Cosigners) > 0 {
		if _, deal := calltag.Deadline(uint64(c.Expires)); deal {
			w.Format = receiptFormatDeal
		}
	}
	if r.Signer != (PublicKey{}) {
		w.Signer = r.Signer.String()
	}
	for i := range r.Cosigners {
		w.Cosigners = append(w.Cosigners, r.Cosigners[i].String())
	}
	if r.Batch != nil {
		w.Batch = describeBatch(r)
	}
	if res := r.Result; res != nil {
		w.Result = &receiptResult{
			Status: res.Status.String(), Code: res.Code, Value: res.Value, Message: res.Message,
		}
		if res.Gas != 0 { // At and Effects are signed only in a result with gas
			w.Result.Gas, w.Result.At, w.Result.Effects = res.Gas, res.At, res.Effects.String()
		}
	}
	for i := range r.Answers {
		a := &r.Answers[i]
		w.Answers[i] = receiptAnswer{a.Node.String(), hex.EncodeToString(AppendAnswer(nil, a))}
	}
	for i, l := range r.Headers {
		w.Links[i] = hex.EncodeToString(AppendEntryHeader(nil, l))
	}
	var err error
	if w.Epochs, err = describeEpochs(r.Epochs); err != nil {
		return nil, err
	}
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false) // people read it: transfer(a->b) and not transfer(a-\u003eb)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(w); err != nil {
		return nil, receiptError("%w", err)
	}
	return b.Bytes(), nil
}

func describeEpochs(all []EpochChange) ([]receiptEpoch, error) {
	epochs := make([]receiptEpoch, len(all))
	for i := range all {
		e := &all[i]
		if e.Certificate == nil {
			return nil, receiptError("the certificate of epoch %d is missing", i)
		}
		epochs[i] = receiptEpoch{
			e.Entry.Index, e.Prev.String(),
			hex.EncodeToString(AppendEntry(nil, &e.Entry)),
			hex.EncodeToString(AppendCertificate(nil, e.Certificate)),
		}
	}
	return epochs, nil
}

func readEpochs(f *hexFields, all []receiptEpoch) (epochs []EpochChange) {
	for _, e := range all {
		epochs = append(epochs, EpochChange{
			Prev:        field(f, "epoch", e.PreviousHash, (*Decoder).Hash),
			Entry:       field(f, "epoch", e.Entry, (*Decoder).Entry),
			Certificate: field(f, "epoch", e.Certificate, (*Decoder).Certificate),
		})
	}
	return epochs
}

func describeEntry(r *Receipt) receiptEntry {
	e := &r.Entry
	d := receiptEntry{
		Index: e.Index, Hash: e.ChainHash(r.Prev).String(), Term: e.Term.String(),
		Time: e.Time.String(), Type: e.Type.String(), PreviousHash: r.Prev.String(),
		Bytes: hex.EncodeToString(AppendEntry(nil, e)),
	}
	if e.Type == EntryCommand {
		if c, err := ParseCommand(e.Payload); err == nil {
			d.Command = &receiptCommand{
				Key: c.Key.String(), Request: c.Request, Expires: c.Expires, Language: c.Language,
				Text: c.Text, Gas: c.Gas,
			}
			for i := range c.Cosigners {
				d.Command.Cosigners = append(d.Command.Cosigners, c.Cosigners[i].Key.String())
			}
		}
	}
	return d
}

func describeBatch(r *Receipt) *receiptBatch {
	d := &receiptBatch{
		Count: r.Batch.Head.Count, Path: hashTexts(r.Batch.Path),
		Head: hex.EncodeToString(r.Batch.Head.Payload()),
	}
	if c, err := ParseCommand(r.Entry.Payload); err == nil {
		d.Place, _ = r.Batch.Head.Place(&c)
	}
	return d
}

func hashTexts(all []Hash) []string {
	texts := make([]string, len(all))
	for i := range all {
		texts[i] = all[i].String()
	}
	return texts
}

func describeCertificate(c *QuorumCertificate) receiptCertificate {
	d := receiptCertificate{
		Index: c.Pos.Index, Term: c.Term.String(),
		Nodes: make([]string, len(c.Votes)), Bytes: hex.EncodeToString(AppendCertificate(nil, c)),
	}
	for i := range c.Votes {
		d.Nodes[i] = c.Votes[i].Node.String()
	}
	return d
}

// ParseReceipt reads what FormatReceipt wrote, also after another program has written it again with
// the same values: key order, white space, escapes and the spelling of numbers are free. It refuses
// a field that is missing, unknown or there twice. It checks the form; package verify checks what
// the receipt says.
func ParseReceipt(text []byte) (*Receipt, error) {
	if len(text) > ReceiptBytesMax {
		return nil, receiptError("%d bytes, at most %d", len(text), ReceiptBytesMax)
	}
	var w receiptJSON
	got, err := entryReceiptSyntax.values(text)
	if err == nil {
		err = newer.Format(formatOf(got), receiptFormatDeal)
	}
	if err == nil {
		err = setFields(&w, got)
	}
	if err != nil {
		return nil, receiptError("%w: %w", ErrMalformed, err)
	}
	if !slices.Contains([]string{receiptFormat, receiptFormatWitnessed, receiptFormatDeal},
		w.Format) {
		return nil, receiptError("%w: format %.40q, this program knows %q to %q", ErrMalformed,
			w.Format, receiptFormat, receiptFormatDeal)
	}
	r, err := w.read()
	if err != nil {
		return nil, receiptError("%w", err)
	}
	// read took only the essential fields. Writing the receipt again and comparing checks all the
	// others, and refuses unknown ones.
	canonical, err := FormatReceipt(r)
	if err == nil {
		err = entryReceiptSyntax.same(text, got, canonical)
	}
	if err != nil {
		return nil, err
	}
	return r, nil
}

// formatOf returns the field "format" of parsed JSON, or "" if it is missing or not a string.
func formatOf(values any) string {
	object, _ := values.(map[string]any)
	format, _ := object["format"].(string)
	return format
}

// setFields fills the struct that w points to from a result of receiptSyntax.values.
func setFields(w, values any) error {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false) // escaping would turn each < into six bytes
	if err := encoder.Encode(values); err != nil {
		return err
	}
	return json.Unmarshal(text.Bytes(), w)
}

// read makes the receipt from the fields that hold bytes.
func (w *receiptJSON) read() (*Receipt, error) {
	if len(w.Epochs) > ReceiptEpochsMax || len(w.Links) > receiptHeadersMax ||
		len(w.Answers) > VotersMax || len(w.Cosigners) > cosignersMax {
		return nil, fmt.Errorf("%d epochs, %d links, %d answers, %d cosigners; at most %d, %d, "+
			"%d, %d", len(w.Epochs), len(w.Links), len(w.Answers), len(w.Cosigners),
			ReceiptEpochsMax, receiptHeadersMax, VotersMax, cosignersMax)
	}
	var f hexFields
	r := &Receipt{
		Genesis: field(&f, "genesis", w.Genesis, (*Decoder).Genesis),
		Prev:    field(&f, "previous_hash", w.Entry.PreviousHash, (*Decoder).Hash),
		Entry:   field(&f, "entry", w.Entry.Bytes, (*Decoder).Entry),
		Certificate: field(&f, "certificate", w.Certificate.Bytes,
			(*Decoder).Certificate),
	}
	// A public key has 32 bytes, like a hash.
	if w.Signer != "" {
		r.Signer = PublicKey(field(&f, "signer", w.Signer, (*Decoder).Hash))
	}
	for _, k := range w.Cosigners {
		r.Cosigners = append(r.Cosigners, PublicKey(field(&f, "cosigner", k, (*Decoder).Hash)))
	}
	for _, l := range w.Links {
		r.Headers = append(r.Headers, field(&f, "link", l, (*Decoder).EntryHeader))
	}
	for _, a := range w.Answers {
		r.Answers = append(r.Answers, field(&f, "answer", a.Bytes, (*Decoder).Answer))
	}
	r.Epochs = readEpochs(&f, w.Epochs)
	if w.Batch != nil {
		r.Batch = w.Batch.read(&f)
	}
	if w.Result != nil {
		r.Result = w.Result.read(&f)
	}
	if w.Witnessed != nil {
		r.Witnessed = w.Witnessed.read(&f)
	}
	return r, f.err
}

func (w *receiptWitnessed) read(f *hexFields) *WitnessProof {
	p := &WitnessProof{Checkpoint: w.Checkpoint}
	if len(w.Path) > witnessPathMax {
		f.fail("witnessed", fmt.Errorf("%w: a path of %d hashes", ErrMalformed, len(w.Path)))
		return p
	}
	for _, h := range w.Path {
		p.Path = append(p.Path, field(f, "path", h, (*Decoder).Hash))
	}
	return p
}

func (w *receiptBatch) read(f *hexFields) *BatchProof {
	p := &BatchProof{}
	payload := field(f, "batch", w.Head, func(d *Decoder) []byte { return d.Fixed(d.Rest()) })
	head, err := ParseBatchHead(payload)
	if err != nil {
		f.fail("batch", err)
	}
	p.Head = head
	for _, h := range w.Path {
		p.Path = append(p.Path, field(f, "path", h, (*Decoder).Hash))
	}
	return p
}

func (w *receiptResult) read(f *hexFields) *Result {
	r := &Result{Code: w.Code, Value: w.Value, Message: w.Message, Gas: w.Gas, At: w.At}
	if w.Gas != 0 {
		r.Effects = field(f, "effects", w.Effects, (*Decoder).Hash)
	}
	// An unknown status stays 0, which the check below refuses.
	for _, s := range []Status{StatusOK, StatusRefused} {
		if s.String() == w.Status {
			r.Status = s
		}
	}
	// Encode and decode the result, to apply the decoder's checks of status, code and lengths.
	d := NewDecoder(AppendResult(nil, r))
	if d.Result(); d.Done() != nil {
		f.fail("result", d.Err())
	}
	return r
}

// hexFields remembers the first field that could not be read.
type hexFields struct{ err error }

func (f *hexFields) fail(name string, err error) {
	if f.err == nil {
		f.err = fmt.Errorf("%s: %w", name, err)
	}
}

// field decodes the hexadecimal digits of one field, and reads all of the bytes with read. It
// records a failure in f under name, and does nothing if f has failed already.
func field[T any](f *hexFields, name, digits string, read func(*Decoder) T) (value T) {
	if f.err != nil {
		return value
	}
	b, err := hex.DecodeString(digits)
	if err != nil {
		f.fail(name, fmt.Errorf("%w: %w", ErrMalformed, err))
		return value
	}
	d := NewDecoder(b)
	value = read(d)
	if err := d.Done(); err != nil {
		f.fail(name, err)
	}
	return value
}
