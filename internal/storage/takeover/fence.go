package takeover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
	"juno/objects"
)

// The archived entries of a resumed writer fence the others. If the archive cannot take them, as
// after a late round of the original, a fence file does. It is named LEDGER/fence-WRITER, and holds
// the node's signature of fenceMessage, so write access to the archive is not enough to make one.

func fencePrefix(ledger juno.ClusterID) string { return ledger.String() + "/fence-" }

func fenceMessage(name string) []byte { return []byte("juno fence 1\n" + name) }

// Fence follows a failed round. It stores a fence file if an operator has resumed the directory and
// the archive lacks its entries, and reports whether the archive has that file.
func (g *Guard) Fence(
	ctx context.Context, address string, nodeKey func() (juno.PrivateKey, error),
) (bool, error) {
	w := lineage.Read(g.FS, g.Dir).LastResumed()
	if w.First == 0 || Outdated(g.FS, g.Dir) != "" {
		return false, nil
	}
	c := g.Compare(ctx, address)
	if c.copied || c.fenced() || c.HasTakeover(w) {
		return false, nil
	}
	store, err := archivefile.Open(address)
	if err != nil {
		return false, err
	}
	name := fencePrefix(g.Ledger) + w.String()
	if err := putSigned(ctx, store, name, nodeKey); err != nil {
		return false, err
	}
	signed, err := (&search{guard: g, store: store}).isSigned(ctx, name)
	if err == nil && !signed {
		err = fmt.Errorf("%s is damaged: remove it", name)
	}
	return signed, err
}

// HasTakeover reports whether the archive has the first entry of one of the directory's writers.
func (c *Comparison) HasTakeover(w lineage.Writer) bool {
	atFork, _ := c.writers.Of(c.Fork)
	return slices.Contains(c.writers, w) && c.Proven >= w.First && atFork != w
}

func putSigned(
	ctx context.Context, at objects.Store, name string, nodeKey func() (juno.PrivateKey, error),
) error {
	key, err := nodeKey()
	if err != nil {
		return err
	}
	signature := key.Sign(fenceMessage(name))
	if signature == (juno.Signature{}) { // files never change, so it must not be stored
		return errors.New("the agent with the node's key has not signed")
	}
	return archivefile.Put(ctx, at, name, signature[:])
}

// findFence looks for the fence file of a writer that is not part of the directory's history.
func (s *search) findFence(ctx context.Context, markers []string) {
	// The writers are read again, since a running directory may have been resumed meanwhile.
	own := lineage.Read(s.guard.FS, s.guard.Dir)
	for _, name := range markers {
		text, ok := strings.CutPrefix(name, fencePrefix(s.guard.Ledger))
		w := lineage.Parse(text).LastResumed()
		archived := s.copied && slices.Contains(s.writers, w) && w.First <= s.Proven
		if !ok || w.First == 0 || own.MayInclude(w) || archived {
			continue
		}
		if s.obey(ctx, name, w) {
			return
		}
	}
	for _, t := range s.lostTakeovers(own, markers) {
		if s.obey(ctx, t.name, t.Writer) {
			s.lost = true
			return
		}
	}
}

// obey reports whether the fence file of a writer is signed, which fences the directory.
func (s *search) obey(ctx context.Context, name string, w lineage.Writer) bool {
	signed, err := s.isSigned(ctx, name)
	s.Err = cmp.Or(s.Err, err)
	if signed {
		s.fencedBy = w
	}
	return signed
}

func (s *search) isSigned(ctx context.Context, name string) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, archivefile.AnswerWithin)
	defer cancel()
	var signature juno.Signature
	file, err := s.store.Open(ctx, name, int64(len(signature)))
	if errors.As(err, new(interface{ TooLong() })) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	defer file.Close()
	if size, err := file.Size(); err != nil || size < int64(len(signature)) {
		return false, err
	}
	if n, err := file.ReadAt(signature[:], 0); n < len(signature) {
		return false, err
	}
	public, err := s.guard.NodeKey()
	if err != nil { // without a node key the directory cannot write anyway
		return false, nil
	}
	return juno.VerifySignature(public, fenceMessage(name), signature), nil
}
