package soundness

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
)

// world is a ledger as the naive interpreter sees it during one command.
type world struct {
	state   hopper.State
	env     *hopper.Env
	items   map[hopper.Item]any // that were written; nil: deleted
	made    []*money
	changed map[string]bool // modules of which rows or vaults changed
	steps   int
}

// module is the text of a module, and who may upgrade it.
type module struct {
	*node
	guard *hopper.Guard
}

func (m module) declared(kind string) (all []*node) {
	for _, d := range m.list[3:] {
		if d.head() == kind {
			all = append(all, d)
		}
	}
	return all
}

// run runs a command. It returns the code that it ends with, "" for none, and what it wrote.
func run(state hopper.State, env *hopper.Env, text string) (w *world, code juno.Code) {
	w = &world{
		state: state, env: env, items: map[hopper.Item]any{}, changed: map[string]bool{},
	}
	defer func() {
		if r := recover(); r != nil {
			c, refused := r.(refusal)
			if !refused {
				panic(r)
			}
			code = juno.Code(c)
		}
	}()
	forms, err := hopper.Read(hopper.CommandSource, text)
	if err != nil {
		panic(err)
	}
	for _, f := range forms {
		switch n := nodeOf(f); n.head() {
		case "module":
			w.deploy(n)
		case "use":
		default:
			w.eval(n, "")
		}
	}
	for _, m := range w.made {
		if !m.gone {
			panic("money of " + m.currency + " was lost")
		}
	}
	var names []string
	for name := range w.changed {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		for _, d := range w.module(name).declared("invariant") {
			refuseIf(!w.eval(d.list[2], name).(bool), hopper.CodeInvariant)
		}
	}
	return w, ""
}

func (w *world) get(i hopper.Item) any {
	if v, written := w.items[i]; written {
		return v
	}
	v, err := w.state.Get(i)
	if err != nil {
		panic(err)
	}
	if v == nil {
		return nil
	}
	return valueOf(v)
}

func (w *world) set(i hopper.Item, v any) {
	w.items[i] = v
	if i.Kind == hopper.ItemRow {
		w.changed[i.Name] = true
	}
}

func (w *world) module(name string) module {
	return w.get(hopper.Item{Kind: hopper.ItemModule, Name: name}).(module)
}

func (w *world) deploy(n *node) {
	name := n.list[1].name
	item := hopper.Item{Kind: hopper.ItemModule, Name: name}
	start := "init"
	if old, _ := w.get(item).(module); old.node != nil {
		start = "migrate"
		refuseIf(!w.satisfied(old.guard, "", 0), hopper.CodeGovern)
	}
	m := module{n, w.eval(n.list[2], "").(*hopper.Guard)}
	w.set(item, m)
	w.changed[name] = true
	for _, d := range m.declared(start) {
		w.body(d.list[1:], name)
	}
}

func (w *world) satisfied(g *hopper.Guard, in string, refs int) bool {
	signs := func(who func(s hopper.Signer) bool) bool {
		return in == "" && slices.ContainsFunc(w.env.Signers, who)
	}
	one := func(p *hopper.Guard) bool { return w.satisfied(p, in, refs) }
	switch g.Kind {
	case hopper.GuardAlways:
		return true
	case hopper.GuardKeys:
		n := 0
		for _, k := range g.Keys {
			if signs(func(s hopper.Signer) bool { return s.Key == k }) {
				n++
			}
		}
		return n >= g.N
	case hopper.GuardRef:
		refuseIf(refs == 16, hopper.CodeGuard)
		named, ok := w.get(hopper.Item{Kind: hopper.ItemGuard, Name: g.Name}).(*hopper.Guard)
		return ok && w.satisfied(named, in, refs+1)
	case hopper.GuardModule:
		return in == g.Name
	case hopper.GuardAfter:
		return w.env.Time >= g.Time
	case hopper.GuardBefore:
		return w.env.Time < g.Time
	case hopper.GuardAll:
		return !slices.ContainsFunc(g.Parts, func(p *hopper.Guard) bool { return !one(p) })
	case hopper.GuardAny:
		return slices.ContainsFunc(g.Parts, one)
	case hopper.GuardClient:
		return signs(func(s hopper.Signer) bool { return s.Client == g.Name })
	case hopper.GuardOps:
		return signs(func(s hopper.Signer) bool { return s.Operator })
	}
	return false
}

func (w *world) account(name string) *hopper.Account {
	a, _ := w.get(hopper.Item{Kind: hopper.ItemAccount, Name: name}).(*hopper.Account)
	refuseIf(a == nil, juno.CodeAccount)
	return a
}

func (w *world) currency(code string) *hopper.Currency {
	c, _ := w.get(hopper.Item{Kind: hopper.ItemCurrency, Name: code}).(*hopper.Currency)
	refuseIf(c == nil, juno.CodeCurrency)
	return c
}

func (w *world) balance(account, currency string) *big.Rat {
	v := w.get(hopper.Item{Kind: hopper.ItemBalance, Name: account, Part: currency})
	if n, is := v.(number); is {
		return n.Rat
	}
	return new(big.Rat)
}

func (w *world) add(account, currency string, amount *big.Rat) {
	sum := new(big.Rat).Add(w.balance(account, currency), amount)
	refuseIf(max(sum.Num().BitLen(), sum.Denom().BitLen()) > 512, juno.CodeNumSize)
	w.set(hopper.Item{Kind: hopper.ItemBalance, Name: account, Part: currency}, number{sum, true})
	if a, _ := w.get(hopper.Item{
		Kind: hopper.ItemAccount, Name: account,
	}).(*hopper.Account); a != nil && a.Vault != "" {
		w.changed[a.Vault] = true
	}
}

func (w *world) proper(currency string, amount *big.Rat) *hopper.Currency {
	c := w.currency(currency)
	refuseIf(amount.Sign() < 0, juno.CodeAmount)
	if c.Scale >= 0 {
		unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(c.Scale)), nil)
		refuseIf(!new(big.Rat).Mul(amount, new(big.Rat).SetInt(unit)).IsInt(), juno.CodeScale)
	}
	refuseIf(floorOf(amount).BitLen() > 256, juno.CodeNumSize)
	return c
}

func (w *world) debit(account, currency string, amount *big.Rat, in string) {
	a := w.account(account)
	w.proper(currency, amount)
	refuseIf(!w.satisfied(a.Guard, in, 0), juno.CodeAuth)
	refuseIf(a.Floor && w.balance(account, currency).Cmp(amount) < 0, juno.CodeFunds)
	w.add(account, currency, new(big.Rat).Neg(amount))
}

func (w *world) credit(account, currency string, amount *big.Rat, in string) {
	if rest, vault := strings.CutPrefix(account, "v:"); vault && strings.Contains(rest, "/") {
		owner, _, _ := strings.Cut(rest, "/")
		owner = strings.ReplaceAll(owner, ".", "/")
		refuseIf(owner != in, juno.CodeAuth)
		item := hopper.Item{Kind: hopper.ItemAccount, Name: account}
		if w.get(item) == nil {
			w.set(item, &hopper.Account{
				Guard: &hopper.Guard{Kind: hopper.GuardModule, Name: owner}, Floor: true,
				Vault: owner,
			})
		}
	}
	refuseIf(strings.HasPrefix(account, "sys:"), juno.CodeReserved)
	w.account(account)
	w.add(account, currency, amount)
}

// issue makes money, or takes it away.
func (w *world) issue(currency string, amount *big.Rat, in string, sign int64) {
	c := w.proper(currency, amount)
	refuseIf(!w.satisfied(c.Issuer, in, 0), juno.CodeAuth)
	w.add(hopper.Issuance, currency, new(big.Rat).Mul(amount, big.NewRat(-sign, 1)))
}

// hand gives money to the program.
func (w *world) hand(currency string, amount *big.Rat, from ...string) *money {
	m := &money{currency: currency, amount: amount, from: from}
	w.made = append(w.made, m)
	return m
}

// take takes money from the program.
func take(v any) *money {
	m := v.(*money)
	if m.gone {
		panic("money of " + m.currency + " was used twice")
	}
	m.gone = true
	return m
}

// field returns a field of a record by its name.
func (w *world) field(v any, name string) any {
	r := v.(*record)
	return r.fields[slices.Index(w.fields(r.module, r.ctor), name)]
}

// fields returns the names of the fields of a record or variant.
func (w *world) fields(in, ctor string) []string {
	var names []string
	all := w.module(in).list[3:]
	for _, d := range all {
		variants := []*node{{isList: true, list: d.list[min(1, len(d.list)):]}}
		switch d.head() {
		case "defsum":
			variants = d.list[2:]
		case "defrecord", "defresource":
		default:
			continue
		}
		for _, v := range variants {
			if v.head() == ctor {
				for _, f := range v.list[1:] {
					names = append(names, f.head())
				}
				return names
			}
		}
	}
	panic("no type " + ctor)
}

// construct makes a record, or a copy with other fields.
func (w *world) construct(n *node, in string) any {
	var r *record
	if n.head() == "with" {
		old := w.eval(n.list[1], in).(*record)
		r = &record{module: old.module, ctor: old.ctor, fields: slices.Clone(old.fields)}
	} else {
		r = &record{module: in, ctor: n.list[1].name}
		if head, rest, found := strings.Cut(r.ctor, "."); found {
			r.module, r.ctor = head, rest
		}
		r.fields = make([]any, len(n.list)-2)
	}
	names := w.fields(r.module, r.ctor)
	for _, f := range n.list[2:] {
		r.fields[slices.Index(names, f.head())] = w.eval(f.list[1], in)
	}
	return r
}

// row returns a row with all fields that its type has today.
func (w *world) row(i hopper.Item) *record {
	r, _ := w.get(i).(*record)
	return w.whole(r)
}

func (w *world) whole(r *record) *record {
	if r == nil {
		return nil
	}
	full := &record{module: r.module, ctor: r.ctor, fields: slices.Clone(r.fields)}
	for range len(w.fields(r.module, r.ctor)) - len(r.fields) {
		full.fields = append(full.fields, option{})
	}
	return full
}

func (w *world) table(n *node, in string) any {
	item := hopper.Item{Kind: hopper.ItemRow, Name: in, Part: n.list[1].name}
	key := w.eval(n.list[2], in).(string)
	if n.head() == "scan" {
		return w.scan(item, key, w.eval(n.list[3], in).(number))
	}
	item.Key = key
	proper := func() { refuseIf(key == "" || len(key) > 256, juno.CodeRange) }
	switch n.head() {
	case "get", "peek":
		proper()
		r := w.row(item)
		if r == nil {
			return option{}
		} else if n.head() == "peek" {
			return option{w.field(r, n.list[3].name), true}
		}
		return option{r, true}
	case "fetch", "take!", "delete!":
		proper()
		r := w.row(item)
		refuseIf(r == nil, hopper.CodeNoRow)
		if n.head() == "fetch" {
			return r
		}
		if w.set(item, nil); n.head() == "take!" {
			return r
		}
		return unit{}
	}
	proper()
	v, found := w.eval(n.list[3], in), w.get(item) != nil
	refuseIf(n.head() == "update!" && !found, hopper.CodeNoRow)
	refuseIf((n.head() == "insert!" || n.head() == "store!") && found, hopper.CodeRowExists)
	w.set(item, v)
	return unit{}
}

func (w *world) scan(table hopper.Item, from string, limit number) any {
	n := limit.Num().Int64()
	refuseIf(!limit.Num().IsInt64() || n > 1000, juno.CodeRange)
	stored, err := w.state.Rows(table.Name, table.Part, "", 1<<30)
	if err != nil {
		panic(err)
	}
	rows := make(map[string]any)
	for _, r := range stored {
		rows[r.Key] = valueOf(r.Record)
	}
	for i, v := range w.items {
		if i.Kind == hopper.ItemRow && i.Name == table.Name && i.Part == table.Part {
			rows[i.Key] = v
		}
	}
	var all list
	for key, v := range rows {
		if v != nil && key >= from {
			all = append(all, tuple{key, w.whole(v.(*record))})
		}
	}
	slices.SortFunc(all, func(a, b any) int {
		return cmp.Compare(a.(tuple)[0].(string), b.(tuple)[0].(string))
	})
	return all[:min(int64(len(all)), n)]
}
