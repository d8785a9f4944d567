package discovery

import "fmt"

func Example() {
	const text = "services: {web: {image: shop}}"
	files := []*File{Parse("compose.dev.yaml", []byte(text)), Parse("compose.prod.yaml", []byte(text))}
	for _, d := range Survey(".", "", files, nil).Readable {
		fmt.Println(d.Command(nil))
	}
	// Output:
	// nines import compose.prod.yaml
	// nines import compose.dev.yaml
}
