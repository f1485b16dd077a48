//go:build !unix

package service

// crashBySignal does nothing on a system without signals.
func crashBySignal() {}
