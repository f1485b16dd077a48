//go:build !amd64 || purego

package cpuid

func detect() Features { return Features{} }
