// Command lanes writes the assembly of package db/internal/lanes, with the generator avo.
//
// Each generated function encrypts 2048 bytes of counter blocks with AES-256, which gives a key
// stream. It adds that stream to the lanes, which are 1024 numbers of 16 bits, or subtracts it.
package main

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	. "github.com/mmcloughlin/avo/reg"
)

const (
	streamBytes = 2048
	blockBytes  = 16
	rounds      = 14 // of AES-256
	// inFlight is how many registers are encrypted side by side to keep the processor busy: an AES
	// round takes four cycles, and two rounds can begin in each cycle.
	inFlight = 8

	signature = "func(lanes *[256]uint64, key *[32]byte, counters *[2048]byte)"
)

func main() {
	ConstraintExpr("!purego")
	// This PSHUFB mask applies RotWord to the last word of a register, and copies the result to all
	// four words.
	rotate := GLOBL("rotateLastWord", RODATA|NOPTR)
	DATA(0, U64(0x0c0f0e0d0c0f0e0d))
	DATA(8, U64(0x0c0f0e0d0c0f0e0d))

	kernel("addAESNI", rotate, blockBytes, func(s step) { s.aesni(PADDW) })
	kernel("subAESNI", rotate, blockBytes, func(s step) { s.aesni(PSUBW) })
	kernel("addVAES", rotate, 2*blockBytes, func(s step) { s.vaes(VPADDW) })
	kernel("subVAES", rotate, 2*blockBytes, func(s step) { s.vaes(VPSUBW) })
	Generate()
}

// step addresses the operands of one pass through a kernel's loop.
type step struct{ lanes, counters, roundKeys Mem }

// kernel writes a function that expands the key and runs body over the whole key stream, for
// inFlight registers of width bytes at a time.
func kernel(name string, rotate Mem, width int, body func(step)) {
	TEXT(name, NOSPLIT, signature)
	roundKeys := AllocLocal((rounds + 1) * blockBytes)
	expandKey(Mem{Base: Load(Param("key"), GP64())}, roundKeys, rotate)
	lanes, counters := Load(Param("lanes"), GP64()), Load(Param("counters"), GP64())
	left := GP64()
	MOVQ(U32(streamBytes/(inFlight*width)), left)
	Label("next")
	body(step{Mem{Base: lanes}, Mem{Base: counters}, roundKeys})
	ADDQ(U32(inFlight*width), lanes)
	ADDQ(U32(inFlight*width), counters)
	DECQ(left)
	JNZ(LabelRef("next"))
	if width > blockBytes {
		VZEROUPPER()
	}
	RET()
}

// expandKey writes the key schedule of FIPS 197, section 5.2. It avoids AESKEYGENASSIST, which is
// slow. ShiftRows does not change a register with four equal words, so on such a register
// AESENCLAST just applies SubWord and adds the round constant.
func expandKey(key, roundKeys, rotate Mem) {
	older, newer, mask, constant, zero := XMM(), XMM(), XMM(), XMM(), XMM()
	MOVOU(key, older)
	MOVOU(key.Offset(blockBytes), newer)
	MOVOU(older, roundKeys)
	MOVOU(newer, roundKeys.Offset(blockBytes))
	MOVOU(rotate, mask)
	PXOR(zero, zero)
	// The round constant begins as 1 in each word.
	PCMPEQL(constant, constant)
	PSRLL(Imm(31), constant)
	for round := 2; round <= rounds; round++ {
		Commentf("Round key %d", round)
		word, shifted := XMM(), XMM()
		if round%2 == 0 {
			MOVO(newer, word)
			PSHUFB(mask, word)
			AESENCLAST(constant, word)
			PSLLL(Imm(1), constant)
		} else {
			PSHUFD(Imm(0xff), newer, word)
			AESENCLAST(zero, word)
		}
		// The two shifts make each word the XOR of itself and all words before it.
		for _, bytes := range []uint64{4, 8} {
			MOVO(older, shifted)
			PSLLDQ(Imm(bytes), shifted)
			PXOR(shifted, older)
		}
		PXOR(word, older)
		MOVOU(older, roundKeys.Offset(round*blockBytes))
		older, newer = newer, older
	}
}

// aesni encrypts one block in each register, and combines them with the lanes.
func (s step) aesni(combine func(Op, Op)) {
	var blocks [inFlight]VecVirtual
	key := XMM()
	MOVOU(s.roundKeys, key)
	for i := range blocks {
		blocks[i] = XMM()
		MOVOU(s.counters.Offset(i*blockBytes), blocks[i])
		PXOR(key, blocks[i])
	}
	for round := 1; round <= rounds; round++ {
		MOVOU(s.roundKeys.Offset(round*blockBytes), key)
		for _, block := range blocks {
			if round < rounds {
				AESENC(key, block)
			} else {
				AESENCLAST(key, block)
			}
		}
	}
	for i, block := range blocks {
		sum, lanes := XMM(), s.lanes.Offset(i*blockBytes)
		MOVOU(lanes, sum)
		combine(block, sum)
		MOVOU(sum, lanes)
	}
}

// vaes encrypts two blocks in each register, and combines them with the lanes.
func (s step) vaes(combine func(...Op)) {
	var blocks [inFlight]VecVirtual
	key := YMM()
	VBROADCASTI128(s.roundKeys, key)
	for i := range blocks {
		blocks[i] = YMM()
		VPXOR(s.counters.Offset(2*i*blockBytes), key, blocks[i])
	}
	for round := 1; round <= rounds; round++ {
		VBROADCASTI128(s.roundKeys.Offset(round*blockBytes), key)
		for _, block := range blocks {
			if round < rounds {
				VAESENC(key, block, block)
			} else {
				VAESENCLAST(key, block, block)
			}
		}
	}
	for i, block := range blocks {
		sum, lanes := YMM(), s.lanes.Offset(2*i*blockBytes)
		VMOVDQU(lanes, sum)
		combine(block, sum, sum)
		VMOVDQU(sum, lanes)
	}
}
