package gateway

import "juno"

// eventJSON is an event in the life of a payment, such as its capture or reversal; see
// juno.PaymentEvent.
type eventJSON struct {
	Event       string        `json:"event"`
	Index       juno.Index    `json:"index"`
	CommittedAt string        `json:"committed_at"`
	Client      string        `json:"client,omitempty"`
	Reference   string        `json:"reference,omitempty"`
	Of          string        `json:"of,omitempty"`
	Force       bool          `json:"force,omitempty"`
	ExpiresAt   string        `json:"expires_at,omitempty"`
	Postings    []postingJSON `json:"postings"`
}

func lifeJSON(life []juno.PaymentEvent) []eventJSON {
	all := make([]eventJSON, len(life))
	for i, e := range life {
		all[i] = eventJSON{
			Event: e.Event, Index: e.Index, CommittedAt: e.CommittedAt.String(), Client: e.Client,
			Reference: e.Reference, Of: e.Of, Force: e.Force, Postings: postingsJSON(e.Postings),
		}
		if e.ExpiresAt != 0 {
			all[i].ExpiresAt = e.ExpiresAt.String()
		}
	}
	return all
}

func postingsJSON(postings []juno.Posting) []postingJSON {
	all := make([]postingJSON, len(postings))
	for i, p := range postings {
		all[i] = postingJSON{Account: p.Account, Currency: p.Currency}
		if amount := p.Amount.String(); p.Side == juno.Debit {
			all[i].Debit = &amount
		} else {
			all[i].Credit = &amount
		}
	}
	return all
}
