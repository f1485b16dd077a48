//go:build !amd64 || purego

package lanes

func detect() variant { return portable }

func (s *Sum) add(_ variant, key *Key) { s.addPortable(key) }

func (s *Sum) sub(_ variant, key *Key) { s.subPortable(key) }
