package objects

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"syscall"

	"github.com/minio/minio-go/v7"
)

// ErrSilent is for callers, who wrap it when a store has exceeded a time limit of their own.
var ErrSilent = errors.New("has not answered")

// IsOutage reports whether a call has failed because the store is out of reach or overloaded, so
// that it may succeed later with the same settings. A store that refuses the credentials or lacks
// the bucket has answered, and so has one whose certificate is not trusted.
func IsOutage(err error) bool {
	if r, ok := errors.AsType[minio.ErrorResponse](err); ok {
		return isUnanswered(r) || r.StatusCode == http.StatusTooManyRequests ||
			r.StatusCode == http.StatusRequestTimeout || r.Code == "RequestTimeout"
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return request.Op != "parse" && !errors.Is(err, http.ErrSchemeMismatch) &&
			!errors.As(err, new(*tls.CertificateVerificationError))
	}
	if broken, ok := errors.AsType[*net.OpError](err); ok {
		return broken.Op == "read"
	}
	return slices.ContainsFunc([]error{
		errStalled, ErrSilent, context.DeadlineExceeded, ErrNoFolder,
		// A network file system fails in these ways.
		syscall.ETIMEDOUT, syscall.ESTALE, syscall.ENOTCONN,
	}, func(cause error) bool { return errors.Is(err, cause) })
}
