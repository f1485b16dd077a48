package halt

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
)

const (
	// orderPrefix begins the name of a signed object, such as order-halt-7-00c0ffee. The random end
	// keeps anybody from taking the name first. The unsigned marker halt-7 is for a node that has
	// learned of the halt without its order.
	orderPrefix   = "order-"
	orderBytesMax = 16 << 10
	// ordersReadMax bounds the forged objects that delay a start.
	ordersReadMax = 64
)

// Archive is the halts and resumes of a ledger among the objects of an archive.
type Archive struct {
	Store   objects.Store
	Ledger  juno.ClusterID
	Markers []string // see archivefile.Listing
}

// OpenArchive lists the markers of the archive at an address, without its files of entries. An
// empty address gives an Archive without markers.
func OpenArchive(ctx context.Context, address string, ledger juno.ClusterID) (Archive, error) {
	if address == "" {
		return Archive{}, nil
	}
	store, err := archivefile.Open(address)
	if err != nil {
		return Archive{}, err
	}
	l, err := archivefile.List(ctx, store, ledger, archivefile.OnlyMarkers)
	return Archive{store, ledger, l.Markers}, err
}

// nameOf returns the name of the marker for a halt or resume. With orderPrefix, it is the beginning
// of the name of an order.
func (a Archive) nameOf(prefix string, s State) string {
	if s.Halted {
		return fmt.Sprintf("%s/%shalt-%d", a.Ledger, prefix, s.Number)
	}
	return fmt.Sprintf("%s/%sresume-%d", a.Ledger, prefix, s.Number)
}

// claims returns the halts and resumes that the names of objects claim, newest first. prefix is
// orderPrefix for the orders, or empty for the unsigned markers. Nothing is verified, so Unsigned
// has the name of each object.
func (a Archive) claims(prefix string) (all []State) {
	for _, name := range a.Markers {
		kind, rest, _ := strings.Cut(strings.TrimPrefix(name, a.Ledger.String()+"/"+prefix), "-")
		digits, _, _ := strings.Cut(rest, "-")
		number, err := strconv.ParseUint(digits, 10, 64)
		s := State{Number: number, Halted: kind == "halt", Unsigned: name}
		if err == nil && number != juno.FinalNonce && strings.HasPrefix(name, a.nameOf(prefix, s)) {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b State) int { return cmp.Compare(b.Number, a.Number) })
	return all
}

// marked returns the newest halt or resume by the unsigned markers alone, or the zero State.
func (a Archive) marked() State { return cmp.Or(a.claims("")...) }

// read returns the bytes of an order, or nil if the object is too long to be one.
func (a Archive) read(ctx context.Context, name string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, archivefile.AnswerWithin)
	defer cancel()
	b, err := objects.ReadFile(ctx, a.Store, name, orderBytesMax)
	if errors.As(err, new(interface{ TooLong() })) {
		return nil, nil
	}
	return b, err
}

// Signed returns the newest order that the administrators of the membership by have signed, if it
// is newer than the known state, or is the order that a known halt lacks. Otherwise, and with an
// error, it returns the known state. It reads at most ordersReadMax objects.
func (a Archive) Signed(ctx context.Context, known State, by *juno.EpochConfig) (State, error) {
	for i, claim := range a.claims(orderPrefix) {
		lacked := claim.Number == known.Number && claim.Halted && known.Halted && known.Order == ""
		if claim.Number <= known.Number && !lacked || i == ordersReadMax {
			break
		}
		b, err := a.read(ctx, claim.Unsigned)
		if err != nil {
			return known, fmt.Errorf("read a halt or resume: %w", err)
		}
		// A ModeChange with ProtectClients is neither a halt nor a resume.
		m, err := juno.ParseModeChange(b)
		if err != nil || m.Nonce != claim.Number || m.ProtectClients != nil ||
			m.Verify(by, a.Ledger, 0) != nil {
			continue
		}
		signed := State{Number: m.Nonce, Halted: m.Halted}
		if m.Halted {
			signed.Order = string(b)
		}
		return known.Or(signed), nil
	}
	return known, nil
}

// Claimed returns the newest halt that the archive claims, signed or not, if it is newer than a
// known state. Otherwise it returns that state. An order of former administrators counts as such a
// claim, and no unsigned resume ends it. Of the unsigned markers, only the newest counts.
//
// A number above the present time in milliseconds is lowered to that time. juno resume takes its
// number from the clock, so it can then end even a forged halt with a huge number.
func (a Archive) Claimed(known State) State {
	s := known
	for _, claim := range append(a.claims(orderPrefix), a.marked()) {
		if claim.Halted && claim.Number > known.Number {
			claim.Number = min(claim.Number, uint64(time.Now().UnixMilli()))
			s = s.Or(claim)
		}
	}
	return s
}

// Restored returns the state in which a restore or a recovery begins. A halt that cannot be
// verified counts, for example if its order cannot be read: administrators are at hand to resume
// the ledger, whereas a payment cannot be undone.
func (a Archive) Restored(ctx context.Context, by *juno.EpochConfig) State {
	// A ledger without administrators could never be resumed.
	if by.AdminThreshold == 0 {
		return State{}
	}
	signed, _ := a.Signed(ctx, State{}, by)
	return a.Claimed(signed)
}

// Warning returns a message that names the object on which an unsigned halt rests. It returns ""
// for any other state.
func (s State) Warning() string {
	if s.Unsigned == "" {
		return ""
	}
	return fmt.Sprintf("the archive's file %s claims a halt, without a signature of the present "+
		"administrators that could be verified", juno.Clean(s.Unsigned))
}

// Mark records a halt in an unsigned marker, unless that exists. It records a resume only if that
// ends a marked halt.
func (a Archive) Mark(ctx context.Context, s State) error {
	name, marked := a.nameOf("", s), a.marked()
	ends := marked.Halted && marked.Number < s.Number
	if slices.Contains(a.Markers, name) || !s.Halted && !ends {
		return nil
	}
	return archivefile.Mark(ctx, a.Store, name, s.Number)
}

// Publish stores the signed order of a halt, unless the archive has it. It stores a resume only if
// the archive records some halt or resume already. Other changes of mode are ignored.
func (a Archive) Publish(ctx context.Context, m *juno.ModeChange) error {
	orders := a.claims(orderPrefix)
	if m.ProtectClients != nil || !m.Halted && len(orders)+len(a.claims("")) == 0 {
		return nil
	}
	for _, claim := range orders {
		if claim.Number != m.Nonce || claim.Halted != m.Halted {
			continue
		}
		if b, _ := a.read(ctx, claim.Unsigned); bytes.Equal(b, m.Payload()) {
			return nil
		}
	}
	name := a.nameOf(orderPrefix, State{Number: m.Nonce, Halted: m.Halted})
	return archivefile.Put(ctx, a.Store, fmt.Sprintf("%s-%08x", name, rand.Uint32()), m.Payload())
}
