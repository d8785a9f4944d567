package grow

// Doubled doubles the capacity of a full list. Append alone would copy each item of a long
// list four times.
func Doubled[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return append(make([]T, 0, 2*len(list)), list...)
}
