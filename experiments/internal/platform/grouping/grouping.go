package grouping

// By groups elements with equal keys, in the order in which the keys first occur.
func By[T any](all []T, key func(T) string) (groups [][]T) {
	index := make(map[string]int)
	for _, one := range all {
		k := key(one)
		if _, known := index[k]; !known {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], one)
	}
	return groups
}
