package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"nines/workloads/internal/edn"
)

// beginsAsJSON sees the colon after a name in quotes, which EDN does not have.
var beginsAsJSON = regexp.MustCompile(`^[\s\[]*\{\s*"[^"]*"\s*:`)

// jsonDepthMax bounds the values in each other, and with them the stack.
const jsonDepthMax = 200

// jsonTokens are those of a text.
type jsonTokens struct {
	*json.Decoder
	text string
}

// Token keeps strings apart in which the decoder has put U+FFFD for what is no character.
func (d jsonTokens) Token() (json.Token, error) {
	start := d.InputOffset()
	token, err := d.Decoder.Token()
	if content, _ := token.(string); strings.Contains(content, "\ufffd") {
		_, written, _ := strings.Cut(d.text[start:d.InputOffset()-1], `"`)
		token, _ = edn.Unescape(written, "/") // the decoder has checked the escapes
	}
	return token, err
}

// eachJSON calls visit with every object and its line, as the EDN that it stands for.
// The objects are in an array, or follow each other.
func eachJSON(text string, visit func(v edn.Value, line int) error) error {
	d := jsonTokens{json.NewDecoder(strings.NewReader(text)), text}
	d.UseNumber()
	line, counted, arrays := 1, 0, 0
	here := func() int {
		at := int(d.InputOffset())
		line, counted = line+strings.Count(text[counted:at], "\n"), at
		return line
	}
	for {
		token, err := d.Token()
		switch {
		case err == io.EOF && arrays == 0:
			return nil
		case token == json.Delim('['):
			arrays++
			continue
		case token == json.Delim(']'):
			arrays--
			continue
		}
		var v edn.Value
		first := here()
		if err == nil {
			v, err = fromJSON(d, token, 0)
		}
		if err == io.EOF || errors.Is(err, io.ErrUnexpectedEOF) {
			return inLine(first, errors.New("the JSON does not end; is the file truncated?"))
		} else if err != nil {
			return inLine(here(), fmt.Errorf("this is not JSON: %w", err))
		}
		if err := visit(v, first); err != nil {
			return err
		}
	}
}

// fromJSON reads the value that begins with a token.
func fromJSON(d jsonTokens, token json.Token, depth int) (edn.Value, error) {
	switch token := token.(type) {
	case nil:
		return edn.Value{Kind: edn.Atom, Text: "nil"}, nil
	case string:
		return edn.Value{Kind: edn.String, Text: token}, nil
	case json.Number, bool:
		return edn.Value{Kind: edn.Atom, Text: fmt.Sprint(token)}, nil
	}
	v := edn.Value{Kind: edn.Sequence}
	if token == json.Delim('{') {
		v.Kind = edn.Map
	}
	for depth < jsonDepthMax {
		next, err := d.Token()
		if err != nil || next == json.Delim('}') || next == json.Delim(']') {
			return v, err
		}
		part, err := fromJSON(d, next, depth+1)
		if err != nil {
			return v, err
		}
		if n := len(v.Parts); v.Kind == edn.Map && (n%2 == 0 || slices.ContainsFunc([]string{":type", ":f"}, v.Parts[n-1].Is)) {
			part = keyword(part)
		}
		v.Parts = append(v.Parts, part)
	}
	return v, fmt.Errorf("values are nested more than %d levels deep", jsonDepthMax)
}

// keyword returns the keyword that a string of JSON stands for, and other values as they are.
func keyword(v edn.Value) edn.Value {
	if v.Kind == edn.String {
		return edn.Value{Kind: edn.Atom, Text: ":" + strings.TrimPrefix(v.Text, ":")}
	}
	return v
}
