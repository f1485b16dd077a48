package tidy

import "testing"

func TestCalls(t *testing.T) {
	for _, s := range readModule(t).sources {
		report(t, Calls(s))
	}
}

func TestCallsRule(t *testing.T) {
	const text = "package vfs\n" +
		"var a, _ = filepath.Glob(dir) // want `filepath.Glob`\n" +
		"var b, _ = fs.Glob(files, pattern)\n" +
		"var c = syscall.RawSyscall6 // want `syscall.RawSyscall6`\n"
	expect(t, text, Calls(parse(t, "vfs/a.go", text)))
	report(t, Calls(parse(t, "vfs/a_test.go", text)))
}
