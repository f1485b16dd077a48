package salvage

import (
	"context"
	"slices"

	"juno"
	"juno/internal/directory/walport"
	"juno/snapshot/relay"
)

// RunsAfter passes the entries that continue a position to adopt, as far as the source has them
// without a gap. Each run is of one epoch, and comes with the certificate of its last entry, whose
// signatures adopt must verify.
func (s *Source) RunsAfter(
	ctx context.Context, after juno.Pos,
	adopt func([]juno.Entry, *juno.QuorumCertificate) error,
) error {
	_, err := Longest(ctx, []*Source{s}, &runCutter{after: after, adopt: adopt})
	return err
}

// appendBytes is the size of the entries, in bytes, from which a run ends at the next
// certificate.
const appendBytes = 1 << 20

// runCutter cuts the output of a splicer into runs of about appendBytes.
type runCutter struct {
	relay.Discard
	after juno.Pos
	adopt func([]juno.Entry, *juno.QuorumCertificate) error
	// entries have not been passed to adopt yet, and size is their number of bytes.
	entries []juno.Entry
	size    int
	// proof is the newest certificate so far, or nil.
	proof *juno.QuorumCertificate
}

// Entries implements snapshot.Receiver.
func (c *runCutter) Entries(all []juno.Entry) error {
	for i := range all {
		c.size += juno.EntryBytes(&all[i])
	}
	c.entries = append(c.entries, all...)
	return nil
}

// After implements snapshot.Receiver.
func (c *runCutter) After() juno.Pos { return c.after }

// Record implements snapshot.Receiver. It ends a run at the end of an epoch, or at a proof once the
// run has appendBytes.
func (c *runCutter) Record(r juno.Record) (err error) {
	r.Bytes = slices.Clone(r.Bytes)
	c.proof, err = walport.CertificateOf(r)
	if err != nil || r.Kind != juno.RecordEpoch && c.size < appendBytes {
		return err
	}
	return c.End()
}

// End implements snapshot.Receiver. It passes on the entries up to the newest certificate.
func (c *runCutter) End() error {
	n := 0
	for ; n < len(c.entries) && c.entries[n].Index <= c.proof.Pos.Index; n++ {
		c.size -= juno.EntryBytes(&c.entries[n])
	}
	if n == 0 {
		return nil
	}
	run := c.entries[:n:n]
	c.entries = c.entries[n:]
	return c.adopt(run, c.proof)
}
