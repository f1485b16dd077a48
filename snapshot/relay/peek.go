package relay

import (
	"errors"

	"juno"
	"juno/snapshot"
)

// Peek reads only the beginning of a history. It returns the genesis, which is not verified, and
// the index before the first entry. In a history with a snapshot, that is the snapshot's index.
func Peek(read Reader) (_ *juno.Genesis, start juno.Index, _ error) {
	return Prologue(read, Discard{})
}

// Prologue is like Peek, but also passes the genesis and the ends of epochs to a receiver.
func Prologue(read Reader, to snapshot.Receiver) (_ *juno.Genesis, start juno.Index, _ error) {
	p := peeker{to: to}
	err := read(&p)
	if errors.Is(err, errPeeked) {
		err = nil
	}
	return p.genesis, p.start, err
}

var errPeeked = errors.New("the beginning is enough")

// peeker is the receiver of Prologue. It stops the reader with errPeeked at the snapshot or the
// first entries.
type peeker struct {
	Discard
	to      snapshot.Receiver
	genesis *juno.Genesis
	start   juno.Index
}

func (p *peeker) Genesis(g *juno.Genesis) error {
	p.genesis = g
	return p.to.Genesis(g)
}

func (p *peeker) Epoch(e *juno.EpochChange) error { return p.to.Epoch(e) }

func (p *peeker) Manifest(m *snapshot.Manifest) error {
	p.start = m.Pos.Index
	return errPeeked
}

func (p *peeker) Entries(all []juno.Entry) error {
	p.start = all[0].Index - 1
	return errPeeked
}
