package feed

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"juno/internal/text/redact"
)

// Webhook sends messages by POST. A status of 200 to 299 confirms one, and 410 ends the feed.
type Webhook struct {
	URL string
	// Secret, if not empty, signs messages as https://www.standardwebhooks.com specifies. Its bytes
	// are the key. A secret of the form "whsec_" and base64 gives two signatures: one by the
	// decoded key, and one by the bytes, which a receiver without a library can check.
	Secret []byte
	// JSON makes a message one JSON value instead of a line per entry.
	JSON bool
	// Timeout is how long the receiver has for a message. Default: 30 seconds.
	Timeout time.Duration
	// Client may be nil. Redirects are not followed, so that entries reach only the given URL.
	Client *http.Client
}

const webhookTimeout = 30 * time.Second

// Send implements Sink.
func (w *Webhook) Send(ctx context.Context, m *Message) error {
	timeout := w.Timeout
	if timeout <= 0 {
		timeout = webhookTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	payload, mediaType, err := m.body(w.JSON)
	if err != nil {
		return err
	}
	body := bytes.NewReader(payload)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, w.URL, io.NopCloser(body))
	if err != nil {
		return permanentError{redact.Error(err)}
	}
	r.ContentLength = int64(len(payload))
	r.Header.Set("Content-Type", mediaType)
	r.Header.Set("Juno-Ledger", m.Ledger)
	if err := w.sign(r.Header, m.ID(), payload, time.Now()); err != nil {
		return permanentError{err}
	}
	response, err := w.client().Do(r)
	if err != nil {
		return redact.Error(err)
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusGone {
		return permanentError{refusal("the receiver wants no more messages", w.URL, response)}
	}
	if response.StatusCode < 200 || response.StatusCode > 299 {
		return refusal("the receiver refuses", w.URL, response)
	}
	// A receiver that has answered before the whole body was sent cannot have the entries.
	if body.Len() > 0 {
		return errors.New("the receiver has confirmed what it had not read")
	}
	// The connection can be reused only if the body is read to its end.
	_, _ = io.CopyN(io.Discard, response.Body, refusalBytesMax)
	return nil
}

// sign sets the headers that name a message, and prove who sent it.
func (w *Webhook) sign(h http.Header, id string, payload []byte, now time.Time) error {
	h.Set(standardwebhooks.HeaderWebhookID, id)
	h.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	if len(w.Secret) == 0 {
		return nil
	}
	raw, err := standardwebhooks.NewWebhookRaw(w.Secret)
	if err != nil {
		return err
	}
	// See Webhook.Secret for the two signatures. A secret that cannot be decoded gives only the
	// signature by its bytes.
	signatures, err := raw.Sign(id, now, payload)
	if decoded, _ := standardSigner(w.Secret); decoded != nil && err == nil { // Open has warned
		var signature string
		signature, err = decoded.Sign(id, now, payload)
		signatures += " " + signature
	}
	h.Set(standardwebhooks.HeaderWebhookSignature, signatures)
	return err
}

// standardSigner returns the signer for a secret that begins with "whsec_", and nil for others.
func standardSigner(secret []byte) (*standardwebhooks.Webhook, error) {
	key, ok := strings.CutPrefix(strings.TrimSpace(string(secret)), "whsec_")
	if !ok {
		return nil, nil
	}
	// The library wants base64 that is padded to a multiple of four characters.
	signer, err := standardwebhooks.NewWebhook(key + strings.Repeat("=", -len(key)&3))
	if err != nil {
		return nil, errors.New("the secret begins with whsec_ but the rest is not base64: its " +
			"text is used as the key, which Standard Webhooks libraries will reject")
	}
	return signer, nil
}

func (w *Webhook) client() *http.Client {
	c := http.Client{}
	if w.Client != nil {
		c = *w.Client
	}
	c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &c
}

// Close implements Sink.
func (*Webhook) Close() error { return nil }
