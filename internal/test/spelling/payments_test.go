package spelling

import (
	"math/big"
	"math/rand/v2"
	"strings"

	"juno"
)

// payment is what a user means. In its names @ stands for the prefix of a lane.
type payment struct {
	source, target, amount, currency, memo string
	reference                              string
}

// verdict is what the user is told. It is zero for an applied payment.
type verdict struct {
	code    juno.Code
	message string
}

const oddName = `@Zoë's "tab" (1), a->b; \`

// accounts is how an operator sets up a lane. The payments are signed by alice.
const accounts = `Group {
	Open "@bank" owner "alice" floor none; Open "@ann" owner "alice"; Open "@empty" owner "alice";
	Open "@Zoë's \"tab\" (1), a->b; \\" owner "alice"; Open "@foreign" owner "bob";
	Open "@line" owner "alice" floor -5 USD floor -5 XXX;
	Open "@reserve" owner "alice" floor 4 USD floor 4 XXX;
	Open "@full" owner "alice" ceiling 3 USD ceiling 3 XXX;
	Open "@frozen" owner "alice"; SetAccount "@frozen" status frozen;
	Open "@closed" owner "alice"; SetAccount "@closed" status closed }`

var (
	usable  = []string{"@bank", "@ann", oddName, "@foreign", "@line", "@reserve", "@full"}
	amounts = []string{"0.01", "1", "2.5", "3", "7"}
	// memos can be mistaken for something else. Random ones are made of memoParts.
	memos = []string{
		"rent for May", `Ann's "half"`, "two\nlines", "x##CODEtransfer(a->b, 1 USD)",
		"(March); rent", "(see invoice; May", "transfer(s) for May", "CreateAccount fee",
		`Post memo "x`, `(transfer! "a" "b" "USD" 50) ; `, "Miete für März, 五月 🏠", " padded ",
		`C:\new\table`, "$1 ? :name -- /* ;", `\N`,
	}
	memoParts = []string{
		`"`, "'", `\`, "\n", "\t", "##CODE", "#", "(", ")", ";", "}", ",", " ", "é", "x", "Post ",
		"transfer(",
	}
)

type generator struct{ *rand.Rand }

func (g generator) pick(all ...string) string { return all[g.IntN(len(all))] }

// kinds turn a payment that would be applied into one for a rule.
var kinds = []func(generator, *payment){
	func(_ generator, p *payment) { p.source, p.target = "@empty", "@empty" },
	func(g generator, p *payment) { p.source = g.pick(usable...); p.target = p.source },
	func(_ generator, p *payment) { p.source, p.amount = "@empty", "0" },
	func(_ generator, p *payment) { p.amount, p.currency = "0.001", "USD" },
	func(_ generator, p *payment) { p.amount = "1" + strings.Repeat("0", 70) },
	func(_ generator, p *payment) { p.amount = new(big.Int).Lsh(big.NewInt(1), 256).String() },
	func(_ generator, p *payment) { p.currency = "EUR" },
	func(_ generator, p *payment) { p.source = "@no-payer" },
	func(_ generator, p *payment) { p.target = "@no-payee" },
	func(g generator, p *payment) { p.source = g.pick("@frozen", "@closed") },
	func(g generator, p *payment) { p.target = g.pick("@frozen", "@closed") },
	func(g generator, p *payment) { p.target, p.amount = g.pick("@frozen", "@closed"), "0" },
	func(_ generator, p *payment) { p.source = "@foreign" },
	func(g generator, p *payment) { p.source = g.pick("sys:issuance", "v:hold/x", "k:00") },
	func(g generator, p *payment) { p.target = g.pick("sys:issuance", "v:hold/x", "k:00") },
	func(_ generator, p *payment) { p.target = "sys:issuance" },
	func(_ generator, p *payment) { p.source = "@line" },
	func(_ generator, p *payment) { p.source = "@reserve" },
	func(_ generator, p *payment) { p.target, p.amount = "@full", "7" },
	func(g generator, p *payment) { p.source, p.target = g.pick(usable...), g.pick(usable...) },
}

// payments returns rounds of payments. A round has each kind and each memo once, in random order.
func payments(seed uint64, rounds int) (all []payment) {
	g := generator{rand.New(rand.NewPCG(seed, 46))}
	for range rounds {
		for _, i := range g.Perm(len(kinds) + len(memos)) {
			p := payment{
				source: "@bank", target: g.pick(usable[1:6]...), amount: g.pick(amounts...),
				currency: g.pick("USD", "XXX"),
			}
			for range g.IntN(5) {
				p.memo += g.pick(memoParts...)
			}
			if i < len(kinds) {
				kinds[i](g, &p)
			} else {
				p.memo = memos[i-len(kinds)]
			}
			all = append(all, p)
		}
	}
	return all
}

func (p *payment) exact() juno.Amount {
	a, err := juno.ParseAmount(p.amount)
	if err != nil {
		panic(err)
	}
	return a
}
