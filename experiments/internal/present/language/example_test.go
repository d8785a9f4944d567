package language_test

import (
	"fmt"

	"nines/experiments/internal/present/language"
)

func Example() {
	zh, _ := language.Parse("zh-CN")
	fmt.Println(zh.Text("Split brain: what leases and fencing prevent"))
	fmt.Println(zh.Text("All 4 configurations meet yield(users) >= 99%."))
	fmt.Println(zh.Text("A title of my own"))
	// Output:
	// 脑裂：租约和隔离防护各自防止什么
	// 全部 4 个参数点都满足 yield(users) >= 99%。
	// A title of my own
}
