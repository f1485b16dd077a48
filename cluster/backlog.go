package cluster

import (
	"sync"

	"juno"
)

const (
	// waitingCommandsMax bounds the commands that wait for an answer, and so the memory of a node
	// under overload.
	waitingCommandsMax = 1 << 18
	// waitingBytesMax bounds the same by payload.
	waitingBytesMax = 256 << 20
	// keyCommandsMax and keyBytesMax are the shares of those two limits that one client key may
	// use.
	keyCommandsMax, keyBytesMax = waitingCommandsMax / 2, waitingBytesMax / 4
)

// load is a number of commands, and the bytes of their payloads.
type load struct{ commands, bytes int }

func (l load) plus(m load) load { return load{l.commands + m.commands, l.bytes + m.bytes} }

// backlog counts the unanswered commands of this node's clients, in total and for each key. It is
// safe for concurrent use.
type backlog struct {
	mu    sync.Mutex
	all   load
	byKey map[juno.KeyID]load
}

// take adds l to the load of a key. If that would exceed a limit, it changes nothing and returns
// false.
func (b *backlog) take(key juno.KeyID, l load) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	all, own := b.all.plus(l), b.byKey[key].plus(l)
	if all.commands > waitingCommandsMax || all.bytes > waitingBytesMax ||
		own.commands > keyCommandsMax || own.bytes > keyBytesMax {
		return false
	}
	if b.byKey == nil {
		b.byKey = make(map[juno.KeyID]load)
	}
	b.all, b.byKey[key] = all, own
	return true
}

// give undoes take.
func (b *backlog) give(key juno.KeyID, l load) {
	b.mu.Lock()
	defer b.mu.Unlock()
	l = load{-l.commands, -l.bytes}
	b.all = b.all.plus(l)
	if own := b.byKey[key].plus(l); own.commands > 0 {
		b.byKey[key] = own
	} else {
		delete(b.byKey, key)
	}
}

// commands returns how many are waiting.
func (b *backlog) commands() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.all.commands
}
