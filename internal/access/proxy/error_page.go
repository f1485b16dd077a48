package proxy

import "net/http"

// ErrorPage is the response to a browser whose request was refused. It has what the error page
// needs to offer a next step, such as a sign-in form that returns to /journal?account=cash.
type ErrorPage struct {
	http.ResponseWriter
	Request *http.Request
	Page    string // the requested path and parameters, without a proxy's prefix
	// Linked says that the request was refused after a link from another site. It may succeed if
	// the reader follows a link on the error page instead.
	Linked bool
}
