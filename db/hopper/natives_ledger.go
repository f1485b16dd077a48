package hopper

import "juno"

func text(v Value) string { return string(v.(Text)) }

// guardFunctions are the built-in functions that make guards.
var guardFunctions = []builtIn{
	{
		"(keys-n (n Nat) (keys (List Key))) Guard", 10,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			n, _ := args[0].(Int).Int64()
			return m.keysGuard(pos, int(min(n, guardKeysMax+1)), args[1].(List))
		}, "n of the keys signed",
	},
	{
		"(keys-all (keys (List Key))) Guard", 10,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.keysGuard(pos, len(args[0].(List)), args[0].(List))
		}, "all of the keys signed",
	},
	{
		"(keys-any (keys (List Key))) Guard", 10,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.keysGuard(pos, 1, args[0].(List))
		}, "one of the keys signed",
	},
	{"(guard-ref (name Text)) Guard", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		m.checkDefined(pos, text(args[0]))
		return m.namedGuard(pos, GuardRef, text(args[0]))
	}, "the guard with that name lets through, as it is then"},
	{
		"(module-guard (name Text)) Guard", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			// The module must exist. Otherwise whoever deploys it first would satisfy the guard.
			if name := text(args[0]); m.read(pos, Item{Kind: ItemModule, Name: name}) == nil {
				m.fail(pos, CodeNoModule, "there is no module %s yet, and whoever deploys it "+
					"first would satisfy the guard: deploy it before", name)
			}
			return m.namedGuard(pos, GuardModule, text(args[0]))
		}, "the code of that module asks",
	},
	{
		"(client-guard (name Text)) Guard", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.namedGuard(pos, GuardClient, text(args[0]))
		}, "a key of that client signed, whichever it has then",
	},
	{"(after (t Time)) Guard", 2, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return &Guard{Kind: GuardAfter, Time: args[0].(Time)}
	}, "t has come"},
	{"(before (t Time)) Guard", 2, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return &Guard{Kind: GuardBefore, Time: args[0].(Time)}
	}, "t has not come"},
	{
		"(all-of (g Guard)) Guard repeated", 8,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.parts(pos, GuardAll, args)
		}, "all of the guards let through",
	},
	{
		"(any-of (g Guard)) Guard repeated", 8,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.parts(pos, GuardAny, args)
		}, "one of the guards lets through",
	},
}

// keysGuard returns the guard that n of the keys in list satisfy, or fails.
func (m *machine) keysGuard(pos Pos, n int, list List) Value {
	m.charge(pos, 5*int64(len(list)))
	keys := make([]Key, len(list))
	for i, k := range list {
		keys[i] = k.(Key)
	}
	g, err := KeysGuard(n, keys...)
	if err != nil {
		m.fail(pos, CodeGuard, "%v", err)
	}
	return g
}

// namedGuard returns a guard that refers by name to a defined guard, a module or a client.
func (m *machine) namedGuard(pos Pos, kind GuardKind, name string) Value {
	if err := juno.CheckName(name); err != nil {
		m.fail(pos, CodeGuard, "%v", err)
	}
	return &Guard{Kind: kind, Name: name}
}

// parts returns a guard of the kind GuardAll or GuardAny that consists of the guards in args.
func (m *machine) parts(pos Pos, kind GuardKind, args []Value) Value {
	g := &Guard{Kind: kind}
	for _, a := range args {
		g.Parts = append(g.Parts, a.(*Guard))
	}
	n := g.nodes()
	m.charge(pos, int64(n))
	if len(args) == 0 || n > guardNodesMax {
		m.fail(pos, CodeGuard, "a guard of %d conditions, want 2 to %d", n, guardNodesMax)
	}
	return g
}

// ledgerFunctions are the built-in functions on money, accounts, currencies and named guards.
var ledgerFunctions = []builtIn{
	{
		"(withdraw! (account Text) (currency Text) (amount Rat)) (Asset currency)", 40,
		func(m *machine, pos Pos, in context, args []Value) Value {
			a := &asset{currency: text(args[1]), amount: args[2].(Rat), origin: originOf(in)}
			m.debit(pos, in, text(args[0]), a.currency, a.amount)
			m.did(pos, Op{
				Kind: OpDebit, Account: text(args[0]), Currency: a.currency,
				Amount: a.amount,
			})
			return a
		}, "takes money out of an account whose guard lets you",
	},
	{
		"(deposit! (account Text) {c Text} (money (Asset c))) Unit", 40,
		func(m *machine, pos Pos, in context, args []Value) Value {
			a := args[1].(*asset)
			m.credit(pos, in, text(args[0]), a.currency, a.amount)
			m.did(pos, Op{
				Kind: OpCredit, Account: text(args[0]), Currency: a.currency,
				Amount: a.amount,
			})
			return Unit{}
		}, "puts money into an account",
	},
	{
		"(transfer! (from Text) (to Text) (currency Text) (amount Rat)) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			from, to, c, amount := text(args[0]), text(args[1]), text(args[2]), args[3].(Rat)
			m.transfer(pos, in, from, to, c, amount)
			m.did(pos, Op{Kind: OpTransfer, Account: from, Target: to, Currency: c, Amount: amount})
			return Unit{}
		}, "moves money from an account whose guard lets you to another one",
	},
	{
		"(mint! (currency Text) (amount Rat)) (Asset currency)", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			a := &asset{currency: text(args[0]), amount: args[1].(Rat), origin: originOf(in)}
			m.issue(pos, in, a.currency, a.amount, false)
			m.did(pos, Op{Kind: OpMint, Currency: a.currency, Amount: a.amount})
			return a
		}, "issues money; the guard of the currency has to let you",
	},
	{
		"(burn! {c Text} (money (Asset c))) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			a := args[0].(*asset)
			m.issue(pos, in, a.currency, a.amount, true)
			m.did(pos, Op{Kind: OpBurn, Currency: a.currency, Amount: a.amount})
			return Unit{}
		}, "redeems money; the guard of the currency has to let you",
	},
	{
		"(split {c Text} (money (Asset c)) (amount Rat)) (Tuple (Asset c) (Asset c))", 10,
		splitNative,
		"so much of the money, and the rest",
	},
	{
		"(merge {c Text} (a (Asset c)) (b (Asset c))) (Asset c)", 10,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			a, b := args[0].(*asset), args[1].(*asset)
			m.chargeRat(pos, a.amount, b.amount)
			sum := addRat(a.amount, b.amount)
			m.checkNumber(pos, sum)
			return &asset{currency: a.currency, amount: sum, origin: a.origin.merge(b.origin)}
		}, "both as one",
	},
	{
		"(as-currency (currency Text) {c Text} (money (Asset c))) (Asset currency)", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			if a := args[1].(*asset); a.currency != text(args[0]) { // rule: index-run
				m.fail(pos, CodeIndexRun, "the money is %s, want %s", a.currency, text(args[0]))
			}
			return args[1]
		}, "the money, which has to be of that currency",
	},
	{
		"(balance (account Text) (currency Text)) Rat ledger", 5,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			m.account(pos, text(args[0]))
			m.currency(pos, text(args[1]))
			return m.balance(pos, text(args[0]), text(args[1]))
		}, "what an account holds",
	},
	{
		"(supply (currency Text)) Rat ledger", 5,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			m.checkScope(pos, Issuance)
			m.currency(pos, text(args[0]))
			return negRat(m.balance(pos, Issuance, text(args[0])))
		}, "how much of a currency there is",
	},
	{
		"(round-money (currency Text) (amount Rat) (mode Text)) Rat ledger", 20,
		func(m *machine, pos Pos, in context, args []Value) Value {
			c := m.currency(pos, text(args[0]))
			// A negative scale means that the currency allows any number of decimal places.
			if c.Scale < 0 {
				return args[1]
			}
			return roundNative(m, pos, in, []Value{args[1], NewInt(int64(c.Scale)), args[2]})
		}, "the amount with the decimal places of the currency; mode is one of round",
	},
	{
		"(account-exists? (name Text)) Bool ledger", 5,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return Bool(m.read(pos, Item{Kind: ItemAccount, Name: text(args[0])}) != nil)
		}, "whether there is an account of that name",
	},
	{
		"(payable? (name Text)) Bool ledger", 5,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return Bool(m.payable(pos, text(args[0])))
		}, "whether deposit! can pay it: it exists, is open, and is no vault",
	},
	{
		"(guard-of (account Text)) Guard ledger", 5,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			return m.account(pos, text(args[0])).Guard
		}, "who may debit an account",
	},
	{
		"(create-account! (name Text) (guard Guard)) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			m.createAccount(pos, in, text(args[0]), args[1].(*Guard))
			return Unit{}
		}, "makes an account, which never falls below zero",
	},
	{
		"(rotate-guard! (account Text) (guard Guard)) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			m.rotateGuard(pos, in, text(args[0]), args[1].(*Guard))
			return Unit{}
		}, "gives an account another guard; the one before has to let you",
	},
	{
		"(define-guard! (name Text) (guard Guard)) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			m.defineGuard(pos, in, text(args[0]), args[1].(*Guard))
			return Unit{}
		}, "gives a guard a name; if there is one of that name, it has to let you",
	},
	{
		"(define-currency! (code Text) (places Nat) (issuer Guard)) Unit", 60,
		func(m *machine, pos Pos, in context, args []Value) Value {
			m.defineCurrency(pos, in, text(args[0]), args[1].(Int), args[2].(*Guard))
			return Unit{}
		}, "makes a currency with so many decimal places",
	},
	{
		"(vault (suffix Text)) Text module", 2,
		func(m *machine, pos Pos, in context, args []Value) Value {
			name := vaultName(in.module, text(args[0]))
			if err := juno.CheckName(name); err != nil {
				m.fail(pos, CodeRange, "%v", err)
			}
			return Text(name)
		}, "the name of an account that only the code of this module moves money into and out of",
	},
}

// splitNative implements split. It returns an asset with the requested amount, and one with the
// rest.
func splitNative(m *machine, pos Pos, _ context, args []Value) Value {
	a, first := args[0].(*asset), args[1].(Rat)
	m.chargeRat(pos, a.amount, first)
	m.checkAmount(pos, a.currency, m.currency(pos, a.currency), first)
	rest := subRat(a.amount, first)
	if rest.sign() < 0 { // rule: amount-split
		m.fail(pos, CodeFunds, "%s %s cannot give %s", a.amount.decimal(), a.currency,
			first.decimal())
	}
	return Tuple{&asset{a.currency, first, a.origin}, &asset{a.currency, rest, a.origin}}
}

// signedTag is the prefix of every message that check-signed verifies.
const signedTag = "hopper/signed/1\x00"

// SignedMessage returns the bytes that a key must sign for check-signed to accept the value v.
func SignedMessage(v Value) []byte { return AppendValue([]byte(signedTag), v) }

// checkSigned implements check-signed. A wrong signature gives none, and is no error.
func checkSigned(m *machine, pos Pos, _ context, args []Value) Value {
	k, sig := args[0].(Key), []byte(args[2].(Bytes))
	m.charge(pos, m.weight(pos, args[1])/16)
	s := &Signed{Value: args[1], Key: k}
	copy(s.Signature[:], sig)
	genuine := len(sig) == len(s.Signature) &&
		juno.VerifySignature(juno.PublicKey(k), SignedMessage(args[1]), s.Signature)
	if !genuine { // rule: authority-signed
		return Option{}
	}
	return Option{Some: s}
}
