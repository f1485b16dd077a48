// Command shabatch writes the assembly of package internal/sys/shabatch: SHA-256 (FIPS 180-4) of
// eight padded messages with AVX-512. A register has the same word of each message. The registers
// are 256 bits wide, because the processors that need this code lower their clock rate for 512-bit
// instructions.
package main

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	. "github.com/mmcloughlin/avo/reg"

	"juno/internal/sys/asmgen/primes"
)

const (
	blockBytes, messageBytes, vectorBytes = 64, 512, 32
	rounds                                = 64

	// Truth tables of VPTERNLOGD.
	parity, choice, majority = U8(0x96), U8(0xca), U8(0xe8)
)

func main() {
	ConstraintExpr("!purego")
	constants := table("roundConstants", primes.Roots(3, rounds))
	initial := table("initialState", primes.Roots(2, 8))
	swap := table("swapWords", []uint32{
		0x00010203, 0x04050607, 0x08090a0b, 0x0c0d0e0f,
		0x00010203, 0x04050607, 0x08090a0b, 0x0c0d0e0f,
	})
	TEXT("sumEight", NOSPLIT,
		"func(digests *[8][32]byte, messages *[8][512]byte, blocks *[8]uint32, most int)")
	// blocks has the number of blocks of each message, and most is the largest of these numbers.
	// Until the end, the memory of digests holds the words of the eight states.
	pointer := func(name string) Mem { return Mem{Base: Load(Param(name), GP64())} }
	words, block, blocks := pointer("digests"), pointer("messages"), pointer("blocks")
	most, done := Load(Param("most"), GP64()), GP64()
	XORQ(done, done)
	var state [8]VecVirtual
	for i := range state {
		state[i] = YMM()
		VPBROADCASTD(initial.Offset(4*i), state[i])
		VMOVDQU32(state[i], words.Offset(vectorBytes*i))
	}
	Label("block")
	compress(state, loadBlock(block, swap), constants)
	Comment("Only the messages that have this block store the new state.")
	const less = U8(1)
	counts, active := YMM(), K()
	VPBROADCASTD(done.As32(), counts)
	VPCMPUD(less, blocks, counts, active)
	for i, s := range state {
		VPADDD(words.Offset(vectorBytes*i), s, s)
		VMOVDQU32(s, active, words.Offset(vectorBytes*i))
	}
	ADDQ(U8(blockBytes), block.Base)
	INCQ(done)
	CMPQ(done, most)
	JB(LabelRef("block"))
	storeDigests(words, swap)
	VZEROUPPER()
	RET()
	Generate()
}

func table(name string, words []uint32) Mem {
	m := GLOBL(name, RODATA|NOPTR)
	for i, word := range words {
		DATA(4*i, U32(word))
	}
	return m
}

// loadBlock loads a block of each message, and transposes them four words at a time, so that w[i]
// has word i of all eight blocks.
func loadBlock(block, swap Mem) (w [16]VecVirtual) {
	for first := 0; first < len(w); first += 4 {
		rows := w[first : first+4]
		for i := range rows {
			rows[i] = YMM()
			VBROADCASTI32X4(block.Offset(messageBytes*i+4*first), rows[i])
			VINSERTI32X4(U8(1), block.Offset(messageBytes*(i+4)+4*first), rows[i], rows[i])
			VPSHUFB(swap, rows[i], rows[i])
		}
		transpose(rows)
	}
	return w
}

// storeDigests replaces the words of the states by the digest of each message.
func storeDigests(words, swap Mem) {
	var rows [8]VecVirtual
	for i := range rows {
		rows[i] = YMM()
		VMOVDQU32(words.Offset(vectorBytes*i), rows[i])
		VPSHUFB(swap, rows[i], rows[i])
	}
	transpose(rows[:4])
	transpose(rows[4:])
	for i := range rows {
		digest := YMM()
		VSHUFI32X4(U8(3*(i/4)), rows[i%4+4], rows[i%4], digest) // both lower halves, or both upper
		VMOVDQU32(digest, words.Offset(vectorBytes*i))
	}
}

// transpose swaps the rows and columns of words in each half of four registers.
func transpose(rows []VecVirtual) {
	pairs := [4]VecVirtual{YMM(), YMM(), YMM(), YMM()}
	for i := range 2 {
		VPUNPCKLDQ(rows[2*i+1], rows[2*i], pairs[i])
		VPUNPCKHDQ(rows[2*i+1], rows[2*i], pairs[2+i])
	}
	for i := range 2 {
		VPUNPCKLQDQ(pairs[2*i+1], pairs[2*i], rows[2*i])
		VPUNPCKHQDQ(pairs[2*i+1], pairs[2*i], rows[2*i+1])
	}
}

// compress writes steps 1 to 3 of FIPS 180-4, section 6.2.2. The code has a loop instead of being
// unrolled, so that it fits into the processor's cache of decoded instructions.
func compress(s [8]VecVirtual, w [16]VecVirtual, table Mem) {
	constants, left := Mem{Base: GP64()}, GP32()
	LEAQ(table, constants.Base)
	sixteenRounds(s, w, constants, 0)
	MOVL(U32(rounds/len(w)-1), left)
	Label("rounds")
	sixteenRounds(s, w, constants, len(w))
	ADDQ(U8(4*len(w)), constants.Base)
	DECL(left)
	JNZ(LabelRef("rounds"))
}

// sixteenRounds writes the rounds from first on. Between two rounds it renames the registers of the
// state instead of moving their values. After 16 rounds each has its original name again, so the
// code can be the body of a loop.
func sixteenRounds(s [8]VecVirtual, w [16]VecVirtual, constants Mem, first int) {
	for t := first; t < first+len(w); t++ {
		a, b, c, d, e, f, g, h := s[0], s[1], s[2], s[3], s[4], s[5], s[6], s[7]
		word := w[t%16]
		if t >= 16 {
			VPADDD(sigma(w[(t-15)%16], 7, 18, 3, VPSRLD), word, word)
			VPADDD(w[(t-7)%16], word, word)
			VPADDD(sigma(w[(t-2)%16], 17, 19, 10, VPSRLD), word, word)
		}
		VPADDD_BCST(constants.Offset(4*t), h, h)
		VPADDD(word, h, h)
		VPADDD(logic(choice, e, f, g), h, h)
		VPADDD(sigma(e, 6, 11, 25, VPRORD), h, h)
		VPADDD(h, d, d)
		VPADDD(logic(majority, a, b, c), h, h)
		VPADDD(sigma(a, 2, 13, 22, VPRORD), h, h)
		s = [8]VecVirtual{h, a, b, c, d, e, f, g}
	}
}

// sigma returns the parity of two rotations of x, and of a third rotation or a shift.
func sigma(x VecVirtual, first, second, third U8, last func(...Op)) VecVirtual {
	p, q, r := YMM(), YMM(), YMM()
	VPRORD(first, x, p)
	VPRORD(second, x, q)
	last(third, x, r)
	VPTERNLOGD(parity, r, q, p)
	return p
}

// logic returns the bitwise function of x, y and z that a truth table defines.
func logic(truth U8, x, y, z VecVirtual) VecVirtual {
	result := YMM()
	VMOVDQA32(x, result)
	VPTERNLOGD(truth, z, y, result)
	return result
}
