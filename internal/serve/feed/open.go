package feed

import (
	"fmt"
	"net/url"

	"juno/internal/text/redact"
)

// Access is what a receiver requires of the sender; all of it may be empty.
type Access struct {
	Secret      []byte // signs messages to a webhook
	Credentials string // file for NATS
	JSON        bool   // a message is one JSON value instead of a line per entry
}

// Open returns the sink at an address: a webhook for http:// and https://, and a stream of NATS for
// nats:// and tls:// with a subject. warn receives the sink's warnings, and may be nil.
func Open(address string, a Access, warn func(string)) (Sink, error) {
	if warn == nil {
		warn = func(string) {}
	}
	if to, err := url.Parse(address); err == nil {
		switch to.Scheme {
		case "http", "https":
			if _, err := standardSigner(a.Secret); err != nil {
				warn(err.Error())
			}
			return &Webhook{URL: address, Secret: a.Secret, JSON: a.JSON}, nil
		case "nats", "tls":
			return openNATS(to, a, warn)
		}
	}
	return nil, fmt.Errorf("%s: want https://… or nats://HOST:PORT/SUBJECT", redact.URL(address))
}
