package cometbft

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"juno/cluster/statecheck"
)

// CometBFT has no error types for a state that the blocks contradict, so its texts are matched.
var wrongStateTexts = []string{
	"wrong Block.Header.AppHash",
	"precommit step; +2/3 prevoted for an invalid block: wrong Block.Header.AppHash",
	"block.AppHash does not match AppHash after replay",
	"state.AppHash does not match AppHash after replay",
}

// isWrongState reports whether a panic or an error of CometBFT says that the state is wrong. Only
// the beginning of the innermost error counts, because a peer may have chosen the rest.
func isWrongState(reason any) bool {
	for err, _ := reason.(error); err != nil; err = errors.Unwrap(err) {
		reason = err
	}
	for _, text := range wrongStateTexts {
		if strings.HasPrefix(fmt.Sprint(reason), text) {
			return true
		}
	}
	return false
}

// withRemedy adds the remedy to the error of a wrong state, and returns other errors unchanged.
// Deleting the folder state would not help, because CometBFT has stored the wrong hash too.
func (n *Node) withRemedy(err error) error {
	if !errors.Is(err, statecheck.ErrDiffers) {
		return err
	}
	command := "juno-comet reset "
	if n.chain.last.Index > 0 {
		command += "--state "
	}
	return fmt.Errorf("%w; run `%s`, then start the node", err, command+filepath.Dir(n.home))
}

// recoverWrongState turns the panic of CometBFT's replay at a start into an error.
func (n *Node) recoverWrongState(err *error) {
	switch p := recover(); {
	case p == nil:
	case isWrongState(p):
		*err = n.withRemedy(fmt.Errorf("%w, or did when CometBFT stored its hash",
			statecheck.ErrDiffers))
	default:
		panic(p)
	}
}
