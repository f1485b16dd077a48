package juno

import (
	"fmt"
	"math"
)

// ClientLimits are the limits that a new client gets in the entry that registers its key, such as
// {Scope: {"carol"}}. The commands SetScope and SetQuota change them later.
//
// Canonical bytes: the number of prefixes (uvarint), each prefix (text), and the quota plus one, or
// zero without a quota (uvarint).
type ClientLimits struct {
	// Scope has the prefixes of the accounts that the client may read and debit. It is nil for all
	// accounts.
	Scope []string
	// Quota is the number of bytes that the client's commands may store; 0 makes it read-only. It
	// is nil for no limit.
	Quota *uint64
}

// scopePrefixesMax is scope.PrefixesMax, which this package cannot import.
const scopePrefixesMax = 32

// IsZero reports whether l limits nothing.
func (l ClientLimits) IsZero() bool { return l.Scope == nil && l.Quota == nil }

// Limit makes a registration give its client some limits, which needs RulesControls. It must be
// called before Approve and Sign.
func (o *KeyOp) Limit(l ClientLimits) error {
	if l.IsZero() {
		return nil
	}
	if o.Action != KeyRegister || o.Role != RoleClient {
		return fmt.Errorf("%s the %s %s: only a new client can have a scope or a quota, because "+
			"an operator could lift its own", o.Action, o.Role, o.Subject)
	}
	// An empty list is an error, so that a missing value never lifts a limit.
	if l.Scope != nil && len(l.Scope) == 0 {
		return fmt.Errorf("the scope of %s is empty", o.Subject)
	}
	if l.Quota != nil && *l.Quota >= math.MaxInt64 {
		return fmt.Errorf("the quota of %s is too large", o.Subject)
	}
	encoded := appendLimits(nil, l)
	d := NewDecoder(encoded)
	d.limits()
	if err := d.Done(); err != nil {
		return fmt.Errorf("the scope of %s: %w", o.Subject, err)
	}
	o.limits, o.approvals = string(encoded), string(appendApprovals(nil, nil))
	return nil
}

// Limits returns what was passed to Limit.
func (o *KeyOp) Limits() ClientLimits {
	if o.limits == "" {
		return ClientLimits{}
	}
	return NewDecoder([]byte(o.limits)).limits()
}

func appendLimits(b []byte, l ClientLimits) []byte {
	b = AppendUvarint(b, uint64(len(l.Scope)))
	for _, prefix := range l.Scope {
		b = AppendText(b, prefix)
	}
	if l.Quota == nil {
		return AppendUvarint(b, 0)
	}
	return AppendUvarint(b, *l.Quota+1)
}

// limits reads what appendLimits wrote.
func (d *Decoder) limits() (l ClientLimits) {
	count := d.Uvarint()
	if count > scopePrefixesMax {
		d.Fail("%d account prefixes, at most %d", count, scopePrefixesMax)
		return l
	}
	for range count {
		l.Scope = append(l.Scope, d.Name())
	}
	if quota := d.Uvarint(); quota > math.MaxInt64 {
		d.Fail("quota %d", quota-1)
	} else if quota > 0 {
		l.Quota = new(quota - 1)
	}
	return l
}
