package cosign

import (
	"bytes"
	"cmp"
	"fmt"
	"time"

	"juno"
	"juno/internal/command/describe"
)

// numberAheadMax is how far the number of a mode change (its Nonce, normally a time in
// milliseconds) may be ahead of the clock unless the cosigner confirms it. Later changes need
// higher numbers, so a very high one would block them.
const numberAheadMax = 10 * time.Minute

// DescribeMode returns everything that a change of the mode does, in several lines.
func (p *Party) DescribeMode(m *juno.ModeChange) string {
	return fmt.Sprintf("%s\n  ledger %s\n  number %d, reason %q", describe.Mode(m),
		p.Dir.Genesis.ID(), m.Nonce, m.Reason)
}

// ReviewMode reads a change of the mode that was begun elsewhere, and refuses it unless it equals
// asked. If asked has no reason or no number, the file's are accepted, unless the number is more
// than numberAheadMax ahead of now. It signs nothing.
func (p *Party) ReviewMode(asked juno.ModeChange, file string, payload []byte, now time.Time) (
	*juno.ModeChange, error,
) {
	begun, err := juno.ParseModeChange(payload)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	numbered := asked.Nonce != 0
	asked.Nonce, asked.Reason = cmp.Or(asked.Nonce, begun.Nonce), cmp.Or(asked.Reason, begun.Reason)
	if !bytes.Equal(modeBody(asked), modeBody(*begun)) {
		return nil, fmt.Errorf("%s is %w: in it, %s", file, ErrOtherChange, p.DescribeMode(begun))
	}
	if !numbered && begun.Nonce > uint64(now.Add(numberAheadMax).UnixMilli()) {
		return nil, fmt.Errorf("%s has the number %d, which is ahead of the time in ms, and "+
			"every later change would need a higher one; nothing was signed: confirm it with "+
			"--number", file, begun.Nonce)
	}
	if err := p.checkApprovals(juno.KindMode, modeBody(*begun), begun.Approvals); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return begun, nil
}

// modeBody returns the signed bytes of a mode change: the payload without its list of
// approvals, which takes one byte if empty.
func modeBody(m juno.ModeChange) []byte {
	m.Approvals = nil
	b := m.Payload()
	return b[:len(b)-1]
}

// Approvers returns the keys in a directory that approve a resume or a recovery of a ledger with
// one voter. These are the administrators' keys or, if the ledger has no administrators, the node's
// key.
func Approvers(
	path string, members *juno.EpochConfig, node func() (juno.PrivateKey, error),
) ([]juno.PrivateKey, error) {
	if members.AdminThreshold > 0 {
		return AdminKeys(path, nil, members)
	}
	key, err := node()
	return []juno.PrivateKey{key}, err
}
