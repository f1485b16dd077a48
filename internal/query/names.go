package query

// Map returns the settings that are not empty, by their names in the prefix.
func (s Settings) Map() map[string]string {
	named := map[string]string{}
	for _, f := range s.fields() {
		if *f.value != "" {
			named[f.name] = *f.value
		}
	}
	return named
}

// FromMap is the inverse of Map. It refuses an unknown name, an empty value, and a clock or
// Warnings, which a receipt never has.
func FromMap(named map[string]string) (s Settings, err error) {
	for _, f := range s.fields() {
		*f.value = named[f.name]
	}
	if len(s.Map()) != len(named) || s.HasClock() || s.Warnings != "" {
		return s, invalid(-1, "a setting is unknown or empty")
	}
	return s, nil
}
