// Package redact keeps the secrets of a URL out of errors and logs.
//
// Services put secrets into every part of a URL but its scheme and host: a NATS token is the user
// name, and many webhooks have one in the path or the query. url.URL.Redacted and the errors of
// net/http hide the password only.
package redact

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"
)

const (
	invalid = "(invalid URL)"
	hidden  = "…"
	// secretBytesMin keeps Text from mangling a message over a part such as "/" or "v=1".
	secretBytesMin = 4
)

// URL returns the scheme and host of an address, and an ellipsis if it has a path or a query.
func URL(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return invalid
	}
	if strings.Trim(u.Path, "/") == "" && u.RawQuery == "" {
		return u.Scheme + "://" + u.Host
	}
	return u.Scheme + "://" + u.Host + "/" + hidden
}

// Location is like URL for the address of an archive. It returns a directory or s3://BUCKET/PREFIX
// unchanged, because neither holds a secret and operators need them whole. An s3 address with a
// user or a query is shortened like any other URL.
func Location(address string) string {
	scheme, rest, isURL := strings.Cut(address, "://")
	bucket, _, _ := strings.Cut(rest, "/")
	hasUserOrQuery := strings.ContainsAny(bucket, "@:") || strings.Contains(rest, "?")
	if !isURL || scheme == "s3" && !hasUserOrQuery {
		return address
	}
	return URL(address)
}

// Incomplete reports whether an address looks like a result of URL that cannot be used, because it
// omits a path or a query, or stands for an invalid URL.
func Incomplete(address string) bool {
	return strings.HasSuffix(address, "/"+hidden) || strings.HasSuffix(address, invalid)
}

// Text removes the user, password, path and query of an address from a text that may quote them,
// such as the response of its server. Parts shorter than secretBytesMin stay.
func Text(text, address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return strings.ReplaceAll(text, address, invalid)
	}
	password, _ := u.User.Password()
	parts := []string{
		u.User.String(), u.User.Username(), password, u.RawQuery,
		strings.Trim(u.Path, "/"), strings.Trim(u.EscapedPath(), "/"),
	}
	for _, values := range u.Query() {
		parts = append(parts, values...)
	}
	// Replace the longest parts first, because a part may contain a shorter one.
	slices.SortFunc(parts, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, part := range parts {
		if len(part) >= secretBytesMin {
			text = strings.ReplaceAll(text, part, hidden)
		}
	}
	return text
}

// Error returns an error of net/http or net/url without the URL's secrets. It returns other errors,
// and nil, unchanged.
func Error(err error) error {
	var request *url.Error
	if !errors.As(err, &request) {
		return err
	}
	// The reason for a parse error quotes a part of the URL, and so is left out.
	text := request.Op + " " + invalid
	if request.Op != "parse" {
		text = request.Op + " " + URL(request.URL) + ": " + Text(request.Err.Error(), request.URL)
	}
	return &redacted{strings.ReplaceAll(err.Error(), request.Error(), text), err}
}

type redacted struct {
	text  string
	cause error
}

func (e *redacted) Error() string { return e.text }

// Unwrap is for errors.Is and errors.As.
func (e *redacted) Unwrap() error { return e.cause }
