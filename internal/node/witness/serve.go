package witness

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"sync"

	"juno"
	"juno/verify"
)

// sizeType is the content type of a response that consists of a tree's size.
const sizeType = "text/x.tlog.size"

// requestBytesMax bounds a request: a proof and a checkpoint with its signatures.
const requestBytesMax = 128 << 10

// Handler serves a witness over HTTP, as c2sp.org/tlog-witness specifies. Logs post to
// /add-checkpoint. Monitors get the newest cosigned checkpoint of a log from
// /ORIGINHASH/checkpoint, or from /checkpoint/ORIGIN. The witness's public key is at /. The handler
// writes to log what it cosigns, and most refusals.
func (w *Witness) Handler(log *slog.Logger) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /add-checkpoint", func(out http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(out, r.Body, requestBytesMax))
		if err != nil {
			http.Error(out, "a request that is too long or was cut off", http.StatusBadRequest)
			return
		}
		line, c, err := w.Add(string(body))
		if err != nil {
			refuse(out, about(log, c), err)
			return
		}
		about(log, c).Info("cosigned", "event", "cosigned")
		_, _ = io.WriteString(out, line)
	})
	mux.HandleFunc("GET /{$}", func(out http.ResponseWriter, _ *http.Request) {
		fmt.Fprintln(out, w.name)
	})
	mux.HandleFunc("GET /checkpoint/{origin...}", func(out http.ResponseWriter, r *http.Request) {
		w.serveHead(out, log, originHash(r.PathValue("origin")))
	})
	// ServeMux refuses this route as a pattern: it would overlap with the one above.
	return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		match := monitorRoute().FindStringSubmatch(r.URL.Path)
		if match == nil || r.Method != http.MethodGet && r.Method != http.MethodHead {
			mux.ServeHTTP(out, r)
			return
		}
		hash, _ := hex.DecodeString(match[1]) // the pattern admits nothing else
		w.serveHead(out, log, juno.Hash(hash))
	})
}

var monitorRoute = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^/([0-9a-f]{64})/checkpoint$`)
})

// serveHead answers with the checkpoint of a log that was cosigned last.
func (w *Witness) serveHead(out http.ResponseWriter, log *slog.Logger, origin juno.Hash) {
	switch signed, err := w.signedHead(origin); {
	case err != nil:
		refuse(out, log, err)
	case signed == "":
		http.Error(out, "nothing was cosigned of that log", http.StatusNotFound)
	default:
		out.Header().Set("Content-Type", "text/plain; charset=utf-8")
		_, _ = io.WriteString(out, signed)
	}
}

// about returns a logger with the contents of a checkpoint, which may be nil. It includes the
// verified signatures, because a signed checkpoint is evidence if it contradicts another one.
func about(log *slog.Logger, c *verify.Checkpoint) *slog.Logger {
	if c == nil {
		return log
	}
	return log.With("log", juno.Clean(c.Origin), "entries", c.Size, "root", c.Root.String(),
		"signed", juno.Clean(strings.Join(c.Lines, "")))
}

// refuse sends the HTTP status that belongs to an error, and logs the error. A plain conflict is
// not logged: the client just needs the size to try again.
func refuse(out http.ResponseWriter, log *slog.Logger, err error) {
	text := juno.Clean(err.Error())
	var conflict *ConflictError
	if errors.As(err, &conflict) && conflict.Err == nil {
		out.Header().Set("Content-Type", sizeType)
		out.WriteHeader(http.StatusConflict)
		fmt.Fprintf(out, "%d\n", conflict.Size)
		return
	}
	status, event := http.StatusInternalServerError, "failed"
	for _, s := range []struct {
		err    error
		status int
		event  string
	}{
		{ErrRequest, http.StatusBadRequest, "refused"},
		{ErrLog, http.StatusNotFound, "refused"},
		{ErrSigner, http.StatusForbidden, "refused"},
		{ErrTwoHistories, http.StatusUnprocessableEntity, "two_histories"},
		{ErrProof, http.StatusUnprocessableEntity, "not_continued"},
	} {
		if errors.Is(err, s.err) {
			status, event = s.status, s.event
		}
	}
	if event == "refused" {
		log.Warn(text, "event", event)
	} else {
		log.Error(text, "event", event)
	}
	http.Error(out, text, status)
}
