package dist

// BinomialChances returns the chances that exactly 0, 1, ... n of n independent events occur, each
// of which has the probability p. It only adds and multiplies positive numbers, so the least chance
// keeps its digits, and all processors give the same bits.
func BinomialChances(n int, p float64) []float64 {
	chances := make([]float64, n+1)
	chances[0] = 1
	for size := 1; size <= n; size++ {
		for k := size; k > 0; k-- {
			chances[k] = float64(chances[k]*(1-p)) + float64(chances[k-1]*p)
		}
		chances[0] = float64(chances[0] * (1 - p))
	}
	return chances
}
