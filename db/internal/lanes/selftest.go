package lanes

// operation is Sum.add or Sum.sub, which take the variant to use.
type operation func(*Sum, variant, *Key)

// firstCorrect returns the fastest variant, up to v, that agrees with the portable one. Emulators
// report instructions that they execute wrongly, and a node would then compute other state hashes.
func firstCorrect(v variant, add, sub operation) variant {
	for v != portable && (!agrees(v, add) || !agrees(v, sub)) {
		v--
	}
	return v
}

// agrees reports whether a variant of an operation gives the same lanes as the portable one, for an
// arbitrary fixed key.
func agrees(v variant, op operation) bool {
	var key Key
	for i := range key {
		key[i] = byte(37*i + 11)
	}
	var got, want Sum
	for range 2 { // the second time the lanes are not zero, and half of them overflow
		op(&got, v, &key)
		op(&want, portable, &key)
	}
	return got.Words == want.Words
}
