package shell

import "time"

// idleAfter is how long a shell waits for input before it releases the lock of its directory, which
// stops the node that runs in this process. A program that sends commands one by one is usually
// faster than that, and then does not cause a restart of the node for each.
const idleAfter = time.Second

// awaitInput calls read, and releases the directory if that takes long.
func (s *session) awaitInput(read func() (string, error)) (string, error) {
	released := make(chan error, 1)
	timer := time.AfterFunc(idleAfter, func() { released <- s.release() })
	line, err := read()
	if timer.Stop() {
		return line, err
	}
	if failure := <-released; failure != nil {
		s.note("warning: " + failure.Error())
	}
	return line, err
}

// release lets other processes write to the ledger's directory.
func (s *session) release() error {
	s.waiting.Lock()
	defer s.waiting.Unlock()
	return s.ledger.ReleaseLock()
}
