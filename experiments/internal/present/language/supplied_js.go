package language

// supplied is empty until Supply, so that every text stays English. Nothing here refers to the
// embedded files, so the linker leaves them out of a program that does not call Source.
var supplied = newCatalog(nil)

func chinese() *catalog { return supplied }

// Supply gives the program the Chinese catalog, as Source returns it. After an error, the former catalog stays.
func Supply(source string) error {
	c, err := parse(source)
	if err != nil {
		return err
	}
	supplied = c
	return nil
}
