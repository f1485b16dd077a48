package gateway

import (
	"math"
	"testing"

	"juno"
)

func TestInfiniteCells(t *testing.T) {
	row := []juno.Value{juno.FloatValue(math.Inf(1)), juno.FloatValue(math.Inf(-1))}
	got := appendRow(nil, make([]juno.Column, 2), row)
	if string(got) != `["Infinity","-Infinity"]` {
		t.Errorf("got %s", got)
	}
}
