//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd || windows)

package host

import "os"

func lock(dir string) (*os.Root, func(), error) {
	folder, err := os.OpenRoot(dir)
	return folder, func() {}, err
}
