package outcome

import "errors"

// ErrReplaced is wrapped by the error of a write that was not executed because another history has
// replaced the node's, as after a failover. Nothing is wrong with the write, so a front end tells
// its caller to send it again, to the new primary.
var ErrReplaced = errors.New("this node accepts no writes")
