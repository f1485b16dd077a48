package gateway

import (
	"strings"
	"testing"
)

func TestClientsRefundAndDecline(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			l.once("apply_all", inner("open_account", "ben", named{"owner": "bob"}),
				inner("post", pay("alice", "ben", "20"), named{"reference": "welcome"}))
			for range 2 {
				l.applied("open_account", "shop", named{"if_not_exists": true})
			}
			const toShop = ` debit "ben" 5 USD, credit "shop" 5 USD`
			s.applyAs(t, "bob", `Group { Post ref "o"`+toShop+`; Post ref "p" pending`+toShop+` }`)
			index := s.count(logLength)
			l.applied("call", "Reverse ? index ? amount 1 USD", "o", index)
			l.applied("post", pay("shop", "alice", "4"))
			l.returns(`{*"code":"E-FUNDS"*}`, "reverse", "o", named{"index": index})
			l.fails("Invalid", "reverse", "o", named{"index": 0})
			l.applied("refund", "o", usd("1", named{"index": index, "force": true}))
			l.once("reverse", "o", named{"index": index, "reference": "cb", "force": true})
			l.applied("void", "p", named{"index": index})
			s.wantCell("20", "SELECT available FROM accounts WHERE name = 'ben'")
			l.get(new([]any), "follow", 1, s.count(logLength), named{"pending": "all"})
		}
	})
}

func TestAdviceOfARefusalHasItsCaution(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/commands", `{"text":"transfer(alice->ben, 1 USD)"}`, 422,
		"check the name first; whoever opens an account owns it")
	s.wantCell(`no account ben; create it with Open "ben"`,
		"SELECT result FROM commands ORDER BY log_index DESC LIMIT 1")
}

func TestClientsRaiseOnRefusal(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			d.open(s, s, signs).raisesRefusals(signs)
		}
	})
}

func (l library) raisesRefusals(signs bool) {
	const funds = "Declined: E-FUNDS"
	tip, car := pay("alice", "bob", "1"), pay("alice", "bob", "500")
	l.applied("post", tip, named{"idempotency_key": "k"})
	l.fails("Declined: E-IDEMPOTENCY", "post", car, named{"idempotency_key": "k"})
	l.fails("Declined: E-BALANCE", "post", [][]any{tip[0], car[1]})
	l.fails(funds, "post", car)
	for _, replayed := range []bool{false, true} {
		var o told
		l.get(&o, "post", car, named{"idempotency_key": "car"})
		if o.Status != statusRefused || o.Replayed != replayed {
			l.t.Errorf("%+v, want a refusal, replayed: %t", o, replayed)
		}
	}
	l.fails(funds, "with_options", inner("post", car), named{"timeout": 60})
	l.fails(funds, "apply_all", inner("post", tip), inner("post", car))
	l.fails(funds+" entries[1]", "post_all", []named{{"postings": tip}, {"postings": car}})
	l.fails("Declined: E-REQUIRE", "command",
		`(require false "`+strings.Repeat("long ", 1000)+`")`)
	l.returns(`[*"E-FUNDS"*"applied"*]`, "apply_each", inner("post", car), inner("post", tip))
	l.returns(`{*"E-FUNDS"*}`, "dry_run", inner("post", car))
	if signs {
		var payload string
		l.get(&payload, "sign", "transfer(alice->bob, 500 USD)")
		l.fails(funds, "submit", payload)
		l.fails(funds, "send", "transfer(alice->bob, 500 USD)")
	}
}

// An expiry takes the place of the tag of a call. Without a reference, two programs that come to
// the same request number would both be told of one payment.
func TestClientsExpireOnlyWithAReference(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		l := d.open(s, s, true)
		const postings = ` debit "alice" 1 USD, credit "bob" 1 USD`
		l.fails("Invalid: a command that expires", "sign", "Post"+postings, 3, 1000)
		for _, text := range []string{
			`Post ref "a"` + postings, `Group ref "b" { Post` + postings + ` }`,
		} {
			var early, late string
			l.get(&late, "sign", text, 3, 1)
			l.fails("Problem: 422", "submit", late)
			l.get(&early, "sign", text, 3, 1000)
			l.applied("submit", early)
		}
	})
}
