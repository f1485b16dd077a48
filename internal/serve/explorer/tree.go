package explorer

import (
	"math"
	"slices"
	"strings"

	"juno"
)

// These limits apply to each section of a tree on the screen. The accounts beyond them are added up
// in one row for each parent, which links to a page that continues the list.
const (
	childrenMax   = 100 // rows directly below one row
	levelRowsMax  = 200 // rows at one depth
	levelsMax     = 8
	currenciesMax = 6 // currencies of one row
)

// treeLimits has the values of those limits for one rendering.
type treeLimits struct{ children, levelRows, levels, currencies int }

// treeLimits returns the limits of this visit's trees. A file has none.
func (v *visit) treeLimits() treeLimits {
	switch {
	case isFile(v.format):
		return treeLimits{math.MaxInt, math.MaxInt, math.MaxInt, math.MaxInt}
	case v.format == formatPrint:
		return treeLimits{printRowsMax, printRowsMax, math.MaxInt, math.MaxInt}
	}
	return treeLimits{childrenMax, levelRowsMax, levelsMax, currenciesMax}
}

// sum is the amounts of a row in one currency, one for each column.
type sum struct {
	currency string
	amounts  []juno.Amount
}

// sums are the amounts of a row, in the order of their currencies.
type sums []sum

func (s *sums) add(more sum) (err error) {
	if more.currency == "" { // the account never held anything
		return nil
	}
	at, found := slices.BinarySearchFunc(*s, more.currency, func(one sum, currency string) int {
		return strings.Compare(one.currency, currency)
	})
	if !found {
		*s = slices.Insert(*s, at, sum{more.currency, slices.Clone(more.amounts)})
		return nil
	}
	amounts := (*s)[at].amounts
	for i := 0; i < len(amounts) && err == nil; i++ {
		if more.amounts[i].Sign() != 0 {
			amounts[i], err = amounts[i].Add(more.amounts[i])
		}
	}
	return err
}

// omitted adds up the accounts that have no row of their own. last is the account that was added
// last, so that an account with several currencies is counted once.
type omitted struct {
	sums  sums
	count int
	last  string
}

func (o *omitted) add(b *balance) error {
	if b.account != o.last {
		o.count, o.last = o.count+1, b.account
	}
	return o.sums.add(b.sum)
}

// branch is an account, or a parent of accounts. own has the balances of the account with exactly
// this name, and total includes all accounts below it. more adds up those below it that exceed the
// limits.
type branch struct {
	name       string
	total, own sums
	children   []*branch
	more       omitted
}

// balance is a row of a report: an account in one currency, such as assets:bank in EUR.
type balance struct {
	account string
	sum
}

// tree sums the balances of one section. They arrive in tree order (treeOrder), and only the nodes
// that will be shown are kept, so its memory is bounded by its limits.
type tree struct {
	section string
	limits  treeLimits
	root    branch // its name is the filter's account, or empty
	after   string // the children of root up to this one are on earlier pages
	earlier omitted
	levels  []int // rows at each depth
	bytes   int   // the estimated memory of the nodes
	// computed are sections without accounts whose totals are rows of this one.
	computed []*tree
}

// add adds a balance to the root and to each node on the way to its account. It creates the nodes
// that the limits allow, and otherwise counts the account as omitted.
func (t *tree) add(b *balance) error {
	at := &t.root
	for depth, name := range lineage(b.account, len(at.name)) {
		if err := t.addTo(&at.total, b); err != nil {
			return err
		}
		if depth == len(t.levels) {
			t.levels = append(t.levels, 0)
		}
		// The rows arrive in tree order, so if the node exists already, it is the last child.
		n := len(at.children)
		switch {
		case depth == 0 && name <= t.after:
			return t.earlier.add(b)
		case n > 0 && at.children[n-1].name == name:
		case n == t.limits.children || depth == t.limits.levels ||
			t.levels[depth] == t.limits.levelRows:
			return at.more.add(b)
		default:
			at.children = append(at.children, &branch{name: name})
			t.levels[depth]++
			t.bytes += nodeBytes + len(name)
		}
		at = at.children[len(at.children)-1]
	}
	if err := t.addTo(&at.total, b); err != nil {
		return err
	}
	return t.addTo(&at.own, b)
}

// addTo adds a balance to the sums of a node, and counts the memory of a new currency.
func (t *tree) addTo(s *sums, b *balance) error {
	before := len(*s)
	err := s.add(b.sum)
	t.bytes += (len(*s) - before) * (sumBytes + amountBytes*len(b.amounts))
	return err
}

// top returns the node whose children are the first level of rows. A parent of all accounts of a
// kind, such as assets, would only repeat the section's title and total.
func (t *tree) top() *branch {
	root := &t.root
	ofKind := t.section != "" && t.section != kindNone
	if ofKind && root.name == "" && len(root.children) == 1 && t.earlier.count == 0 &&
		len(root.children[0].children) > 0 {
		return root.children[0]
	}
	return root
}

// treeOrder returns the ORDER BY terms that put the accounts below a parent right after it. The
// separator is replaced by a character that sorts before all others. Otherwise bank2 would come
// between bank and bank:giro.
func treeOrder(column string) string {
	return "replace(" + column + ", " + quoted(separator) + ", char(1)), currency"
}
