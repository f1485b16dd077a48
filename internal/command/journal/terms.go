package journal

import (
	"cmp"
	"slices"

	"juno"
)

// Terms are the properties that Open and SetAccount give an account. An account without them is
// open, has no kind, and has only the floor of zero.
type Terms struct {
	Kind   Kind
	Status Status
	// Namespace is set by Open: names that begin with the account's and a colon are reserved for
	// its owner and operators.
	Namespace bool
	// Managed says that an operator set the limits, so that the owner cannot change them.
	Managed bool
	// Unlimited is the client that signed "floor none", or nil. The account has no floor in the
	// currencies that this signer may issue, except those in Floors.
	Unlimited        *Signer
	Floors, Ceilings []Limit // sorted by currency
	Mins, Maxes      []Limit // sorted by currency; see bounds.go
	Tags             []Tag   // sorted by key
	// Currencies, sorted, are the only ones that the account takes. If it is empty, the account
	// takes all.
	Currencies []string
}

// Takes reports whether the account may hold a currency.
func (t *Terms) Takes(currency string) bool {
	return len(t.Currencies) == 0 || slices.Contains(t.Currencies, currency)
}

// Signer is a client as it was when it signed a command.
type Signer struct {
	Client   string
	Key      juno.PublicKey
	Operator bool
}

// Floor returns the floor that was set for one currency.
func (t *Terms) Floor(currency string) (juno.Amount, bool) { return find(t.Floors, currency) }

// Ceiling returns the ceiling in a currency.
func (t *Terms) Ceiling(currency string) (juno.Amount, bool) { return find(t.Ceilings, currency) }

func find(limits []Limit, currency string) (juno.Amount, bool) {
	i, found := slices.BinarySearchFunc(limits, Limit{Currency: currency}, compareLimits)
	if found {
		return limits[i].Amount, true
	}
	return juno.Amount{}, false
}

// With returns the terms after settings that a signer gave. It checks nothing.
func (t Terms) With(s *Settings, by Signer) *Terms {
	if s.Kind != 0 {
		t.Kind = s.Kind
	}
	if s.Status != 0 {
		t.Status = s.Status
	}
	if s.FloorNone || s.FloorZero {
		t.Floors, t.Unlimited = nil, nil
	}
	if s.FloorNone {
		t.Unlimited = &by
	}
	if s.CeilingNone {
		t.Ceilings = nil
	}
	if s.MinNone {
		t.Mins = nil
	}
	if s.MaxNone {
		t.Maxes = nil
	}
	if s.AnyCurrency || len(s.Currencies) > 0 {
		t.Currencies = s.Currencies
	}
	t.Floors = merged(t.Floors, s.Floors, compareLimits)
	t.Ceilings = merged(t.Ceilings, s.Ceilings, compareLimits)
	t.Mins, t.Maxes = merged(t.Mins, s.Mins, compareLimits), merged(t.Maxes, s.Maxes, compareLimits)
	t.Tags = MergeTags(t.Tags, s.Tags)
	return &t
}

// MergeTags merges two lists of tags into a sorted one. A newer tag replaces an older one with the
// same key, and an empty value removes the key.
func MergeTags(older, newer []Tag) []Tag {
	return slices.DeleteFunc(merged(older, newer, compareTags), func(t Tag) bool {
		return t.Value == ""
	})
}

// merged returns a new sorted list in which the items of newer replace equal ones of older.
func merged[T any](older, newer []T, compare func(a, b T) int) []T {
	all := slices.Concat(newer, older)
	slices.SortStableFunc(all, compare)
	return slices.CompactFunc(all, func(a, b T) bool { return compare(a, b) == 0 })
}

// AppendTerms appends the canonical bytes of t: kind (1), status (1), namespace (1), managed (1),
// unlimited (1; if set, client (text), key (32), operator (1)), floors and ceilings (each a count,
// then currency (text) and amount), tags (count, then key and value (texts)), currencies if
// there are any or if there are bounds (count, then texts), and if there are bounds, mins and maxes
// (as the floors).
func AppendTerms(b []byte, t *Terms) []byte {
	b = juno.AppendBool(append(b, byte(t.Kind), byte(t.Status)), t.Namespace)
	b = juno.AppendBool(juno.AppendBool(b, t.Managed), t.Unlimited != nil)
	if s := t.Unlimited; s != nil {
		b = juno.AppendBool(append(juno.AppendText(b, s.Client), s.Key[:]...), s.Operator)
	}
	b = encodeTags(encodeLimits(encodeLimits(b, t.Floors), t.Ceilings), t.Tags)
	if len(t.Currencies) > 0 || t.Bounded() {
		b = encodeNames(b, t.Currencies)
	}
	if t.Bounded() {
		b = encodeLimits(encodeLimits(b, t.Mins), t.Maxes)
	}
	return b
}

func encodeLimits(b []byte, limits []Limit) []byte {
	b = juno.AppendUvarint(b, uint64(len(limits)))
	for _, l := range limits {
		b = juno.AppendAmount(juno.AppendText(b, l.Currency), l.Amount)
	}
	return b
}

func encodeTags(b []byte, tags []Tag) []byte {
	b = juno.AppendUvarint(b, uint64(len(tags)))
	for _, tag := range tags {
		b = juno.AppendText(juno.AppendText(b, tag.Key), tag.Value)
	}
	return b
}

func decodeTags(d *juno.Decoder) []Tag {
	return sortedList(d, TagsMax, func() Tag {
		return Tag{Key: d.Name(), Value: d.Text(TagValueBytesMax)}
	}, compareTags)
}

func encodeNames(b []byte, names []string) []byte {
	b = juno.AppendUvarint(b, uint64(len(names)))
	for _, name := range names {
		b = juno.AppendText(b, name)
	}
	return b
}

// ParseTerms reads what AppendTerms wrote.
func ParseTerms(b []byte) (*Terms, error) {
	d := juno.NewDecoder(b)
	t := &Terms{Kind: Kind(d.U8()), Status: Status(d.U8()), Namespace: d.Bool(), Managed: d.Bool()}
	if t.Kind > Expense || t.Status < StatusOpen || t.Status > StatusBlocked {
		d.Fail("account of kind %d with status %d", t.Kind, t.Status)
	}
	if d.Bool() {
		t.Unlimited = &Signer{Client: d.Name()}
		copy(t.Unlimited.Key[:], d.Fixed(juno.PublicKeyBytes))
		t.Unlimited.Operator = d.Bool()
	}
	limit := func() Limit { return Limit{Currency: currency(d), Amount: d.Amount()} }
	t.Floors = sortedList(d, LimitsMax, limit, compareLimits)
	t.Ceilings = sortedList(d, LimitsMax, limit, compareLimits)
	t.Tags = decodeTags(d)
	if d.Err() == nil && d.Rest() > 0 {
		t.Currencies = sortedList(d, LimitsMax, func() string { return currency(d) }, cmp.Compare)
		if len(t.Currencies) == 0 && d.Rest() == 0 {
			d.Fail("empty list of currencies")
		}
	}
	if d.Err() == nil && d.Rest() > 0 {
		t.Mins = sortedList(d, LimitsMax, limit, compareLimits)
		t.Maxes = sortedList(d, LimitsMax, limit, compareLimits)
		if !t.Bounded() {
			d.Fail("empty lists of bounds")
		}
	}
	return t, d.Done()
}

func currency(d *juno.Decoder) string {
	code := d.Text(juno.CurrencyBytesMax)
	if !juno.ValidCurrency(code) {
		d.Fail("currency %q", code)
	}
	return code
}

// sortedList reads a count and as many items, which must ascend.
func sortedList[T any](d *juno.Decoder, most int, item func() T, compare func(a, b T) int) []T {
	var all []T
	for i := range d.Count(most) {
		if all = append(all, item()); i > 0 && compare(all[i-1], all[i]) >= 0 {
			d.Fail("list is not sorted")
		}
	}
	return all
}
