package snapshot

import (
	"context"
	"fmt"
	"io"

	bolt "go.etcd.io/bbolt"

	"juno"
)

// Receiver receives the contents of an export file, in the order of its methods from Genesis to
// End, except that calls of Entries and Record can alternate. Import checks only their form. The
// receiver must check that manifest, elements, chain and certificates belong together. Any error
// ends the import.
type Receiver interface {
	// Genesis comes first.
	Genesis(g *juno.Genesis) error
	// Epoch is called for the end of every epoch, in order. Its proof is not checked. For a file of
	// version 1 it is never called, and the ends of epochs, if any, come as records.
	Epoch(e *juno.EpochChange) error
	// Manifest comes next, if the file holds a snapshot. Its signature was not checked.
	Manifest(m *Manifest) error
	// Element is called for every element of the state, in key order. The receiver may keep the key
	// and the value.
	Element(e Element) error
	// ManifestEnd is called after the last element, if there was a manifest and the number of
	// elements matches it. The state hash is not checked.
	ManifestEnd() error
	// Entries is called with consecutive entries, several at a time. The receiver may keep them.
	Entries(all []juno.Entry) error
	// Record is called for every record, after the entry that it concerns; in a file of version 1,
	// after all entries.
	Record(r juno.Record) error
	// End is called if the file was complete and its hash is right.
	End() error

	// Checkpoint passes an unverified checkpoint certificate. It may come at any time before the
	// certificate's entry. Import passes all of them first.
	Checkpoint(k *juno.CheckpointCertificate)
	// After returns the last entry that the receiver has already, or zero. A source may leave out
	// earlier entries, but shows its newest commit certificate in any case. Import does not ask.
	After() juno.Pos
}

// Import reads an export file, and passes its contents to a Receiver. progress, unless nil,
// receives the number of elements and entries read so far. A file that breaks the format gives
// ErrCorrupt; for a faulty frame, the error has its offset in the uncompressed contents. Import
// keeps only the checkpoint certificates and one frame at a time in memory.
func Import(ctx context.Context, r io.Reader, to Receiver, progress func(n uint64)) error {
	return Continue(ctx, r, 0, to, progress)
}

// Continue is like Import, for a file whose entries continue an earlier export. after is the last
// entry of that export.
func Continue(
	ctx context.Context, r io.Reader, after juno.Index, to Receiver, progress func(n uint64),
) error {
	frames, err := newFrameReader(r)
	if err != nil {
		return fmt.Errorf("import: %w", err)
	}
	defer frames.close()
	for _, k := range frames.checkpoints {
		to.Checkpoint(k)
	}
	i := &importer{frames: frames, to: to, progress: progress, next: after + 1}
	for !i.done {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := i.step(); err != nil {
			return fmt.Errorf("import: %w", err)
		}
	}
	return nil
}

// importer holds the state of reading one export file.
type importer struct {
	frames   *frameReader
	to       Receiver
	progress func(uint64)
	last     frameType // the type of the previous frame; 0 at the start
	manifest *Manifest // set from Manifest until ManifestEnd
	lastKey  []byte
	elements uint64
	entries  uint64
	cluster  juno.ClusterID
	next     juno.Index // the index that the next entry must have
	done     bool
}

// rank orders the types of frames: no frame may have a lower rank than the one before. Ranks are
// twice the type's number, which leaves a rank for epochs between the genesis and the manifest.
// From version 2 on, records have the rank of entries, so that the two can alternate.
func (i *importer) rank(t frameType) int {
	switch {
	case t == frameEpoch && i.frames.version == 1:
		return -1 // version 1 does not know it
	case t == frameEpoch:
		return 2*int(frameGenesis) + 1
	case t == frameRecord && i.frames.version > 1:
		return 2 * int(frameEntries)
	}
	return 2 * int(t)
}

// step reads one frame, checks that it is in order, and passes it to the receiver.
func (i *importer) step() error {
	t, body, err := i.frames.next()
	if err != nil {
		return err
	}
	many := t == frameElements || t == frameEntries || t == frameRecord || t == frameEpoch
	genesisMisplaced := (i.last == 0) != (t == frameGenesis)
	if i.rank(t) < i.rank(i.last) || (t == i.last && !many) || genesisMisplaced {
		return i.frames.corrupt("%s after %s", t, i.last)
	}
	if t == frameElements && i.manifest == nil {
		return i.frames.corrupt("elements without a manifest")
	}
	if len(body) == 0 {
		return i.frames.corrupt("%s frame with nothing in it", t)
	}
	i.last = t
	// The first frame after the elements ends the snapshot.
	if i.manifest != nil && i.rank(t) > i.rank(frameElements) {
		if want := i.manifest.Elements; i.elements != want {
			return i.frames.corrupt("%d elements came, the manifest says %d", i.elements, want)
		}
		i.manifest = nil
		if err := i.to.ManifestEnd(); err != nil {
			return err
		}
	}
	if err := i.take(t, body); err != nil {
		return err
	}
	if i.progress != nil {
		i.progress(i.elements + i.entries)
	}
	return nil
}

func (i *importer) take(t frameType, body []byte) error {
	switch t {
	case frameGenesis:
		g, err := juno.ParseGenesis(body)
		if err != nil {
			return i.frames.corrupt("%w", err)
		}
		i.cluster = g.ID()
		return i.to.Genesis(g)
	case frameEpoch:
		return i.takeEpoch(body)
	case frameManifest:
		m, err := ParseManifest(body)
		if err != nil {
			return i.frames.corrupt("%w", err)
		}
		if m.Cluster != i.cluster {
			return i.frames.corrupt("manifest of ledger %s, genesis of %s", m.Cluster, i.cluster)
		}
		i.next, i.manifest = m.Pos.Index+1, m
		return i.to.Manifest(m)
	case frameElements:
		return i.takeElements(body)
	case frameEntries:
		return i.takeEntries(body)
	case frameRecord:
		return i.takeRecord(body)
	}
	// The only remaining type is frameEnd.
	if err := i.frames.checkEnd(body, i.elements, i.entries); err != nil {
		return err
	}
	i.done = true
	return i.to.End()
}

func (i *importer) takeEpoch(body []byte) error {
	d := juno.NewDecoder(body)
	e := d.EpochChange()
	if err := d.Done(); err != nil {
		return i.frames.corrupt("end of an epoch: %w", err)
	}
	return i.to.Epoch(&e)
}

func (i *importer) takeElements(body []byte) error {
	d := juno.NewDecoder(body)
	for d.Rest() > 0 && d.Err() == nil {
		e := Element{Key: d.Bytes(bolt.MaxKeySize), Value: d.Bytes(elementBytesMax)}
		if d.Err() != nil {
			break
		}
		if err := checkElement(e, i.lastKey); err != nil {
			return i.frames.corrupt("%w", err)
		}
		i.lastKey = e.Key
		i.elements++
		if err := i.to.Element(e); err != nil {
			return err
		}
	}
	if err := d.Done(); err != nil {
		return i.frames.corrupt("elements: %w", err)
	}
	return nil
}

func (i *importer) takeEntries(body []byte) error {
	d := juno.NewDecoder(body)
	var all []juno.Entry
	for d.Rest() > 0 && d.Err() == nil {
		e := d.Entry()
		if d.Err() == nil && e.Index != i.next {
			d.Fail("entry %d, want %d", e.Index, i.next)
		}
		i.next++
		all = append(all, e)
	}
	if err := d.Done(); err != nil {
		return i.frames.corrupt("entries: %w", err)
	}
	i.entries += uint64(len(all))
	return i.to.Entries(all)
}

func (i *importer) takeRecord(body []byte) error {
	d := juno.NewDecoder(body)
	r := juno.Record{Kind: juno.RecordKind(d.U8()), Index: juno.Index(d.U64())}
	r.Bytes = d.Fixed(d.Rest())
	if err := d.Done(); err != nil || len(r.Bytes) > recordBytesMax {
		return i.frames.corrupt("record of %d bytes, want 9 to %d", len(body), 9+recordBytesMax)
	}
	if i.frames.version > 1 && r.Index >= i.next {
		return i.frames.corrupt("%s record of entry %d before the entry", r.Kind, r.Index)
	}
	return i.to.Record(r)
}
