package objects

import (
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"path"

	"github.com/minio/minio-go/v7"
)

// A primary takes a missing object as proof that nobody has replaced it, or that its archive is
// lost. So only the store itself may say that an object is missing. The status of a response does
// not show that: a proxy without a route answers 404, and some stores answer 403 for a free name.

const (
	// codeForeign is the error code that sourceChecker gives to a response that is not the store's.
	codeForeign = "NotFromTheStore"
	// errorBytesMax is far above the length of an error document of S3.
	errorBytesMax = 64 << 10
)

// exists reports whether the bucket has an object, by a listing. A listing shows cold objects too,
// and a proxy cannot answer it in place of the store.
func (b *bucket) exists(ctx context.Context, name string) (bool, error) {
	key := path.Join(b.prefix, name)
	o := minio.ListObjectsOptions{Prefix: key, Recursive: true, MaxKeys: 1}
	// A key sorts before all others that begin with it.
	for object := range b.client.ListObjectsIter(ctx, b.name, o) {
		return object.Key == key, object.Err
	}
	return false, ctx.Err()
}

// checkMissing returns fs.ErrNotExist if a download has failed because the object does not exist,
// and otherwise the error of that download.
func (b *bucket) checkMissing(ctx context.Context, name string, failure error) error {
	switch r := minio.ToErrorResponse(failure); {
	case r.Code == minio.NoSuchKey:
		return fs.ErrNotExist
	case r.Code == minio.AccessDenied, r.Code == codeForeign:
		if found, err := b.exists(ctx, name); err == nil && !found {
			return fs.ErrNotExist
		}
	}
	return failure
}

// sourceChecker is an http.RoundTripper that recognizes responses which cannot be a store's, and
// replaces them by an error document. The client would take any status 404 for NoSuchKey, any page
// for an empty listing, and any status 200 for a stored object.
type sourceChecker struct{ http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (c sourceChecker) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := c.RoundTripper.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	fromStore := true
	switch succeeded := response.StatusCode == http.StatusOK; {
	case response.StatusCode == http.StatusNotFound:
		var document struct {
			XMLName xml.Name `xml:"Error"`
			Code    string
		}
		text, err := peek(response, errorBytesMax)
		if err != nil {
			return nil, err
		}
		fromStore = xml.Unmarshal(text, &document) == nil && document.Code != ""
	case succeeded && r.URL.Query().Has("list-type"):
		page, err := peek(response, pageBytesMax)
		if err != nil {
			return nil, err
		}
		fromStore = bytes.Contains(page, []byte("ListBucket")) ||
			bytes.Contains(page, []byte("IsTruncated"))
	case succeeded && r.Header.Get("If-None-Match") != "":
		fromStore = response.Header.Get("ETag") != ""
	}
	if !fromStore {
		_ = response.Body.Close() // nothing of it is used
		response.Body = io.NopCloser(bytes.NewReader(fmt.Appendf(nil, "<Error><Code>%s</Code>"+
			"<Message>the response with status %d is not from an S3 store; a proxy may have lost "+
			"its route</Message></Error>", codeForeign, response.StatusCode)))
		response.StatusCode = http.StatusMisdirectedRequest
	}
	return response, nil
}

// peek returns the body of a response, which can then be read again. A longer body is cut.
func peek(response *http.Response, bytesMax int64) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(response.Body, bytesMax))
	err = errors.Join(err, response.Body.Close())
	response.Body = io.NopCloser(bytes.NewReader(text))
	return text, err
}
