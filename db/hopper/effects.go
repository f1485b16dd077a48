package hopper

import (
	"errors"
	"fmt"

	"juno"
)

// Effects is the record of what a command did, which is stored beside the log: its operations in
// their order, and the changes to the state.
type Effects struct {
	Ops  []Op
	Diff []Change
}

const effectsVersion = 1

// EffectsBytesMax is the largest size of the encoded Effects of a command. They are stored in one
// piece.
const EffectsBytesMax = 768 << 10

// AppendEffects appends the canonical bytes of e: the version of the format (1 byte), the number of
// operations, the operations, the number of changes, and the changes.
//
//   - An operation has five texts (kind, account, target, currency and name), its amount or else
//     unit, an item, an optional value, and the version of a module (uvarint).
//   - A change has an item, and the optional values before and after.
//   - An item has its kind (1 byte) and three texts.
//   - An optional value is tagNone, or tagSome and the value.
func AppendEffects(b []byte, e *Effects) []byte {
	b = appendCount(append(b, effectsVersion), len(e.Ops))
	for i := range e.Ops {
		o := &e.Ops[i]
		for _, s := range []string{string(o.Kind), o.Account, o.Target, o.Currency, o.Name} {
			b = appendText(b, s)
		}
		if o.MovesMoney() {
			b = AppendValue(b, o.Amount)
		} else {
			b = append(b, tagUnit)
		}
		b = appendItem(b, o.Item)
		b = appendCount(appendMaybe(b, o.Value), o.Version)
	}
	b = appendCount(b, len(e.Diff))
	for _, c := range e.Diff {
		b = appendMaybe(appendMaybe(appendItem(b, c.Item), c.Before), c.After)
	}
	return b
}

func appendItem(b []byte, i Item) []byte {
	return appendText(appendText(appendText(append(b, byte(i.Kind)), i.Name), i.Part), i.Key)
}

// appendMaybe appends an optional value. v is nil if there is none.
func appendMaybe(b []byte, v Value) []byte {
	if v == nil {
		return append(b, tagNone)
	}
	return AppendValue(append(b, tagSome), Describe(v))
}

// Describe converts an *Account, a *Currency or a *Module, which the state holds but programs
// cannot, to a record of the module sys, so that it can be printed and encoded. It returns any
// other value unchanged.
func Describe(v Value) Value {
	system := func(name string, fields ...Value) Value {
		return &Record{Module: "sys", Type: name, Ctor: name, Fields: fields}
	}
	switch v := v.(type) {
	case *Account:
		return system("Account", v.Guard, Bool(v.Floor), Text(v.Vault))
	case *Currency:
		return system("Currency", NewInt(int64(v.Scale)), v.Issuer)
	case *Module:
		return system("Module", Text(v.Name), NewInt(int64(v.Version)), Bytes(v.Hash[:]), v.Guard)
	}
	return v
}

// ParseEffects reads what AppendEffects wrote.
func ParseEffects(b []byte) (*Effects, error) {
	d := decoder{juno.NewDecoder(b)}
	d.Version(effectsVersion, "effects")
	e := &Effects{}
	for range d.Count(opsMax) {
		if d.Err() != nil {
			break
		}
		o := Op{Kind: OpKind(d.Text(nameBytesMax))}
		for _, s := range []*string{&o.Account, &o.Target, &o.Currency, &o.Name} {
			*s = d.Text(textBytesMax)
		}
		switch amount := d.value(0).(type) {
		case Rat:
			o.Amount = amount
		case Unit:
		default:
			d.Fail("want an amount or none")
		}
		if o.Target != "" && !o.MovesMoney() {
			d.Fail("a transfer without an amount")
		}
		o.Item, o.Value = d.item(), d.maybe()
		o.Version = d.Count(1 << 31)
		e.Ops = append(e.Ops, o)
	}
	for range d.Count(d.rest()) {
		if d.Err() != nil {
			break
		}
		e.Diff = append(e.Diff, Change{Item: d.item(), Before: d.maybe(), After: d.maybe()})
	}
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("effects of a program: %w", err)
	}
	return e, nil
}

func (d decoder) item() Item {
	i := Item{Kind: ItemKind(d.U8())}
	if int(i.Kind) >= len(itemNames) {
		d.Fail("unknown item %d", i.Kind)
		i.Kind = 0
	}
	i.Name, i.Part, i.Key = d.Text(textBytesMax), d.Text(textBytesMax), d.Text(textBytesMax)
	return i
}

func (d decoder) maybe() Value {
	o, ok := d.value(0).(Option)
	if !ok {
		d.Fail("want a value or none")
	}
	return o.Some
}

// errModule is the error of ParseModule for an encoded value that AppendModule did not write.
var errModule = errors.New("module: bytes that are none")

// AppendModule appends the canonical bytes of a module, a tuple of its fields.
func AppendModule(b []byte, m *Module) []byte {
	uses := make(List, len(m.Uses))
	for i, u := range m.Uses {
		uses[i] = Tuple{Text(u.Name), Bytes(u.Hash[:])}
	}
	return AppendValue(b, Tuple{
		Text(m.Name), NewInt(int64(m.Version)), Bytes(m.Hash[:]), m.Guard, uses, Text(m.Source),
	})
}

// ParseModule reads what AppendModule wrote.
func ParseModule(b []byte) (*Module, error) {
	v, err := ParseValue(b)
	if err != nil {
		return nil, err
	}
	t, ok := v.(Tuple)
	if !ok || len(t) != 6 {
		return nil, errModule
	}
	name, ok1 := t[0].(Text)
	version, ok2 := t[1].(Int)
	hash, ok3 := t[2].(Bytes)
	guard, ok4 := t[3].(*Guard)
	uses, ok5 := t[4].(List)
	source, ok6 := t[5].(Text)
	if !ok1 || !ok2 || !ok3 || !ok4 || !ok5 || !ok6 || len(hash) != len(juno.Hash{}) {
		return nil, errModule
	}
	m := &Module{
		Name: string(name), Version: int(version.small), Source: string(source),
		Guard: guard,
	}
	copy(m.Hash[:], hash)
	for _, u := range uses {
		pair, ok := u.(Tuple)
		if !ok || len(pair) != 2 {
			return nil, errModule
		}
		used, ok1 := pair[0].(Text)
		hash, ok2 := pair[1].(Bytes)
		if !ok1 || !ok2 || len(hash) != len(juno.Hash{}) {
			return nil, errModule
		}
		use := Use{Name: string(used)}
		copy(use.Hash[:], hash)
		m.Uses = append(m.Uses, use)
	}
	return m, nil
}
