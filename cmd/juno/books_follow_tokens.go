package main

import (
	"bytes"
	"context"
	"strings"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/serve/bookarchive"
	"juno/internal/serve/bookroot"
	"juno/internal/storage/archivefile"
)

// tokensPoll is how often a standby book looks for a new list of tokens. A look is one read.
const tokensPoll = 5 * time.Second

// followTokens gives a standby book its primary's changes of tokens, until stop is
// called. It makes the first attempt before it returns, so that a standby which was stopped does
// not admit the tokens that were revoked meanwhile.
func (s servedDirectory) followTokens(ctx context.Context, dir *datadir.Directory) (stop func()) {
	// merged is the token file after the last success, or nil.
	var merged []byte
	failing := false
	pull := func(ctx context.Context) {
		bounded, cancel := context.WithTimeout(ctx, archivefile.AnswerWithin)
		defer cancel()
		book, store := bookarchive.Open(dir), s.archive.Store()
		tokens, _ := bookroot.ReadTokens(s.path) // the gateway reports a failure
		if merged != nil && bytes.Equal(tokens, merged) && book.IsCurrent(bounded, store) {
			return
		}
		revoked, err := book.Pull(bounded, store)
		merged = nil
		if err == nil {
			merged, _ = bookroot.ReadTokens(s.path)
		} else if !failing && ctx.Err() == nil {
			s.log.Warn("cannot look for tokens that the primary has revoked: "+
				juno.Clean(err.Error()), "event", "warning")
		}
		failing = err != nil
		if revoked != nil {
			s.log.Info("the archive no longer lists these tokens: "+
				juno.Clean(strings.Join(revoked, ", ")), "event", "message")
		}
	}
	pull(ctx)
	return every(ctx, tokensPoll, pull)
}
