package gateway

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"net/http"
	"time"

	"juno"
	"juno/internal/write/typed"
)

// Pending entries and refunds have routes of their own. If they were options of the routes for
// entries and reversals, a lost field would post the entry at once, or reverse the whole amount.

// deadlineJSON is the deadline of a pending entry: a time in Until, or a duration in For.
type deadlineJSON struct {
	Until nullable `json:"until"`
	For   nullable `json:"for"`
}

func (d *deadlineJSON) deadline() (time.Time, time.Duration, error) {
	until, after, err := typed.ParseDeadline(d.Until.text, d.For.text)
	empty := notEmpty(map[string]optional{"until": d.Until.optional, "for": d.For.optional})
	return until, after, cmp.Or(empty, err)
}

// checkSet refuses a deadline that is only null, with which a new pending entry would never expire.
func (d *deadlineJSON) checkSet() error {
	const absence = "to reserve the money without a deadline"
	switch {
	case d.Until.null && !d.For.given:
		return unsetField("until", absence)
	case d.For.null && !d.Until.given:
		return unsetField("for", absence)
	}
	return nil
}

// newPendingJSON is the body of POST /v1/pending. See juno.Hold for the holder, the deadline and
// Scheduled.
type newPendingJSON struct {
	journalEntryJSON
	deadlineJSON
	Holder    optional `json:"holder"`
	Scheduled bool     `json:"scheduled"`
}

func (j *newPendingJSON) write() (typed.Write, error) {
	entry, errEntry := j.whole()
	until, after, err := j.deadline()
	err = cmp.Or(errEntry, err, j.checkSet(), notEmpty(map[string]optional{"holder": j.Holder}))
	return typed.PostPending(entry, juno.Hold{
		Holder: j.Holder.text, Until: until, For: after, Scheduled: j.Scheduled,
	}), err
}

// amendmentJSON is a request about an earlier entry, such as a capture or a refund; see
// juno.Amendment for its fields. Entry is the reference of the earlier entry.
type amendmentJSON struct {
	journalEntryJSON
	deadlineJSON
	Entry   string     `json:"entry"`
	Of      optional   `json:"of"`
	Index   entryIndex `json:"index"`
	Keep    bool       `json:"keep"`
	Prorata bool       `json:"prorata"`
	// A capture without these fields takes the whole amount, so null must not mean absent. Part
	// hides the embedded Postings, which has the same JSON name.
	Amount   notNull[optional]      `json:"amount"`
	Currency notNull[optional]      `json:"currency"`
	Part     notNull[[]postingJSON] `json:"postings"`
}

// notNull is a field that may be absent, and not null.
type notNull[T any] struct{ value T }

// UnmarshalJSONFrom implements json.UnmarshalerFrom, so that the options of the decoder apply.
func (n *notNull[T]) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	if d.PeekKind() == jsontext.KindNull {
		return errors.New("amount, currency and postings cannot be null: give amount and " +
			"currency, or postings. To capture everything, leave all three out. To refund " +
			"everything, send a reversal instead")
	}
	return json.UnmarshalDecode(d, &n.value)
}

func (j *amendmentJSON) amendment() (juno.Amendment, error) {
	amount, currency := j.Amount.value, j.Currency.value
	j.Postings = j.Part.value
	e, errEntry := j.whole()
	until, after, errDeadline := j.deadline()
	a := juno.Amendment{
		Of: j.Of.text, Reference: e.Reference, Memo: e.Memo, ID: e.ID, Date: e.Date, Tags: e.Tags,
		Currency: currency.text, Postings: e.Postings, Keep: j.Keep, Until: until, For: after,
		Force: j.Force, Index: juno.Index(j.Index), Prorata: j.Prorata,
	}
	empty := notEmpty(map[string]optional{"of": j.Of, "amount": amount, "currency": currency})
	if err := cmp.Or(errEntry, errDeadline, empty); err != nil {
		return a, err
	}
	if amount.given != currency.given {
		return a, bad("Want both amount and currency, or neither", "")
	}
	var err error
	// Without an amount, the Amendment gets the zero amount, which stands for the absent field.
	if a.Amount, err = juno.ParseAmount(cmp.Or(amount.text, "0")); err != nil {
		return a, bad("amount: "+err.Error(), "")
	}
	return a, nil
}

// checkEntry refuses a request that lacks the reference of the earlier entry.
func (j *amendmentJSON) checkEntry() error {
	if j.Entry == "" {
		return bad("entry: want the reference of the earlier entry", "")
	}
	return nil
}

// settlementJSON is a capture, an adjustment or a void. verb is the function that makes its
// command, such as typed.Capture.
type settlementJSON struct {
	amendmentJSON
	verb func(reference string, a juno.Amendment) typed.Write
}

func (j *settlementJSON) write() (typed.Write, error) {
	a, err := j.amendment()
	return j.verb(j.Entry, a), cmp.Or(err, j.checkEntry())
}

// refundJSON is the body of POST /v1/journal/refunds.
type refundJSON struct {
	amendmentJSON
	PaymentID optional `json:"payment_id"`
}

func (j *refundJSON) write() (typed.Write, error) {
	a, err := j.amendment()
	if err == nil && !j.PaymentID.given {
		err = j.checkEntry()
	}
	if err != nil {
		return typed.Write{}, err
	}
	a.ByID = j.PaymentID.given
	name, err := reversedName(j.Entry, j.Of, j.PaymentID)
	return typed.Refund(name, a), err
}

// tagJSON is the body of POST /v1/journal/tags.
type tagJSON struct {
	amendmentJSON
	Key   string   `json:"key"`
	Value optional `json:"value"`
}

func (j *tagJSON) write() (typed.Write, error) {
	a, err := j.amendment()
	if err = cmp.Or(err, j.checkEntry()); err == nil && !j.Value.given {
		err = bad("value: want a string", "An empty value removes a tag.")
	}
	return typed.Tag(j.Entry, j.Key, j.Value.text, a), err
}

// pendingJSON is an entry in the answer of GET /v1/pending.
type pendingJSON struct {
	Index       juno.Index           `json:"index"`
	Client      *string              `json:"client"`
	Reference   string               `json:"reference"`
	Holder      *string              `json:"holder"`
	State       string               `json:"state"`
	Scheduled   bool                 `json:"scheduled"`
	ExpiresAt   *string              `json:"expires_at"`
	Memo        *string              `json:"memo"`
	Tags        map[string]string    `json:"tags"`
	CommittedAt string               `json:"committed_at"`
	EndedIndex  *juno.Index          `json:"ended_index"`
	Code        *juno.Code           `json:"code"`
	Postings    []pendingPostingJSON `json:"postings"`
	Life        []eventJSON          `json:"life,omitempty"`
}

type pendingPostingJSON struct {
	Account  string    `json:"account"`
	Side     juno.Side `json:"side"`
	Currency string    `json:"currency"`
	Amount   string    `json:"amount"`
	Captured string    `json:"captured"`
	Released string    `json:"released"`
}

// lookupPending is GET /v1/pending?reference=R[&client=C].
func (g *Gateway) lookupPending(w http.ResponseWriter, r *http.Request) error {
	given := r.URL.Query()
	at, err := indexOf(given.Get("at"), 0)
	if err != nil {
		return err
	}
	if !given.Has("reference") {
		return bad("Want the parameter reference",
			"POST /v1/query reads the table pending_entries.")
	}
	found, index, err := typed.LookupPending(r.Context(), g.queryOf(w, r),
		given.Get("reference"), given.Get("client"), at)
	if err != nil {
		return err
	}
	entries := make([]pendingJSON, len(found))
	for i, e := range found {
		postings := make([]pendingPostingJSON, len(e.Postings))
		for j, p := range e.Postings {
			postings[j] = pendingPostingJSON{
				p.Account, p.Side, p.Currency, p.Amount.String(), p.Captured.String(),
				p.Released.String(),
			}
		}
		entries[i] = pendingJSON{
			e.Index, orNull(e.Client), e.Reference, orNull(e.Holder), e.State, e.Scheduled, nil,
			orNull(e.Memo), e.Tags, e.CommittedAt.String(), orNull(e.EndedIndex), orNull(e.Code),
			postings, lifeJSON(e.Life),
		}
		if e.ExpiresAt != 0 {
			entries[i].ExpiresAt = new(e.ExpiresAt.String())
		}
	}
	return answerJSON(w, http.StatusOK, struct {
		Index    juno.Index    `json:"index"`
		Entries  []pendingJSON `json:"entries"`
		Warnings []string      `json:"warnings,omitempty"`
	}{index, entries, w.Header()[warningHeader]})
}
