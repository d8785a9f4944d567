package language_test

import (
	"fmt"

	"nines/experiments/internal/present/language"
)

func Example() {
	zh, _ := language.Parse("zh-CN")
	fmt.Println(zh.Text("Two primaries, and what keeps them apart"))
	fmt.Println(zh.Text("All 4 configurations meet yield(users) >= 99%."))
	fmt.Println(zh.Text("A title of my own"))
	// Output:
	// 脑裂：如何防止出现两个主节点
	// 全部 4 个参数点都满足 yield(users) >= 99%。
	// A title of my own
}
