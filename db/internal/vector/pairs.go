package vector

import (
	"iter"
	"math/bits"
	"unsafe"
)

// pairs numbers pairs of numbers from 0, in the order in which it meets them. For example, (7, 2),
// (3, 2) and (7, 2) get the numbers 0, 1 and 0.
type pairs struct {
	// near is indexed by the left number, and holds its first partner, which is often the only one.
	near []partner
	// far holds the other pairs, in a hash table with linear probing. A map would take twice the
	// memory.
	far []pair
	// count is the number of all pairs, and farCount is the number of those in far.
	count, farCount uint32
}

// partner is the right number of a pair. number is the pair's own number plus one, so that 0 marks
// an unused slot.
type partner struct{ right, number uint32 }

type pair struct {
	left uint32
	partner
}

// number returns the number of a pair, and adds the pair if it is new.
func (p *pairs) number(w *worker, left, right uint32) uint32 {
	if int(left) < len(p.near) {
		if near := p.near[left]; near.right == right && near.number != 0 {
			return near.number - 1
		}
	}
	return p.find(w, left, right)
}

// find is the slow path of number. It must not be called for a pair that is in near.
func (p *pairs) find(w *worker, left, right uint32) uint32 {
	if p.near = grown(w, p.near, int(left)+1); p.near[left].number == 0 {
		p.count++
		p.near[left] = partner{right, p.count}
		return p.count - 1
	}
	// Grow far by half once three quarters of it are used.
	if 4*int(p.farCount) >= 3*len(p.far) {
		old := p.far
		size := max(len(old)+len(old)/2, 64)
		w.take((size - len(old)) * int(unsafe.Sizeof(pair{})))
		p.far = make([]pair, size)
		for _, o := range old {
			if o.number != 0 {
				*p.slot(o.left, o.right) = o
			}
		}
	}
	slot := p.slot(left, right)
	if slot.number == 0 {
		p.count, p.farCount = p.count+1, p.farCount+1
		*slot = pair{left, partner{right, p.count}}
	}
	return slot.number - 1
}

// golden spreads the bits of a number that is multiplied by it.
const golden = 0x9e3779b97f4a7c15

// slot returns where a pair is in far, or else where it belongs.
func (p *pairs) slot(left, right uint32) *pair {
	hash := (uint64(left)<<32 | uint64(right)) * golden
	// The high word of the product maps the hash to a slot, without a division.
	i, _ := bits.Mul64((hash^hash>>32)*golden, uint64(len(p.far)))
	for {
		if s := &p.far[i]; s.number == 0 || s.left == left && s.right == right {
			return s
		}
		if i++; i == uint64(len(p.far)) {
			i = 0
		}
	}
}

// all yields the pairs. It walks far in steps of a prime, because adding the pairs to another table
// in the order of their hashes would fill that from one end, and so take quadratic time.
func (p *pairs) all() iter.Seq2[uint32, uint32] {
	const step = 2654435761 // a prime above every possible length
	return func(yield func(left, right uint32) bool) {
		for left, s := range p.near {
			if s.number != 0 && !yield(uint32(left), s.right) {
				return
			}
		}
		for i := range uint64(len(p.far)) {
			if s := p.far[i*step%uint64(len(p.far))]; s.number != 0 && !yield(s.left, s.right) {
				return
			}
		}
	}
}

// release gives the memory back.
func (p *pairs) release(w *worker) {
	w.take(-cap(p.near)*int(unsafe.Sizeof(partner{})) - len(p.far)*int(unsafe.Sizeof(pair{})))
	*p = pairs{}
}
