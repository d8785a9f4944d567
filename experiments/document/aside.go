package document

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"nines/experiments/internal/platform/forbidden"
)

// Recorded values make a scenario large, not complicated. So the texts of a
// section "files" at the end of a document, as Print writes it, are not charged to
// what else may be in it, and the parser of YAML never sees them:
//
//	files:
//	  data/latency.csv: |
//	    rtt (ms)
//	    1.2
//	  data/gbk.csv: "\xb3\xc7\xca\xd0\trtt\n"
//
// A file is kept in its own encoding. In its quotes \xb3 is that byte, where
// YAML would read a character.

// FilesMax is how many bytes the texts of recorded files may have together.
const FilesMax = 8 << 20

// BytesMax is how many bytes a document may have with them.
const BytesMax = smallMax + FilesMax

// smallMax is the size in bytes up to which the parser of YAML reads the files too.
const smallMax = 256 << 10

const filesHeading = "\nfiles:\n"

// aside parts a document from the texts of its files, by line: from all of them if
// it is too large, otherwise from those that YAML cannot hold.
// What Print would not write like this stays where it is.
func aside(text string) (rest string, texts map[int]string) {
	start, large, within := strings.LastIndex("\n"+text, filesHeading), len(text) > smallMax, true
	if start < 0 {
		return text, nil
	}
	start += len(filesHeading) - 1
	number := strings.Count(text[:start], "\n")
	var kept strings.Builder
	kept.WriteString(text[:start])
	texts = make(map[int]string)
	current, ended, block := 0, true, strings.Builder{} // the line of the text that is read
	finish := func() {
		if current > 0 {
			texts[current] = block.String()
			if !ended {
				texts[current] = strings.TrimSuffix(texts[current], "\n")
			}
			block.Reset()
		}
		current = 0
	}
	for line := range strings.Lines(text[start:]) {
		number++
		content, inside := strings.CutPrefix(line, indentStep+indentStep)
		if current > 0 && (inside || line == "\n") {
			block.WriteString(content)
			kept.WriteByte('\n')
			continue
		}
		finish()
		within = within && strings.ContainsAny(line[:1], " \n#")
		if head, file, ok := quotedFile(line); ok && within && (large || isBinary(file)) {
			texts[number], line = file, head+`""`+"\n"
		}
		head, literal := strings.CutSuffix(strings.Replace(line, ": |-\n", ": |\n", 1), ": |\n")
		if literal && large && within && strings.HasPrefix(head, indentStep) {
			current, ended = number, !strings.HasSuffix(line, "-\n")
			line = head + ": ''\n"
		}
		kept.WriteString(line)
	}
	finish()
	if !large {
		return kept.String(), texts
	}
	return strings.TrimRight(kept.String(), "\n") + "\n", texts
}

// fileKey matches what Print writes before the text of a file.
var fileKey = regexp.MustCompile(`^` + indentStep + `("([^"\\]|\\.)*"|[^\s"#][^:#]*): `)

// quotedFile reads a line that holds a whole file.
func quotedFile(line string) (head, text string, ok bool) {
	head = fileKey.FindString(line)
	rest := strings.TrimSuffix(line[len(head):], "\n")
	text, err := strconv.Unquote(rest)
	return head, text, head != "" && err == nil && rest[0] == '"'
}

// isBinary tells whether a text can only be that of a recorded file.
func isBinary(text string) bool { return strings.ContainsFunc(text, forbidden.Rune) }

// putBack gives the files of a document their texts again.
func putBack(root *Node, texts map[int]string) *Error {
	files := root.Get("files")
	if files == nil || len(texts) == 0 {
		return nil
	}
	sum := 0
	for _, entry := range files.Entries {
		text, found := texts[entry.Key.Pos.Line]
		if !found || entry.Value.Kind != Text {
			continue
		}
		if _, quote := entry.Value.Pos.around(); quote != '"' && !isBlockText(text) {
			return newError(entry.Key.Pos, "a recorded file contains characters that are not allowed in a document", "")
		}
		entry.Value.Text = text
		sum += len(text)
	}
	if sum > FilesMax {
		return newError(files.Pos, fmt.Sprintf("the recorded files have %d bytes in total: the limit is %d", sum, FilesMax), "")
	}
	return nil
}
