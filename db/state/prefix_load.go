package state

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// ErrInsideBatch means that a state ends inside a client batch whose earlier entries were not
// passed to Recall. A snapshot to start from must be taken between batches.
var ErrInsideBatch = errors.New("state ends inside of a client batch")

// LoadPrefix returns the prefix that ends with the last entry of the state in the view. It reads
// all key records and request windows.
//
// The state does not record which entry holds each request, so Lookup returns index 0 for a request
// until Recall has seen its entry. If the state ends inside a client batch, the caller must call
// Recall before it can append anything.
func LoadPrefix(view View) (*Prefix, error) {
	p := &Prefix{clients: make(map[string]*requests)}
	value, err := view.Get(keyProgress)
	if err != nil {
		return nil, err
	}
	progress, err := ParseProgress(value)
	if err != nil {
		return nil, err
	}
	p.last, p.committed, p.rules = progress.Index, progress.Index, progress.knownRules()
	if progress.BatchLeft > 0 {
		p.batch = &openBatch{at: progress.BatchHead}
	}
	if value, err = view.Get(keyConfig); err != nil {
		return nil, err
	}
	if p.config, err = ParseConfig(value); err != nil {
		return nil, err
	}
	if value, err = view.Get(keyMode); err != nil {
		return nil, err
	}
	if p.mode, err = ParseMode(value); err != nil {
		return nil, err
	}
	if err := p.loadKeys(view); err != nil {
		return nil, err
	}
	return p, p.loadWindows(view)
}

func (p *Prefix) loadKeys(view View) error {
	value, err := view.Get(keyLedger)
	if err != nil {
		return err
	}
	l, err := ParseLedger(value)
	if err != nil {
		return err
	}
	p.open = l.Open
	var records []juno.KeyRecord
	err = scan(view, KindKey, func(key, value []byte) error {
		r, err := ParseKeyRecord(value)
		records = append(records, r)
		return err
	})
	if err != nil {
		return err
	}
	// Sort the keys in the order of the log. For the keys of one entry, any fixed order will do.
	slices.SortFunc(records, func(a, b juno.KeyRecord) int {
		return cmp.Or(cmp.Compare(a.From, b.From), bytes.Compare(a.ID[:], b.ID[:]))
	})
	p.ring, err = juno.NewKeyring(l.Cluster, records)
	return err
}

func (p *Prefix) loadWindows(view View) error {
	return scan(view, KindWindow, func(key, value []byte) error {
		w, err := ParseWindow(bytes.Clone(value))
		p.clients[string(key[1:])] = &requests{window: w}
		return err
	})
}

// scan visits all elements of a kind, up to the first error.
func scan(view View, kind Kind, visit func(key, value []byte) error) error {
	failed := error(nil)
	err := view.Scan([]byte{byte(kind)}, nil, func(key, value []byte) bool {
		failed = visit(key, value)
		return failed == nil
	})
	return cmp.Or(failed, err)
}

// Recall shows the prefix an entry that is already part of it, so that Lookup can find that entry's
// request. Entries must come in ascending order. If the prefix ends inside a batch, all entries of
// that batch must come, beginning with its head.
func (p *Prefix) Recall(e *juno.Entry) error {
	if e.Index > p.last {
		panic(fmt.Sprintf("prefix: recall entry %d, the last one is %d", e.Index, p.last))
	}
	switch e.Type {
	case juno.EntryBatchHead:
		return p.recallHead(e)
	case juno.EntryCommand:
		c, err := juno.ParseCommand(e.Payload)
		if err != nil {
			return err
		}
		if b := p.batch; b != nil && e.Index > b.at {
			if e.Index != b.at+juno.Index(b.leaves.Len())+1 {
				return fmt.Errorf("recall entry %d: %w at entry %d", e.Index, ErrInsideBatch, b.at)
			}
			b.leaves.AddLeaf(e.Payload)
		}
		p.recallRequest(c.Key, c.Request, e.Index)
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		if err != nil {
			return err
		}
		p.recallRequest(o.Key, o.Request, e.Index)
	}
	return nil
}

// recallHead restores the batch in progress from its head. The heads of earlier batches are
// ignored.
func (p *Prefix) recallHead(e *juno.Entry) error {
	if p.batch == nil || p.batch.at != e.Index {
		return nil
	}
	h, err := juno.ParseBatchHead(e.Payload)
	if err != nil {
		return err
	}
	p.batch.time = e.Time
	p.batch.head = h
	p.batch.leaves.Truncate(0)
	return nil
}

// recallRequest records the entry of a request, if its id is used and still in the client's window.
func (p *Prefix) recallRequest(key juno.KeyID, id juno.RequestID, index juno.Index) {
	signer, _ := p.ring.Lookup(key)
	r := p.clients[signer.Subject]
	if r != nil && !r.window.Fits(id) && !r.window.Old(id) {
		r.set(id, index)
	}
}

// Recalled returns ErrInsideBatch if Recall must see more entries before any can be appended, and
// otherwise nil.
func (p *Prefix) Recalled() error {
	b := p.batch
	// The count is 0 until Recall has seen the head of the batch.
	if b == nil || (b.head.Count > 0 && b.at+juno.Index(b.leaves.Len()) == p.last) {
		return nil
	}
	return fmt.Errorf("%w: the batch at entry %d was not recalled up to entry %d",
		ErrInsideBatch, b.at, p.last)
}
