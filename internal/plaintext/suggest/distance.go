package suggest

// Distance returns how many bytes must be inserted, removed or replaced to turn one text into the other.
func Distance(a, b string) int { return distance(a, b) }
