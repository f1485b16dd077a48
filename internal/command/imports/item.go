package imports

import (
	"juno"
	"juno/internal/command/journal"
)

// Place identifies a journal entry. Index is the log index of its command. Within the command, the
// entry is identified by its Reference, or by its position Entry if it has no reference.
type Place struct {
	Index, Entry int64
	Reference    string
}

// Key returns the form in which places are compared. The state does not tell where in its command
// an entry with a reference is.
func (p Place) Key() Place {
	if p.Reference != "" {
		p.Entry = 0
	}
	return p
}

// Status says whether the bank has an item, and how that is known.
type Status uint8

// The statuses. Their order matters: an item with a status after Void counts as cleared, and Posted
// and all later ones mean that a row accounts for the item. The exception is a Revoked reversal,
// which is cleared only to cancel its entry.
const (
	Open     Status = iota
	Void            // it is reversed, or is the reversal, and no row accounts for it
	Presumed        // it counts as cleared, but no balance proves that
	Included        // a balance of the bank includes it
	Revoked         // a row's entry that was reversed by hand and not corrected, or its reversal
	Posted          // a row has posted it
	Linked          // it is linked to one or more rows
	Replaces        // it corrects a row's entry that was reversed by hand
)

// Origin is the import that posted an entry. Index is zero for an entry that no recorded import
// posted.
type Origin struct {
	Index   int64  // the log index of its first record
	Account string // the account of its statement
	Undone  bool
	// ThirdParty says that the signer of the entry had no authority over the account of the book.
	ThirdParty bool
}

// Item is what one journal entry does to the balance of a [Book].
type Item struct {
	Place
	Date   journal.Date
	Amount juno.Amount // debits less credits
	Memo   string
	// Leads says that the entry's first posting is to the balance, as in the entry of a row.
	Leads bool
	// Reversed is set for a wholly reversed entry and for its reversals. It is the log index of the
	// reversed entry, so Reversed == Index distinguishes that entry from its reversals. Book.Finish
	// resets it to 0 if it takes the reversal for a return.
	Reversed int64
	// Matched says that a row of the file that is being imported accounts for the item.
	Matched bool

	// The book sets the other fields.
	Status Status
	Day    journal.Date // the day on which the bank has all of it, or else Date
	By     int64        // the index of the import that cleared it
	Source string       // the other account whose statement posted it
	Links  []Link
	parts  []part // if the bank has it as several rows
	// Reversal is set for a Void entry that never had a row, and for its reversals, unless the
	// entry is a reversed correction, or comes from a statement or an undone import. It points to
	// the last of those reversals.
	Reversal *Item
	// Corrects is the reversed entry that this item Replaces. The links move from that entry to
	// this item.
	Corrects *Item
	imported bool // it is reversed, and an import has posted it
	// original is set for the reversed entry of a row, for its reversals and for its corrections.
	// It is the log index of the reversed entry.
	original int64
}

// HasRow reports whether Day comes from a row that accounts for the item, or did so until a
// reversal. It also reports true for a reversal with the status Revoked.
func (it *Item) HasRow() bool { return it.Status >= Posted || it.original == it.Index }

// part is the amount of an item that the bank has on one day.
type part struct {
	day    journal.Date
	amount juno.Amount
}

// ClearedOn returns how much of the item the bank has at the end of a day.
func (it *Item) ClearedOn(day journal.Date) (sum juno.Amount) {
	if it.Status > Void && it.Day <= day {
		return it.Amount
	}
	for _, p := range it.parts {
		if p.day <= day {
			sum, _ = sum.Add(p.amount) // sums of movable amounts are in range
		}
	}
	return sum
}

// Reversals finds the entries that are wholly reversed, and their reversals. A refund of a part is
// a payment like any other. The target of a reversal is the entry, or the group of entries, that it
// reverses. Call AddReversal for every reversal, then AddTarget for their targets, and then Of.
type Reversals struct {
	targets map[Place]Place
	whole   map[Place]bool
}

// AddReversal records that the entry at a place is a reversal. index and reference identify its
// target.
func (r *Reversals) AddReversal(at Place, index int64, reference string) {
	if r.targets == nil {
		r.targets, r.whole = map[Place]Place{}, map[Place]bool{}
	}
	r.targets[at.Key()] = Place{Index: index, Reference: reference}
}

// AddTarget records an entry at the index of some reversal's target, and whether it is wholly
// reversed.
func (r *Reversals) AddTarget(at Place, whole bool) { r.whole[at.Key()] = whole }

// Of returns the value of Item.Reversed for an entry.
func (r *Reversals) Of(at Place) int64 {
	if target, reverses := r.targets[at.Key()]; reverses {
		// A group is no entry, and can only be reversed as a whole.
		if whole, isEntry := r.whole[target]; whole || !isEntry {
			return target.Index
		}
	}
	if r.whole[at.Key()] {
		return at.Index
	}
	return 0
}
