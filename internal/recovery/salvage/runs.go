package salvage

import (
	"context"
	"slices"

	"juno/internal/storage/relay"

	"juno"
)

// RunsAfter passes the entries that continue a position to adopt, as far as the source has them
// without a gap. Each run is of one epoch, and comes with the certificate of its last entry, whose
// signatures adopt must verify.
func (s *Source) RunsAfter(
	ctx context.Context, after juno.Pos,
	adopt func([]juno.Entry, *juno.QuorumCertificate) error,
) error {
	r, err := s.open(ctx, after)
	if err != nil {
		return err
	}
	defer closeAll(r)
	splice := newSplicer(&runCutter{adopt: adopt})
	splice.begun, splice.shown, splice.claims = true, after, r.proven
	_, err = splice.run(ctx, []*reading{r})
	return err
}

// appendBytes is how much is appended at a time, at least.
const appendBytes = 1 << 20

// runCutter cuts the output of a splicer into runs of about appendBytes.
type runCutter struct {
	relay.Discard
	adopt   func([]juno.Entry, *juno.QuorumCertificate) error
	entries []juno.Entry
	size    int
	proof   *juno.QuorumCertificate // the newest
}

// Entries implements snapshot.Receiver.
func (c *runCutter) Entries(all []juno.Entry) error {
	for i := range all {
		c.size += juno.EntryBytes(&all[i])
	}
	c.entries = append(c.entries, all...)
	return nil
}

// Record implements snapshot.Receiver.
func (c *runCutter) Record(r juno.Record) (err error) {
	if r.Kind == juno.RecordEpoch {
		end, err := juno.ParseEpochRecord(slices.Clone(r.Bytes))
		if err != nil {
			return err
		}
		return c.cut(end.Certificate)
	}
	c.proof, err = juno.ParseProof(slices.Clone(r.Bytes))
	if err != nil || c.size < appendBytes {
		return err
	}
	return c.cut(c.proof)
}

// End implements snapshot.Receiver.
func (c *runCutter) End() error { return c.cut(c.proof) }

// cut passes on the entries up to a certificate.
func (c *runCutter) cut(proof *juno.QuorumCertificate) error {
	n := 0
	for ; n < len(c.entries) && c.entries[n].Index <= proof.Pos.Index; n++ {
		c.size -= juno.EntryBytes(&c.entries[n])
	}
	if n == 0 {
		return nil
	}
	run := c.entries[:n:n]
	c.entries = c.entries[n:]
	return c.adopt(run, proof)
}
