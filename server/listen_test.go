package server

import (
	"errors"
	"strings"
	"syscall"
	"testing"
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
