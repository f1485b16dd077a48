package redact

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"testing"
)

func TestURL(t *testing.T) {
	for address, want := range map[string]string{
		"https://host:1/":             "https://host:1",
		"nats://SECRET@host":          "nats://host",
		"https://a:SECRET@host":       "https://host",
		"https://host/hooks/SECRET":   "https://host/…",
		"https://host?token=SECRET":   "https://host/…",
		"https://host#SECRET":         "https://host",
		"SECRET:SECRET@host":          invalid,
		"https://a:SECRET/x@host/%zz": invalid,
	} {
		if got := URL(address); got != want {
			t.Errorf("%s: got %s, want %s", address, got, want)
		}
	}
}

func TestText(t *testing.T) {
	got := Text("1 error: no /hook/T0KEN for carol, key a b c",
		"https://carol@host/hook/T0KEN?v=1&key=a+b+c")
	if want := "1 error: no /… for …, key …"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestError(t *testing.T) {
	cause := &url.Error{Op: "Post", URL: "http://host/x?key=SECRET", Err: io.EOF}
	err := Error(fmt.Errorf("send: %w", cause))
	if want := "send: Post http://host/…: EOF"; err.Error() != want || !errors.Is(err, io.EOF) {
		t.Errorf("got %q, want %q and its cause", err, want)
	}
	//lint:ignore SA1007 the error is what is tested
	_, err = url.Parse("http://a:SECRET/x@host")
	if got, want := Error(err).Error(), "parse "+invalid; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if Error(nil) != nil || Error(io.EOF) != io.EOF {
		t.Error("another error was changed")
	}
}
