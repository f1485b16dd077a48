package server

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	"juno"
)

func TestForeignAddressSuggestsListen(t *testing.T) {
	causes := map[error]bool{syscall.EADDRNOTAVAIL: true, syscall.EADDRINUSE: false}
	for cause, want := range causes {
		err := new(transport).explainListen("ann.example:7101", cause)
		advised := strings.Contains(err.Error(), "--listen 0.0.0.0:7101")
		if !errors.Is(err, cause) || advised != want {
			t.Errorf("%v, want advice: %t", err, want)
		}
	}
}

func TestRemovedNodeIsNotToldToServeAlone(t *testing.T) {
	w := &transport{config: &juno.EpochConfig{Voters: []juno.Member{{ID: 1}}}}
	for id, want := range map[juno.NodeID]string{1: "juno gateway", 2: "If it was removed"} {
		w.link.ID = id
		if err := w.explainListen("", syscall.EINVAL); !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", id, err, want)
		}
	}
}
