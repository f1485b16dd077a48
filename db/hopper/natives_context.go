package hopper

import (
	"slices"
	"time"

	"juno"
)

// second is one second as a Time, which counts microseconds.
const second = Time(1_000_000)

// timeFunctions are the built-in functions on times.
var timeFunctions = []builtIn{
	{
		"(time+ (t Time) (seconds Int)) Time", 2,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			n, ok := args[1].(Int).Int64()
			const most = int64(timeMax-timeMin) / int64(second)
			t := args[0].(Time)
			if ok = ok && -most <= n && n <= most; ok {
				t += Time(n) * second
			}
			if !ok || t < timeMin || t > timeMax {
				m.fail(pos, CodeRange, "a time outside of the years 1 to 9999")
			}
			return t
		}, "so many seconds later",
	},
	{
		"(months+ (t Time) (n Int)) Time", 8, addMonths,
		"the same day n months later, or the last one of a shorter month",
	},
	{"(days (n Int)) Int", 2, func(m *machine, pos Pos, _ context, args []Value) Value {
		v := mulInt(args[0].(Int), NewInt(86400))
		m.checkNumber(pos, v)
		return v
	}, "the seconds of n days"},
	{
		"(days-between (a Time) (b Time)) Int", 4,
		func(_ *machine, _ Pos, _ context, args []Value) Value {
			q, _ := divMod(NewInt(int64(args[1].(Time)-args[0].(Time))),
				NewInt(86400*int64(second)))
			return q
		}, "whole days from a to b, rounded down",
	},
	{"(year (t Time)) Int", 5, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return NewInt(int64(date(args[0]).Year()))
	}, "the year, in UTC"},
	{"(month (t Time)) Int", 5, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return NewInt(int64(date(args[0]).Month()))
	}, "the month, 1 to 12, in UTC"},
	{"(day (t Time)) Int", 5, func(_ *machine, _ Pos, _ context, args []Value) Value {
		return NewInt(int64(date(args[0]).Day()))
	}, "the day of the month, in UTC"},
}

// addMonths implements months+.
func addMonths(m *machine, pos Pos, _ context, args []Value) Value {
	const most = 12 * 9999
	t := date(args[0])
	n, ok := args[1].(Int).Int64()
	if ok = ok && -most <= n && n <= most; ok {
		day := t.Day()
		// AddDate would turn 31 January plus one month into a day of March. So add the months to
		// the first day of the month, and then go to the same day, or to the last day of a shorter
		// month.
		t = t.AddDate(0, 0, 1-day).AddDate(0, int(n), 0)
		t = t.AddDate(0, 0, min(day, t.AddDate(0, 1, -1).Day())-1)
	}
	if !ok || t.Year() < 1 || t.Year() > 9999 {
		m.fail(pos, CodeRange, "a time outside of the years 1 to 9999")
	}
	return Time(t.UnixMicro())
}

func date(v Value) time.Time { return time.UnixMicro(int64(v.(Time))).UTC() }

// contextFunctions are the built-in functions that read the command's environment, make evidence of
// authority, verify signatures and emit events.
var contextFunctions = []builtIn{
	{
		"(now) Time ledger", 1, func(m *machine, _ Pos, _ context,
			_ []Value,
		) Value {
			return m.env.Time
		},
		"the time of the entry, which no later entry is before",
	},
	{"(tx-id) Nat ledger", 1, func(m *machine, _ Pos, _ context, _ []Value) Value {
		return NewInt(int64(m.env.Index))
	}, "the index of the entry"},
	{"(tx-hash) Bytes ledger", 6, func(m *machine, _ Pos, _ context, _ []Value) Value {
		return Bytes(m.env.Hash[:])
	}, "the hash of the command"},
	{"(tx-data) Text ledger", 1, func(m *machine, _ Pos, _ context, _ []Value) Value {
		return Text(m.env.Data)
	}, "what stands before ##CODE in the command"},
	{"(signers) (List Key) command", 8, func(m *machine, pos Pos, _ context, _ []Value) Value {
		m.newList(pos, len(m.env.Signers))
		all := make(List, len(m.env.Signers))
		for i, k := range m.env.Signers {
			all[i] = k.Key
		}
		return all
	}, "who signed the command; in commands only"},
	{"(sender) Key command", 2, func(m *machine, pos Pos, _ context, _ []Value) Value {
		if len(m.env.Signers) == 0 {
			m.fail(pos, CodeAuth, "nobody signed this")
		}
		return m.env.Signers[0].Key
	}, "the first of the signers; in commands only"},
	{
		"(auth (k Key)) (Auth k) command", 10,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			k := args[0].(Key)
			signed := slices.ContainsFunc(m.env.Signers, func(s Signer) bool { return s.Key == k })
			if !signed { // rule: authority-evidence
				m.fail(pos, CodeAuth, "%s did not sign this command", k)
			}
			return evidence{key: k}
		}, "evidence that k signed the command, to be handed to a module; in commands only",
	},
	{
		"(as-owner (account Text)) (Owner account) ledger", 10,
		func(m *machine, pos Pos, in context, args []Value) Value {
			name := text(args[0])
			m.demand(pos, m.account(pos, name).Guard, in, "act as the owner of account "+name)
			return ownership{account: args[0].(Text)}
		}, "evidence that you may take money out of an account, to be handed to a module",
	},
	{
		"(check-signed (k Key) (value v) (signature Bytes)) (Option (Signed v k))", 3000,
		checkSigned,
		"the value as one that k signed, or none",
	},
	{
		"(payload {k Key} (s (Signed v k))) v", 2,
		func(_ *machine, _ Pos, _ context, args []Value) Value {
			return args[0].(*Signed).Value
		}, "what was signed",
	},
	{
		"(emit! (name Text) (value v)) Unit", 30,
		func(m *machine, pos Pos, _ context, args []Value) Value {
			if err := juno.CheckName(text(args[0])); err != nil {
				m.fail(pos, CodeRange, "event: %v", err) // the name is stored with every event
			}
			n := m.weight(pos, args[1])
			m.charge(pos, n/8)
			m.hold(pos, n)
			m.did(pos, Op{Kind: OpEvent, Name: text(args[0]), Value: args[1]})
			return Unit{}
		}, "an event for those who read the ledger",
	},
}
