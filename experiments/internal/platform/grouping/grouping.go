package grouping

// By groups elements with equal keys, in the order in which the keys first occur.
func By[T any, K comparable](all []T, key func(T) K) (groups [][]T) {
	index := make(map[K]int)
	for _, one := range all {
		k := key(one)
		if _, known := index[k]; !known {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], one)
	}
	return groups
}
