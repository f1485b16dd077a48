// Package lanes is the inner loop of the state hash. That hash is a sum of 1024 independent numbers
// of 16 bits, the lanes. This package adds the key stream of AES-256 in counter mode to the lanes,
// or subtracts it. Read lanes.go first.
//
// On amd64 it uses VAES with AVX2, or AES-NI, whichever the processor has, and allocates nothing.
// Elsewhere, and with the build tag purego, it uses crypto/aes. All variants give the same lanes. A
// variant that fails the self-test at startup is not used. `make generate` writes the assembly.
package lanes

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"fmt"
)

// Bytes is the length of the lanes, and of the key stream.
const Bytes = 2048

// tops has the top bit of each of the four lanes of a word.
const tops = 0x8000_8000_8000_8000

// Key is a key of AES-256.
type Key = [32]byte

// Sum is the lanes. The zero Sum is ready for use.
type Sum struct {
	Words [Bytes / 8]uint64 // word i holds lanes 4i to 4i+3, the first one lowest

	stream [Bytes]byte // the portable variant's buffer; a field, so that it is allocated once
}

// variant is one implementation.
type variant int

const (
	portable variant = iota
	aesni
	vaes
)

// fastest is the variant in use. The processor supports those before it, too.
var fastest = firstCorrect(detect(), (*Sum).add, (*Sum).sub)

// Add adds the key stream from counter 0, read as little-endian lanes, modulo 2^16.
func (s *Sum) Add(key *Key) { s.add(fastest, key) }

// Sub undoes Add.
func (s *Sum) Sub(key *Key) { s.sub(fastest, key) }

// AddSum adds the lanes of another sum, modulo 2^16.
func (s *Sum) AddSum(other *Sum) {
	for i, b := range &other.Words {
		s.Words[i] = addWords(s.Words[i], b)
	}
}

func (s *Sum) addPortable(key *Key) {
	s.fillStream(key)
	for i, a := range &s.Words {
		s.Words[i] = addWords(a, binary.LittleEndian.Uint64(s.stream[8*i:]))
	}
}

// addWords adds without a carry from lane to lane: the top bits are added apart.
func addWords(a, b uint64) uint64 { return ((a &^ tops) + (b &^ tops)) ^ ((a ^ b) & tops) }

func (s *Sum) subPortable(key *Key) {
	s.fillStream(key)
	for i, a := range &s.Words {
		b := binary.LittleEndian.Uint64(s.stream[8*i:])
		// Setting the top bit of each lane first keeps a borrow from reaching the next lane.
		s.Words[i] = ((a | tops) - (b &^ tops)) ^ ((a ^ ^b) & tops)
	}
}

var counterZero = make([]byte, aes.BlockSize)

func (s *Sum) fillStream(key *Key) {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		panic(fmt.Sprintf("AES refuses a key of %d bytes: %v", len(key), err))
	}
	clear(s.stream[:])
	cipher.NewCTR(block, counterZero).XORKeyStream(s.stream[:], s.stream[:])
}
