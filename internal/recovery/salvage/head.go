package salvage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/recovery"
	"juno/internal/directory/walport"
	"juno/snapshot"
	"juno/snapshot/relay"
	"juno/verify/files"
	"juno/wal"
)

// Extent describes how far a source's history reaches, and how far it is certified.
type Extent struct {
	*recovery.Head
	// Start is the entry after which the history begins, and Held its last entry, certified or not.
	Start, Held juno.Index
	// Damaged, unless 0, is an entry after the head that the source once had, and that cannot be
	// used because of damage. TailLost says that the source may have had still later entries.
	Damaged  juno.Index
	TailLost bool
}

// Prove verifies the chain and the certificates, and makes the history end at the source's
// highest certified position, which may be only prepared. Others are read only if the source is
// damaged. With trustState a directory may begin with a snapshot that nothing proves.
func (h *History) Prove(ctx context.Context, g *juno.Genesis, trustState bool) (Extent, error) {
	h.genesis = g
	var x Extent
	var err error
	if h.Kind == Directory {
		x, err = h.proveDirectory(ctx, trustState)
	} else {
		x, err = h.proveFiles(ctx)
	}
	if err == nil && (x.Pos.Index < x.Start || x.Pos.Index > x.Held) {
		err = errors.New("it has no certificate for any of its entries")
	}
	if err != nil {
		return x, fmt.Errorf("source %s: %w", h.Name, err)
	}
	h.goal = new(x.Pos)
	return x, nil
}

// proveFiles is Prove for an export or an archive. If a strict read meets damage, it uses the
// parts that are intact, because after a disaster there may be nothing else.
func (h *History) proveFiles(ctx context.Context) (Extent, error) {
	x, damage := h.audit(func(to snapshot.Receiver) error { return h.Read(ctx, to) })
	h.damaged = isDamage(damage)
	if !h.damaged {
		h.Others = nil
		return x, damage
	}
	all := openAll(ctx, append([]*Source{h.Source}, h.Others...), juno.Pos{})
	defer closeAll(all...)
	var gap *Gap
	x, err := h.audit(func(to snapshot.Receiver) (err error) {
		s := newSplicer(to)
		// The history should reach the last entry that the main source has a certificate for.
		// For an export that entry is not known, so proven is 0, and the history goes as far as
		// any source does.
		s.claims, s.until = all[0].proven, all[0].proven
		gap, err = s.run(ctx, all)
		return err
	})
	if err != nil {
		return x, fmt.Errorf("%w; %w", damage, err)
	}
	h.warnf("%v; using what is intact", damage)
	if gap != nil {
		x.Damaged = gap.Last
		h.warnf("%v; what follows is not used", gap)
	}
	return x, nil
}

// audit verifies the chain and the certificates of the history that read shows, without executing
// it, and returns its extent.
func (h *History) audit(read relay.Reader) (Extent, error) {
	audit := files.NewExportAudit(files.Options{Pinned: h.Ledger, HashOnly: true})
	claim, seen := &recovery.Source{Name: h.Name}, &relay.Tracer{Receiver: audit}
	seen.Ended = func(e juno.EpochChange) { claim.Epochs = append(claim.Epochs, e) }
	failed := read(seen)
	verdict, err := audit.Verdict(failed)
	if err = cmp.Or(failed, err); err != nil {
		return Extent{}, err
	}
	if !verdict.Verified() {
		return Extent{}, errors.New(verdict.Problem())
	}
	claim.Epochs = ExtendEpochs(audit.Epochs(), claim.Epochs)
	claim.Epochs = slices.DeleteFunc(claim.Epochs, func(e juno.EpochChange) bool {
		// An epoch that ends after the last entry proves nothing about this history's head.
		return e.Entry.Index > verdict.Held.Index
	})
	if seen.Proof != nil && seen.Proof.Detached {
		claim.Certificates = append(claim.Certificates, seen.Proof)
	}
	head, err := recovery.Prove(h.genesis, claim)
	return Extent{Head: head, Start: verdict.Start.Index, Held: verdict.Held.Index}, err
}

// openFilled opens the source, which is a directory, and fills its damaged entries from
// h.Others. The log is read-only, so those entries are kept only in memory.
func (h *History) openFilled(ctx context.Context) (*directory, error) {
	r := &reading{Source: h.Source}
	if err := r.openDirectory(juno.Pos{}); err != nil || len(r.dir.Damage()) == 0 {
		return r.dir, err
	}
	for _, damage := range r.dir.Damage() {
		h.warnf("it is damaged: %s", damage)
	}
	if err := Fill(ctx, h.Dir, r.dir.Log, h.Others); err != nil {
		return nil, errors.Join(err, r.dir.Close())
	}
	return r.dir, nil
}

// proveDirectory is Prove for a directory. Damaged entries that no source supplies divide the log
// into spans. It uses the newest span that has a certificate, and that begins with entry 1 or has a
// usable snapshot.
func (h *History) proveDirectory(ctx context.Context, trustState bool) (Extent, error) {
	d, err := h.openFilled(ctx)
	if err != nil {
		return Extent{}, err
	}
	defer d.Close()
	if d.TailLost() {
		h.warn(h.Name + " has lost the end of its log: count it as a backup, not as a voter's " +
			"directory")
	}
	// Damage with First == 0 has cost no entries, so it does not divide the log.
	lost := slices.DeleteFunc(d.Damage(), func(d wal.Damage) bool { return d.First == 0 })
	slices.SortFunc(lost, func(a, b wal.Damage) int { return cmp.Compare(a.First, b.First) })
	for _, damage := range lost {
		h.warnf("no source has %s", Entries(damage.First, damage.Last))
	}
	x, err := h.proveNewestSpan(ctx, d, lost, trustState)
	// Damage after the span that is used has cost entries, and all later ones are given up too.
	if err == nil && len(lost) > 0 && lost[len(lost)-1].Last > x.Held {
		x.Damaged = d.LastIndex()
		h.warnf("its entries %d to %d are not used, and may have been acknowledged: look for "+
			"another source", x.Pos.Index+1, x.Damaged)
	}
	return x, err
}

// proveNewestSpan tries the spans between the lost entries, from the newest to the oldest. Only the
// oldest one, after the loop, warns of certificates whose entries it lacks.
func (h *History) proveNewestSpan(
	ctx context.Context, d *directory, lost []wal.Damage, trustState bool,
) (Extent, error) {
	log := d.span
	for _, damage := range slices.Backward(lost) {
		h.after = damage.Last
		x, err := d.prove(ctx, span{d.Log, h.after, log.last}, trustState, func(string) {})
		if err == nil {
			return x, nil
		}
		log.last = damage.First - 1
	}
	h.after = log.after
	return d.prove(ctx, log, trustState, h.warn)
}

// prove returns the extent of one span of the log, and narrows the directory to it. A span that
// does not begin with entry 1 needs a snapshot, which must be proven unless trustState is set.
func (d *directory) prove(
	ctx context.Context, log span, trustState bool, warn func(string),
) (x Extent, err error) {
	x = Extent{Held: log.last, TailLost: log.TailLost()}
	if x.Head, err = d.headOf(log, warn); err != nil {
		return x, err
	}
	if !log.holds(x.Pos) {
		return x, fmt.Errorf("its log does not hold %s", x.Pos)
	}
	if err := d.narrow(log.after, x.Pos.Index); err != nil || log.after == 0 {
		return x, err
	}
	base, proven := d.openBase(ctx)
	if base != nil {
		x.Start, err = base.Manifest.Pos.Index, base.Close()
	}
	if base == nil || !proven && !trustState {
		err = errNoBase(log.after)
	}
	return x, err
}

// headOf returns the highest certified position of a span. If the directory has the key of the only
// voter, it also certifies the entries after the last stored certificate, as far as CertifyTail
// can.
func (d *directory) headOf(log span, warn func(string)) (_ *recovery.Head, err error) {
	claim := &recovery.Source{Name: d.Name}
	if claim.Epochs, err = Epochs(d.Dir, d.Log); err != nil {
		return nil, err
	}
	// The file of epochs may know of ends that this span does not have, and these prove nothing
	// about its head.
	claim.Epochs = slices.DeleteFunc(claim.Epochs, func(e juno.EpochChange) bool {
		return e.Entry.Index > log.after && !log.holds(e.Certificate.Pos)
	})
	if claim.Certificates, err = certificatesOf(d.Name, log, warn); err != nil {
		return nil, err
	}
	head, err := recovery.Prove(d.genesis, claim)
	if err != nil {
		return nil, err
	}
	tail, err := CertifyTail(d.Dir, d.Log, head.Pos.Index, log.last)
	if err != nil {
		d.warn(err.Error())
	}
	if tail == nil {
		return head, nil
	}
	claim.Certificates = append(claim.Certificates, tail)
	return recovery.Prove(d.genesis, claim)
}

// certificatesOf returns the newest commit certificate of a span, and the highest certificate
// in the node's consensus records, which may be a prepare certificate. Both are detached. It
// leaves out a certificate whose entries the span lacks, and warns of it unless the log has
// dropped that entry.
func certificatesOf(
	name string, log span, warn func(string),
) (all []*juno.QuorumCertificate, err error) {
	add := func(c *juno.QuorumCertificate) {
		if log.holds(c.Pos) {
			if detached, err := c.Detach(log); err == nil {
				all = append(all, detached)
				return
			}
		}
		if c.Pos.Index > log.Start().Index {
			warn(fmt.Sprintf("%s has a %s certificate for entry %d, but not its entries: look for "+
				"a source that has them", name, c.Kind, c.Pos.Index))
		}
	}
	// With 0, Newest searches the whole log.
	var end juno.Index
	if log.last < log.LastIndex() {
		end = log.last + 1
	}
	newest, found, err := walport.Newest(log.Log, juno.RecordProof, end)
	if err != nil {
		return nil, err
	}
	if found {
		c, err := juno.ParseProof(newest.Bytes)
		if err != nil {
			return nil, err
		}
		add(c)
	}
	if r, ok := log.Newest(juno.RecordHighQC); ok {
		high, err := consensus.ParseHighQC(r.Bytes)
		if err != nil {
			return nil, err
		}
		if high.Certificate != nil {
			add(high.Certificate)
		}
	}
	return all, nil
}
