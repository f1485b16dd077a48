package nodeport

import (
	"context"
	"errors"
	"testing"
)

func TestClientThatLeavesIsNoWarning(t *testing.T) {
	t.Parallel()
	var warnings []string
	p := New(nil, nil, func(err error) { warnings = append(warnings, err.Error()) })
	if err := p.report("read", context.Canceled); err == nil || len(warnings) != 0 {
		t.Errorf("a cancelled request: error %v, warnings %q", err, warnings)
	}
	if err := p.report("read", errors.New("bad disk")); err == nil || len(warnings) != 1 {
		t.Errorf("a failed read: error %v, warnings %q", err, warnings)
	}
}
