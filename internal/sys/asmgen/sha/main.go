// Command sha writes the assembly of package internal/sys/sha: SHA-256 (FIPS 180-4) of padded
// messages with the SHA extensions, one at a time and two side by side, and with AVX-512.
package main

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	. "github.com/mmcloughlin/avo/reg"

	"juno/internal/sys/asmgen/primes"
)

const (
	blockBytes  = 64
	vectorBytes = 16
	steps       = 16 // of four rounds
)

// tables has the addresses of the constants in memory: the round constants, the initial state, and
// two PSHUFB masks. swapWords reverses the bytes of each word, and reverse all 16 bytes.
type tables struct{ rounds, initial, swapWords, reverse Mem }

// lane holds the registers for one message. The SHA instructions expect the eight words of its
// state, A to H, in two registers.
type lane struct {
	block      Register
	abef, cdgh VecVirtual
	words      [4]VecVirtual // the newest 16 of the message schedule
	saved      Mem           // the state before the block
}

func main() {
	ConstraintExpr("!purego")
	t := writeTables()
	TEXT("sumOne", NOSPLIT, "func(digest *[32]byte, message *[512]byte, blocks int)")
	sum(t, "")
	TEXT("sumTwo", NOSPLIT,
		"func(digestA, digestB *[32]byte, messageA, messageB *[512]byte, blocks int)")
	sum(t, "A", "B")
	TEXT("sumVector", NOSPLIT, "func(digest *[32]byte, message *[512]byte, blocks int)")
	sumVector(t)
	Generate()
}

func writeTables() (t tables) {
	t.rounds = GLOBL("roundConstants", RODATA|NOPTR)
	for i, k := range primes.Roots(3, 4*steps) {
		DATA(4*i, U32(k))
	}
	t.initial = GLOBL("initialState", RODATA|NOPTR)
	initial := primes.Roots(2, 8)
	// These are the words of abef and cdgh, from the lowest to the highest.
	for i, word := range "FEBAHGDC" {
		DATA(4*i, U32(initial[word-'A']))
	}
	t.swapWords = GLOBL("swapWords", RODATA|NOPTR)
	DATA(0, U64(0x0405060700010203))
	DATA(8, U64(0x0c0d0e0f08090a0b))
	t.reverse = GLOBL("reverseBytes", RODATA|NOPTR)
	DATA(0, U64(0x08090a0b0c0d0e0f))
	DATA(8, U64(0x0001020304050607))
	return t
}

// sum writes the body of a function that hashes one message for each of the names, which are the
// suffixes of its parameters. Each round must wait for the result of the previous one, so a second
// message can be hashed in the gaps at almost no cost.
func sum(t tables, names ...string) {
	lanes := make([]lane, len(names))
	for i, name := range names {
		l := lane{
			block: Load(Param("message"+name), GP64()), abef: XMM(), cdgh: XMM(),
			words: [4]VecVirtual{XMM(), XMM(), XMM(), XMM()}, saved: AllocLocal(2 * vectorBytes),
		}
		MOVOU(t.initial, l.abef)
		MOVOU(t.initial.Offset(vectorBytes), l.cdgh)
		lanes[i] = l
	}
	left, mask := Load(Param("blocks"), GP64()), XMM()
	MOVOU(t.swapWords, mask)
	Label("next")
	for _, l := range lanes {
		MOVOU(l.abef, l.saved)
		MOVOU(l.cdgh, l.saved.Offset(vectorBytes))
		for i, w := range l.words {
			MOVOU(Mem{Base: l.block, Disp: i * vectorBytes}, w)
			PSHUFB(mask, w)
		}
	}
	for step := range steps {
		Commentf("Rounds %d to %d", 4*step, 4*step+3)
		for _, l := range lanes {
			l.fourRounds(step, t.rounds.Offset(step*vectorBytes))
		}
	}
	for _, l := range lanes {
		MOVOU(l.saved, X0)
		PADDD(X0, l.abef)
		MOVOU(l.saved.Offset(vectorBytes), X0)
		PADDD(X0, l.cdgh)
		ADDQ(Imm(blockBytes), l.block)
	}
	DECQ(left)
	JNZ(LabelRef("next"))
	// Put the words of each state into the order A to H, in big-endian bytes.
	MOVOU(t.reverse, mask)
	for i, l := range lanes {
		digest := Mem{Base: Load(Param("digest"+names[i]), GP64())}
		for half, unpack := range []func(Op, Op){PUNPCKHQDQ, PUNPCKLQDQ} {
			MOVO(l.cdgh, X0)
			unpack(l.abef, X0)
			PSHUFB(mask, X0)
			MOVOU(X0, digest.Offset(half*vectorBytes))
		}
	}
	RET()
}

// fourRounds writes four rounds. It also replaces the four words of the message schedule that they
// use by the words for 16 rounds later, if there are such rounds.
func (l lane) fourRounds(step int, constants Mem) {
	word := func(i int) VecVirtual { return l.words[(step+i)%4] }
	MOVOU(constants, X0)
	PADDD(word(0), X0)
	SHA256RNDS2(X0, l.abef, l.cdgh)
	PSHUFD(Imm(0x0e), X0, X0)
	SHA256RNDS2(X0, l.cdgh, l.abef)
	if step+4 < steps {
		middle := XMM()
		SHA256MSG1(word(1), word(0))
		MOVO(word(3), middle)
		PALIGNR(Imm(4), word(2), middle)
		PADDD(middle, word(0))
		SHA256MSG2(word(3), word(0))
	}
}
