package takeover

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/lineage"
)

// A fence file says that an operator has chosen a writer, and fences the directories that do not
// know that writer. It is named LEDGER/fence-WRITER, and holds the node's signature of
// fenceMessage, so write access to the archive is not enough to make one. Releases 0.8.0 and
// 0.9.0 stored them, so that a replaced writer stays fenced if the archive loses other files.
// archived.go describes a second kind, whose name ends with a hash.

func fencePrefix(ledger juno.ClusterID) string { return ledger.String() + "/fence-" }

func fenceMessage(name string) []byte { return []byte("juno fence 1\n" + name) }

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
