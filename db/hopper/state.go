package hopper

import (
	"cmp"
	"slices"
	"strings"

	"juno"
)

// ItemKind says what kind of state an item is.
type ItemKind uint8

// The kinds of items. Each comment but the last gives the type of the value and the fields of Item
// that identify it.
const (
	ItemAccount  ItemKind = iota + 1 // *Account: the account Name
	ItemBalance                      // Rat: the balance of account Name in currency Part
	ItemCurrency                     // *Currency: the currency with the code Name
	ItemGuard                        // *Guard: the guard defined as Name
	ItemModule                       // *Module: the module Name
	ItemRow                          // *Record: row Key of table Part of module Name
	ItemParam                        // a parameter of the ledger
)

var itemNames = []string{"", "acct", "bal", "cur", "guard", "mod", "row", "param"}

// Item is the key of one piece of the state. Kind says what the other fields mean.
type Item struct {
	Kind ItemKind
	Name string
	Part string
	Key  string
}

// String returns the parts with slashes between them: "row/escrow/deals/d1".
func (i Item) String() string {
	parts := []string{itemNames[i.Kind], i.Name}
	if i.Kind == ItemBalance || i.Kind == ItemRow {
		parts = append(parts, i.Part)
	}
	if i.Kind == ItemRow {
		parts = append(parts, i.Key)
	}
	return strings.Join(parts, "/")
}

// Compare orders items by kind, then by their parts in byte order.
func (i Item) Compare(j Item) int {
	return cmp.Or(cmp.Compare(i.Kind, j.Kind), strings.Compare(i.Name, j.Name),
		strings.Compare(i.Part, j.Part), strings.Compare(i.Key, j.Key))
}

// State is a read-only view of the ledger just before a command. An error from its methods ends the
// command without an outcome.
type State interface {
	// Get returns the value of an item, or nil where there is none.
	Get(Item) (Value, error)
	// Rows returns at most limit rows of a table in key order, beginning at the key from. The
	// result may include deleted rows, which have a nil Record.
	Rows(module, table, from string, limit int) ([]Row, error)
}

// Row is a row of a table.
type Row struct {
	Key    string
	Record *Record
}

// Account is the definition of an account. Its balances are separate items.
type Account struct {
	Guard *Guard // who may debit it
	Floor bool   // its balances must not fall below zero, unless its terms allow it
	Vault string // the module that owns the account; "" if it is not a vault
}

// Currency is the definition of a currency.
type Currency struct {
	Scale  int    // decimal places; negative for any number of them
	Issuer *Guard // who may issue and redeem it
}

func (*Account) value()  {}
func (*Currency) value() {}
func (*Module) value()   {}

// Change is an item that a command wrote, with its values before and after. A nil value means that
// the item does not exist, or that the ledger has concealed a balance outside the sender's scope.
// Before and After may be equal.
type Change struct {
	Item          Item
	Before, After Value
}

// entry is an item that the command has read or written. After is its current value.
type entry struct {
	Change
	written bool
}

// entryBytes is the memory that is counted for an entry in addition to its value.
const entryBytes = 200

// itemNameBytesMax is at least the length of every valid name. An item with a longer name cannot
// exist, so the state is not asked for it.
const itemNameBytesMax = 256

// entry returns the entry of an item, and whether this is the first access by the command, which
// loads it from the state.
func (m *machine) entry(pos Pos, i Item) (e *entry, first bool) {
	if e := m.known(i); e != nil {
		return e, false
	}
	m.checkModuleScope(pos, i)
	// The first entries are stored in m.few, which needs no allocation, and the others in m.items.
	if m.seen < len(m.few) {
		e = &m.few[m.seen]
	} else {
		e = new(entry)
	}
	*e = entry{Change: Change{Item: i}}
	if len(i.Name) <= itemNameBytesMax && len(i.Part) <= itemNameBytesMax {
		v, err := m.state.Get(i)
		if err != nil {
			panic(stateError{err})
		}
		e.Before, e.After = v, v
	}
	m.hold(pos, entryBytes+guardOf(e.After).bytes())
	if m.seen >= len(m.few) {
		m.items[i] = e
	}
	m.seen++
	return e, true
}

// known returns an item that the command has looked at before, or nil.
func (m *machine) known(i Item) *entry {
	for n := range min(m.seen, len(m.few)) {
		if m.few[n].Item == i {
			return &m.few[n]
		}
	}
	if m.seen <= len(m.few) {
		return nil
	}
	return m.items[i]
}

// read returns an item as the command sees it, and charges for it.
func (m *machine) read(pos Pos, i Item) Value {
	m.charge(pos, 20)
	e, _ := m.entry(pos, i)
	m.charge(pos, guardOf(e.After).bytes()/64)
	return e.After
}

// guardOf returns the guard that is a part of an item, or nil.
func guardOf(v Value) *Guard {
	switch v := v.(type) {
	case *Account:
		return v.Guard
	case *Currency:
		return v.Issuer
	case *Guard:
		return v
	}
	return nil
}

// write sets an item to v, or removes it if v is nil. bytes is the size of v to charge for.
func (m *machine) write(pos Pos, i Item, v Value, bytes int64) {
	m.charge(pos, 50+bytes/8)
	m.hold(pos, bytes)
	e, _ := m.entry(pos, i)
	if !e.written {
		e.written = true
		m.written = append(m.written, e)
		m.replace(pos, e.Before)
	}
	e.After = v
}

// replace counts the size of a row that a write overwrites or deletes, under juno.RulesAtomic. The
// effects of the command contain the old row, and may have at most EffectsBytesMax bytes. Without
// this early check, a cheap loop could load thousands of large rows before the size of the effects
// is measured.
func (m *machine) replace(pos Pos, before Value) {
	row, ok := before.(*Record)
	if !ok || m.payments == nil {
		return
	}
	if m.replaced += len(AppendValue(nil, row)); m.replaced > EffectsBytesMax {
		m.fail(pos, CodeWrites, "the rows that the command replaces have more than %d bytes: "+
			"change less, or in several commands", EffectsBytesMax)
	}
}

// diff returns the changes of all items that the command wrote, sorted by item.
func (m *machine) diff() []Change {
	all := make([]Change, len(m.written))
	for i, e := range m.written {
		all[i] = e.Change
	}
	slices.SortFunc(all, func(a, b Change) int { return a.Item.Compare(b.Item) })
	return all
}

// scanStep is the number of rows that are fetched from the state at a time. Each batch is paid for
// before the next one is fetched.
const scanStep = 32

// rows returns at most limit rows of a table as the command sees them: the stored rows merged with
// the command's own writes. The caller has paid for limit rows; further stored rows that must be
// fetched, because some were deleted, are charged here.
func (m *machine) rows(pos Pos, module, table, from string, limit int) []Row {
	var own []Row
	for _, e := range m.written {
		if i := e.Item; i.Kind == ItemRow && i.Name == module && i.Part == table && i.Key >= from {
			r, _ := e.After.(*Record)
			own = append(own, Row{Key: i.Key, Record: r})
		}
	}
	slices.SortFunc(own, func(a, b Row) int { return strings.Compare(a.Key, b.Key) })
	var all, stored []Row
	for seen, more := 0, true; len(all) < limit; {
		if len(stored) == 0 && more {
			step := min(limit-len(all), scanStep)
			stored = m.stored(module, table, from, step)
			if more = len(stored) == step; more {
				// The next batch begins at the least key after the last one.
				from = stored[step-1].Key + "\x00"
			}
			seen += len(stored)
			// Charge for the rows of this batch that exceed the limit that was paid for.
			m.charge(pos, 25*int64(max(0, min(len(stored), seen-limit))))
			continue
		}
		// Take the lower of the two next keys, and the command's own row if they are equal.
		next := &stored
		if len(stored) == 0 || len(own) > 0 && own[0].Key <= stored[0].Key {
			next = &own
		}
		if len(*next) == 0 {
			break
		}
		r := (*next)[0]
		if *next = (*next)[1:]; len(stored) > 0 && stored[0].Key == r.Key {
			stored = stored[1:] // the command's own write replaces the stored row
		}
		if r.Record != nil {
			m.hold(pos, m.weight(pos, r.Record))
			all = append(all, r)
		}
	}
	return all
}

// stored returns rows as the State has them, without the command's own writes.
func (m *machine) stored(module, table, from string, limit int) []Row {
	rows, err := m.state.Rows(module, table, from, limit)
	if err != nil {
		panic(stateError{err})
	}
	return rows
}

// conserves checks that the command only moved money: the changes to the balances of each currency,
// including the balance of Issuance, add up to zero. A failure is a bug in this package.
func (m *machine) conserves(pos Pos) {
	if len(m.written) == 0 {
		return
	}
	gained := make(map[string]Rat)
	for _, e := range m.written {
		if e.Item.Kind != ItemBalance {
			continue
		}
		sum, found := gained[e.Item.Part]
		if !found {
			sum = Rat{den: 1}
		}
		if before, ok := e.Before.(Rat); ok {
			sum = subRat(sum, before)
		}
		gained[e.Item.Part] = addRat(sum, e.After.(Rat))
	}
	for _, sum := range gained { // order: any of them ends it in the same way
		if sum.sign() != 0 {
			m.fail(pos, CodeConserve, "the balances of a currency do not add up to its supply")
		}
	}
}

// checkName fails if the name of a new account or guard is malformed, or belongs to modules or the
// system.
func (m *machine) checkName(pos Pos, name string) {
	if err := juno.CheckName(name); err != nil {
		m.fail(pos, CodeRange, "%v", err)
	}
	reserved := strings.HasPrefix(name, "v:") || strings.HasPrefix(name, systemPrefix)
	if reserved { // rule: authority-name
		m.fail(pos, CodeReserved, "%q: names with v: and sys: belong to modules and the system",
			name)
	}
}
