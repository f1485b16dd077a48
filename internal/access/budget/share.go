package budget

import (
	"iter"
	"maps"
)

// Share is a node in the tree that says who uses a resource, such as memory or connections. Below
// the root are the books, and below a book its tokens. For connections, each token also has its
// addresses below it. For example, in the tree for memory, the share with the path "north", "web"
// has the sessions of the token web of the book north as its members.
//
// A share has no fixed size: one token may use the whole resource. Once the resource is used up,
// Rival says who gives way. The zero value is a root. It is not safe for concurrent use.
type Share[T comparable] struct {
	used     int64 // by the members of this share and of all shares below it
	name     string
	parent   *Share[T]
	children map[string]*Share[T]
	members  map[T]struct{}
}

// Join adds a member to the share at a path below s, and returns that share.
func (s *Share[T]) Join(member T, path ...string) *Share[T] {
	for _, name := range path {
		child := s.children[name]
		if child == nil {
			child = &Share[T]{name: name, parent: s}
			if s.children == nil {
				s.children = map[string]*Share[T]{}
			}
			s.children[name] = child
		}
		s = child
	}
	if s.members == nil {
		s.members = map[T]struct{}{}
	}
	s.members[member] = struct{}{}
	return s
}

// Leave removes a member, and every share that is empty without it.
func (s *Share[T]) Leave(member T) {
	delete(s.members, member)
	for ; s.parent != nil && len(s.members) == 0 && len(s.children) == 0; s = s.parent {
		delete(s.parent.children, s.name)
	}
}

// Members returns the members in no particular order.
func (s *Share[T]) Members() iter.Seq[T] { return maps.Keys(s.members) }

// Add adds n to the use of the share and of the shares above it.
func (s *Share[T]) Add(n int64) {
	for ; s != nil; s = s.parent {
		s.used += n
	}
}

// Used returns the use of the share.
func (s *Share[T]) Used() int64 { return s.used }

// Rival returns the share that has to give way to s. That is the largest token of the largest book,
// if that book uses more than the book of s. Otherwise it is the largest token of the same book, if
// that token uses more than s. If tokens have addresses below them, the same rule continues on that
// level, and the result is an address. If s is the largest itself, Rival returns nil.
func (s *Share[T]) Rival() *Share[T] {
	if s.parent == nil {
		return nil
	}
	if rival := s.parent.Rival(); rival != nil {
		return rival
	}
	rival := s.parent.largest()
	if rival.used <= s.used {
		return nil
	}
	for len(rival.children) > 0 {
		rival = rival.largest()
	}
	return rival
}

// largest returns the child that uses the most.
func (s *Share[T]) largest() (largest *Share[T]) {
	for _, child := range s.children { // order: any of several equal ones will do
		if largest == nil || child.used > largest.used {
			largest = child
		}
	}
	return largest
}
