package takeover

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/lineage"
)

// A fence file says that an operator has chosen a writer, and fences the directories that do not
// know that writer. It is named LEDGER/fence-WRITER, and holds the node's signature of
// fenceMessage, so write access to the archive is not enough to make one. A promotion stores one,
// so that the replaced writer stays fenced if the archive loses the promotion record. Release 0.8.0
// stored one when the archive could not take the entries of a resumed writer. archived.go describes
// a second kind, whose name ends with a hash.

func fencePrefix(ledger juno.ClusterID) string { return ledger.String() + "/fence-" }

func fenceMessage(name string) []byte { return []byte("juno fence 1\n" + name) }

// HasTakeover reports whether the archive has the first entry of w, which is one of the directory's
// writers. It does not count if the archive's entries at a fork are attributed to w, because those
// are not the entries that this directory has written.
func (c *Comparison) HasTakeover(w lineage.Writer) bool {
	atFork, _ := c.writers.Of(c.Fork)
	return slices.Contains(c.writers, w) && c.Proven >= w.First && atFork != w
}

// putSigned signs the name of a fence file, and stores the signature in the given object. name is
// the file's name as listings show it. object differs from that if the file is in the folder of a
// timeline.
func (r Round) putSigned(ctx context.Context, name, object string) error {
	key, err := r.NodeKey()
	if err != nil {
		return err
	}
	signature := key.Sign(fenceMessage(name))
	if signature == (juno.Signature{}) { // files never change, so it must not be stored
		return errors.New("the agent with the node's key has not signed")
	}
	return archivefile.Put(ctx, r.Store, object, signature[:])
}

// findFence looks for the fence file of a writer that is not part of the directory's history.
func (s *search) findFence(ctx context.Context, markers []string) {
	// The writers are read again, since a running directory may have been resumed meanwhile.
	own := lineage.Read(s.guard.FS, s.guard.Dir)
	for _, name := range markers {
		text, ok := strings.CutPrefix(name, fencePrefix(s.guard.Ledger))
		w := lineage.Parse(text).LastResumed()
		// A copy is not fenced by a writer whose entries the archive is proven to have. The
		// comparison of those entries decides instead.
		archived := s.copied && slices.Contains(s.writers, w) && w.First <= s.Proven
		if !ok || w.First == 0 || own.MayInclude(w) || s.knows(w) || archived {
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

// obey reads a fence file of the writer w. If the file has the node's signature, obey fences the
// directory and returns true.
func (s *search) obey(ctx context.Context, name string, w lineage.Writer) bool {
	signed, err := s.isSigned(ctx, name)
	s.Err = cmp.Or(s.Err, err)
	if signed {
		s.fencedBy = w
	}
	return signed
}

// isSigned reports whether a fence file has the signature of the node's key. A file of the wrong
// size is unsigned, and is no error.
func (s *search) isSigned(ctx context.Context, name string) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, archivefile.AnswerWithin)
	defer cancel()
	var signature juno.Signature
	file, err := s.store.Open(ctx, s.timeline.Locate(name), int64(len(signature)))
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
