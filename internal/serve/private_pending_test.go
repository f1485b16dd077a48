package serve

import "testing"

func TestPendingEntriesOfLimitedTokens(t *testing.T) {
	w := newPrivate(t, 0, hiddenA)
	w.submit("bank", `Post ref "auth" pending holder "shop" debit "zebraone" 9 USD, `+
		`credit "shop" 9 USD`)
	w.submit("bank", `Post ref "other" memo "zebra" pending debit "zebraone" 1 USD, `+
		`credit "shopzebraone" 1 USD`)
	w.submit("bank", `Post ref "gift" pending debit "zebraone" 1 USD, credit "shop:till" 1 USD`)
	s := w.served("shop", false)
	const applied = `"status":"applied"`
	for _, token := range []string{"reader", "till"} {
		s.want(s.fetch(token, "GET /v1/pending?reference=auth"), `"state":"pending"`,
			`"postings":[{"account":"shop","side":"credit","currency":"USD","amount":"9",`)
		s.want(s.fetch(token, "GET /v1/pending?reference=other"), `"entries":[]`)
		s.want(s.fetch(token, "GET /v1/journal?reference=auth"), "409\n")
		s.want(s.fetch(token, "GET /v1/journal?reference=other"), `"entries":[]`)
		// An empty list would wrongly say that the bank has reserved nothing.
		for _, route := range []string{"GET /v1/pending", "GET /v1/journal"} {
			s.want(s.fetch(token, route+"?reference=gift&client=bank"), "400\n", "omit client")
			s.want(s.fetch(token, route+"?reference=other&client=bank"), `"entries":[]`)
		}
		s.want(s.fetch(token, "GET /v1/balances?account=shop"), `"pending_credits":"9"`)
	}
	// The holder of an entry does see who has placed it.
	s.want(s.fetch("till", "GET /v1/pending?reference=auth&client=bank"), `"client":"bank"`)
	const capture = `POST /v1/pending/captures {"entry":"auth","of":"bank","reference":"c",` +
		`"amount":"4","currency":"USD","keep":true}`
	s.want(s.fetch("reader", capture), "403\n")
	s.want(s.fetch("till", capture), applied)
	s.want(s.fetch("till", "GET /v1/journal?reference=c"), `"account":"shop","credit":"4"`)
	s.want(s.fetch("till", `POST /v1/pending/adjustments {"entry":"auth","of":"bank",`+
		`"amount":"50","currency":"USD"}`), "E-AUTH")
	s.want(s.fetch("till", `POST /v1/pending/voids {"entry":"other","of":"bank"}`), "E-NOENTRY")
	s.want(s.fetch("till", `POST /v1/pending/voids {"entry":"auth","of":"bank","reference":"v"}`),
		applied)
	s.want(s.fetch("till", "GET /v1/journal?reference=v"), `"entries":[]`)
	s.want(s.fetch("till", `POST /v1/pending {"reference":"own","postings":[`+
		`{"account":"shop","debit":"1","currency":"USD"},`+
		`{"account":"shop:till","credit":"1","currency":"USD"}]}`), applied)
	s.want(s.fetch("till", "GET /v1/journal?reference=own"), "409\n")
	s.want(s.fetch("till", "GET /v1/pending?reference=own&client=shop"), `"client":"shop"`)
}
