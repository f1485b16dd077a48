// Command cpuid writes the assembly of package internal/sys/cpuid.
package main

import (
	. "github.com/mmcloughlin/avo/build"
	. "github.com/mmcloughlin/avo/operand"
	. "github.com/mmcloughlin/avo/reg"
)

func main() {
	ConstraintExpr("!purego")
	TEXT("extendedFeatures", NOSPLIT, "func() (ebx, ecx uint32)")
	MOVL(U32(7), EAX)
	XORL(ECX, ECX)
	CPUID()
	Store(EBX, Return("ebx"))
	Store(ECX, Return("ecx"))
	RET()
	Generate()
}
