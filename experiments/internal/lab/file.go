package lab

import (
	"errors"
	"strings"

	"nines/sim/charset"
)

// openedFile is a file that a student has chosen, for the editor.
type openedFile struct {
	Text    string `json:"text"`
	Warning *Text  `json:"warning,omitempty"`
}

// readFile decodes a file as the command line does. Mistakes in it are for the editor to show.
func readFile(raw []byte) (openedFile, error) {
	text, guess := charset.Decode(string(raw))
	file := openedFile{Text: text}
	if strings.Contains(file.Text, "\x00") {
		return openedFile{}, errors.New("this is not plain text: save the scenario as a .yaml file")
	}
	if guess != "" {
		file.Warning = new(Translated(guess))
	}
	return file, nil
}
