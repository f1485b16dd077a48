package main

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	. "github.com/mmcloughlin/avo/reg"

	"juno/internal/sys/asmgen/primes"
)

// Without the SHA extensions, AVX-512 hashes one message in half the instructions of scalar code. A
// round computes two new values, e′ and a′. In the names of FIPS 180-4:
//
//	e′ = Σ1(e) + Ch(e, f, g) + h + d + K + W
//	a′ = Σ0(a) + Maj(a, b, c) − d + e′
//
// These two halves of a round have the same form, so the same instructions compute both, in two
// words of one register. Since a′ depends on e′, the half for a runs two rounds behind: word 0 of a
// register has a value of e, and word 1 the value that a had two rounds earlier.

// Truth tables of VPTERNLOGD.
const parity, choice, majority = U8(0x96), U8(0xca), U8(0xe8)

// stepBytes is the size of the message schedule for four rounds: four sums K + W for one block,
// followed by four for the next block.
const stepBytes = 2 * vectorBytes

// stateWords names the two words of each register of the state, before and after a block.
var stateWords = [4]string{"EC", "FD", "GA", "HB"}

// halves has the registers with which both halves of a round are computed. sign is (1, −1), and
// turns the oldest register of the state into (h, −d). sum accumulates the new values. rotations
// has the three rotation counts of Σ1 in word 0, and of Σ0 in word 1. The masks e, a and both
// select word 0, word 1 and both words.
type halves struct {
	state      [4]VecPhysical // newest first; physical, because VPSIGND has only the first 16
	sign, sum  VecPhysical
	rotations  [3]VecVirtual
	e, a, both OpmaskVirtual
}

// sumVector writes the body of a function that hashes one message. The code has loops instead of
// being unrolled, so that it fits into the processor's cache of decoded instructions.
func sumVector(t tables) {
	block, left := Mem{Base: Load(Param("message"), GP64())}, Load(Param("blocks"), GP64())
	scheduled, h := AllocLocal(steps*stepBytes), newHalves()
	// The schedule is computed for a pair of blocks. half is the offset of the current block's
	// words in it, and alternates between 0 and vectorBytes.
	half, words := GP64(), GP64()
	Label("pair")
	schedule(t, block, scheduled)
	ADDQ(U32(2*blockBytes), block.Base)
	XORQ(half, half)
	Label("block")
	LEAQ(scheduled.Idx(half, 1), words)
	h.compress(Mem{Base: words})
	DECQ(left)
	JZ(LabelRef("done"))
	XORQ(Imm(vectorBytes), half)
	JNZ(LabelRef("block"))
	JMP(LabelRef("pair"))

	Label("done")
	digest, efcd, ghab := Mem{Base: Load(Param("digest"), GP64())}, XMM(), XMM()
	VPUNPCKLDQ(h.state[1], h.state[0], efcd)
	VPUNPCKLDQ(h.state[3], h.state[2], ghab)
	VPUNPCKHQDQ(efcd, ghab, h.state[0])
	VPUNPCKLQDQ(ghab, efcd, h.state[1])
	for i, four := range h.state[:2] {
		VPSHUFB(t.swapWords, four, four)
		VMOVDQU(four, digest.Offset(i*vectorBytes))
	}
	VZEROUPPER()
	RET()
}

// newHalves writes the code that loads the initial state and the constants into registers.
func newHalves() *halves {
	load := func(to Op, e, a uint32) {
		words := GP64()
		MOVQ(U64(uint64(a)<<32|uint64(e)), words)
		VMOVQ(words, to)
	}
	mask := func(bits U32) OpmaskVirtual {
		word, k := GP32(), K()
		MOVL(bits, word)
		KMOVW(word, k)
		return k
	}
	h := &halves{
		state: [4]VecPhysical{X0, X1, X2, X3}, sign: X4, sum: X5,
		e: mask(1), a: mask(2), both: mask(3),
	}
	initial := primes.Roots(2, 8)
	for i, names := range stateWords {
		load(h.state[i], initial[names[0]-'A'], initial[names[1]-'A'])
	}
	load(h.sign, 1, ^uint32(0))
	for i, bits := range [][2]uint32{{6, 2}, {11, 13}, {25, 22}} {
		h.rotations[i] = XMM()
		load(h.rotations[i], bits[0], bits[1])
	}
	return h
}

// schedule writes step 1 of FIPS 180-4, section 6.2.2, for two blocks, one in each half of a
// 256-bit register. It stores each word with its round constant added.
func schedule(t tables, block, scheduled Mem) {
	w, swap := [4]VecVirtual{YMM(), YMM(), YMM(), YMM()}, YMM()
	constants, at := Mem{Base: GP64()}, GP64()
	store := func(words VecVirtual) {
		sum := YMM()
		VBROADCASTI32X4(constants.Idx(at, 1), sum)
		VPADDD(words, sum, sum)
		VMOVDQU32(sum, scheduled.Idx(at, stepBytes/vectorBytes))
		ADDQ(Imm(vectorBytes), at)
	}
	LEAQ(t.rounds, constants.Base)
	XORQ(at, at)
	VBROADCASTI32X4(t.swapWords, swap)
	for i, words := range w {
		VBROADCASTI32X4(block.Offset(i*vectorBytes), words)
		VINSERTI32X4(U8(1), block.Offset(blockBytes+i*vectorBytes), words, words)
		VPSHUFB(swap, words, words)
		store(words)
	}
	Label("schedule")
	for range w {
		x := YMM()
		VPALIGNR(U8(4), w[0], w[1], x)
		addSigma(w[0], x, 7, 18, 3)
		VPALIGNR(U8(4), w[2], w[3], x)
		VPADDD(x, w[0], w[0])
		VPSRLDQ(U8(8), w[3], x)
		addSigma(w[0], x, 17, 19, 10)
		VPSLLDQ(U8(8), w[0], x) // the last two words depend on the first two
		addSigma(w[0], x, 17, 19, 10)
		store(w[0])
		w = [4]VecVirtual{w[1], w[2], w[3], w[0]}
	}
	CMPQ(at, U32(steps*vectorBytes))
	JB(LabelRef("schedule"))
}

// addSigma adds the parity of two rotations and a shift of x, which it overwrites.
func addSigma(sum, x VecVirtual, first, second, shift U8) {
	p, q := YMM(), YMM()
	VPRORD(first, x, p)
	VPRORD(second, x, q)
	VPSRLD(shift, x, x)
	VPTERNLOGD(parity, p, q, x)
	VPADDD(x, sum, sum)
}

// compress writes steps 2 to 4 of section 6.2.2. Because a runs two rounds behind e, only e changes
// in the first two rounds, and two extra rounds at the end change only a.
func (h halves) compress(words Mem) {
	var before [4]VecVirtual
	state, changing, left := h.state, K(), GP32()
	for i := range before {
		before[i] = XMM()
		VMOVDQA32(state[i], before[i])
	}
	KMOVW(h.e, changing)
	MOVL(U32(steps), left)
	Label("rounds")
	for i, mask := range []OpmaskVirtual{changing, changing, h.both, h.both} {
		h.round(words.Offset(4*i), mask)
	}
	KMOVW(h.both, changing)
	ADDQ(Imm(stepBytes), words.Base)
	DECL(left)
	JNZ(LabelRef("rounds"))
	h.round(nil, h.a)
	h.round(nil, h.a)
	for i := range before {
		VPADDD(before[i], state[i], state[i])
	}
}

// round writes one round. word is the address of K + W, or nil in the extra rounds. The results
// replace those words of the oldest register that the mask changing selects, and that register
// becomes the newest.
func (h *halves) round(word Op, changing OpmaskVirtual) {
	s, x := h.state, XMM()
	VPSIGND(h.sign, s[3], h.sum)
	if word != nil {
		VPADDD_BCST(word, h.sum, h.e, h.sum)
	}
	VPSHUFD(U8(1), s[1], x) // d for word 0, and e′ for word 1
	VPADDD(x, h.sum, h.sum)
	VMOVDQA32(s[0], x)
	VPTERNLOGD(choice, s[2], s[1], h.e, x)
	rotated := [3]VecVirtual{XMM(), XMM(), XMM()}
	for i, bits := range h.rotations {
		VPRORVD(bits, s[0], rotated[i])
	}
	VPTERNLOGD(majority, s[2], s[1], h.a, x)
	VPTERNLOGD(parity, rotated[2], rotated[1], rotated[0])
	VPADDD(x, h.sum, h.sum)
	VPADDD(rotated[0], h.sum, changing, s[3])
	h.state = [4]VecPhysical{s[3], s[0], s[1], s[2]}
}
