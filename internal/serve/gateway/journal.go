package gateway

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/write/typed"
)

// headerJSON has the fields that journal entries and reversals have in common. ID is the payment
// id, and conditionalJSON has the conditions under which the write applies (conditions.go).
type headerJSON struct {
	ID        nullable          `json:"id"`
	Reference nullable          `json:"reference"`
	Date      optional          `json:"date"`
	Memo      optional          `json:"memo"`
	Tags      map[string]string `json:"tags"`
	conditionalJSON
}

// postingJSON has either a debit or a credit. In a sweep, they can be "all", "fill" or "rest".
type postingJSON struct {
	Account  string  `json:"account"`
	Debit    *string `json:"debit,omitempty"`
	Credit   *string `json:"credit,omitempty"`
	Currency string  `json:"currency"`
}

// entry returns a journal entry with the header's fields, and without postings.
func (h *headerJSON) entry() (juno.JournalEntry, error) {
	entry := juno.JournalEntry{
		Reference: h.Reference.text, Date: h.Date.text, Memo: h.Memo.text, Tags: h.Tags,
		ID: h.ID.text,
	}
	return entry, notEmpty(map[string]optional{
		"id": h.ID.optional, "reference": h.Reference.optional, "date": h.Date,
	})
}

func (p *postingJSON) posting() (juno.Posting, error) {
	side, text := juno.Debit, p.Debit
	if text == nil {
		side, text = juno.Credit, p.Credit
	}
	if text == nil || p.Debit != nil && p.Credit != nil {
		return juno.Posting{}, errors.New("want either debit or credit")
	}
	word := journal.WordOf(*text)
	posting := juno.Posting{
		Account: p.Account, Side: side, Currency: p.Currency,
		All: word == journal.All, Fill: word == journal.Fill, Rest: word == journal.Rest,
	}
	var err error
	if word == 0 {
		posting.Amount, err = juno.ParseAmount(*text)
	}
	return posting, err
}

// journalEntryJSON is an entry to be posted.
type journalEntryJSON struct {
	headerJSON
	Postings []postingJSON `json:"postings"`
	Force    bool          `json:"force"`
}

// whole returns the entry with its postings, which are nil only if the field is absent.
func (e *journalEntryJSON) whole() (juno.JournalEntry, error) {
	entry, err := e.entry()
	entry.Force = e.Force
	if err != nil || e.Postings == nil {
		return entry, err
	}
	entry.Postings = make([]juno.Posting, 0, len(e.Postings))
	for i := range e.Postings {
		p, err := e.Postings[i].posting()
		if err != nil {
			return entry, bad(fmt.Sprintf("postings[%d]: %v", i, err), "")
		}
		entry.Postings = append(entry.Postings, p)
	}
	return entry, nil
}

func (e *journalEntryJSON) write() (typed.Write, error) {
	entry, err := e.whole()
	return typed.Post(entry), err
}

// reversalJSON is the body of POST /v1/journal/reversals. Reverses is the reference of the entry to
// reverse. Of names that entry's client, if it is not the sender. PaymentID names the entry instead
// of these two. Index is the entry's log index, as in juno.Amendment.
type reversalJSON struct {
	headerJSON
	Reverses  string     `json:"reverses"`
	Of        optional   `json:"of"`
	PaymentID optional   `json:"payment_id"`
	Index     entryIndex `json:"index"`
	Force     bool       `json:"force"`
}

func (j *reversalJSON) write() (typed.Write, error) {
	e, err := j.entry()
	e.Force = j.Force
	if err == nil && j.Reverses == "" && !j.PaymentID.given {
		err = bad("reverses: want the reference of the entry to reverse",
			"To name the entry by one of its payments, give payment_id instead.")
	}
	// typed.Reverse takes only a reference. The other ways to name the entry need RefundAll.
	if err != nil || !j.Of.given && !j.PaymentID.given && j.Index == 0 {
		return typed.Reverse(j.Reverses, e), err
	}
	name, err := reversedName(j.Reverses, j.Of, j.PaymentID)
	return typed.RefundAll(name, juno.Amendment{
		Of: j.Of.text, ByID: j.PaymentID.given, Reference: e.Reference, Memo: e.Memo, ID: e.ID,
		Date: e.Date, Tags: e.Tags, Force: j.Force, Index: juno.Index(j.Index),
	}), err
}

// entryIndex is the log index of an earlier entry. It is 0 only if it is absent, since an unset
// variable must not name another entry.
type entryIndex juno.Index

// UnmarshalJSON implements json.Unmarshaler.
func (i *entryIndex) UnmarshalJSON(text []byte) error {
	if json.Unmarshal(text, (*uint64)(i)) != nil || *i == 0 {
		return errors.New("index: want the log index of the entry as a number, or leave it out")
	}
	return nil
}

// reversedName returns the reference or the payment id by which a reversal or a refund names its
// entry. It refuses a payment id together with a reference or with the client of.
func reversedName(reference string, of, paymentID optional) (string, error) {
	if paymentID.given && (reference != "" || of.given) {
		return "", bad("payment_id: it names the entry without its reference and without of", "")
	}
	err := notEmpty(map[string]optional{"of": of, "payment_id": paymentID})
	return cmp.Or(paymentID.text, reference), err
}

// signTyped signs and submits the command of a typed write, as POST /v1/commands does for a text.
func (g *Gateway) signTyped(w http.ResponseWriter, r *http.Request, body writeJSON) error {
	key, err := keyHeader(r)
	if err != nil {
		return err
	}
	write, err := validWrite(body, key != "")
	if err != nil {
		return err
	}
	if err := g.requireRules(r.Context()); err != nil {
		return err
	}
	// A retry with the key must have the same text, so the command gets no random nonce, which
	// Unique below may add.
	if key != "" {
		return g.sign(w, r, &submission{parsed: write.Command(), key: key})
	}
	err = g.sign(w, r, &submission{parsed: write.Unique()})
	// Replace the hint to retry by request number, which the typed routes do not take.
	if p := (*problem)(nil); errors.As(err, &p) && p.Request != "" {
		p.Hint = "GET " + p.Request + " says what became of it. " + againByReference
	}
	return err
}

// queryOf returns the function through which a typed read queries the ledger. That function uses
// the read consistency of the request, describes the read in the response's headers, and reserves
// the memory of the response as the rows arrive.
func (g *Gateway) queryOf(w http.ResponseWriter, r *http.Request) typed.Query {
	bytes := 0
	return func(ctx context.Context, q juno.Query) (juno.Rows, error) {
		rows, err := g.query(ctx, g.read(r), q)
		if err != nil {
			return nil, err
		}
		describeRead(w, rows)
		return &pageRows{Rows: query.Wrap(rows), ctx: ctx, bytes: &bytes}, nil
	}
}

// postedJSON is an entry in the answer of GET /v1/journal.
type postedJSON struct {
	Index       juno.Index        `json:"index"`
	Client      *string           `json:"client"`
	Reference   *string           `json:"reference"`
	Date        string            `json:"date"`
	Memo        *string           `json:"memo"`
	Tags        map[string]string `json:"tags"`
	Reverses    *string           `json:"reverses"`
	ReversedBy  *juno.Index       `json:"reversed_by"`
	CommittedAt string            `json:"committed_at"`
	Postings    []postingJSON     `json:"postings"`
	ID          string            `json:"id,omitempty"`
	Force       bool              `json:"force,omitempty"`
	Life        []eventJSON       `json:"life,omitempty"`
}

// lookup is GET /v1/journal?reference=R[&client=C].
func (g *Gateway) lookup(w http.ResponseWriter, r *http.Request) error {
	given := r.URL.Query()
	at, err := indexOf(given.Get("at"), 0)
	if err != nil {
		return err
	}
	if !given.Has("reference") {
		return bad("Want the parameter reference", "POST /v1/query reads the table journal.")
	}
	found, index, err := typed.Lookup(r.Context(), g.queryOf(w, r), given.Get("reference"),
		given.Get("client"), at)
	if err != nil {
		return err
	}
	entries := make([]postedJSON, len(found))
	for i, e := range found {
		entries[i] = postedJSON{
			e.Index, orNull(e.Client), orNull(e.Reference), e.Date, orNull(e.Memo), e.Tags,
			orNull(e.Reverses), orNull(e.ReversedBy), e.CommittedAt.String(),
			postingsJSON(e.Postings), e.ID, e.Force, lifeJSON(e.Life),
		}
	}
	return answerJSON(w, http.StatusOK, struct {
		Index    juno.Index   `json:"index"`
		Entries  []postedJSON `json:"entries"`
		Warnings []string     `json:"warnings,omitempty"`
	}{index, entries, w.Header()[warningHeader]})
}

// orNull returns nil for a zero value.
func orNull[T comparable](v T) *T {
	if v == *new(T) {
		return nil
	}
	return &v
}
