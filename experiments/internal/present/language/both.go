package language

import "encoding/json"

// Both is an English text that JSON has in each language, so that a page can switch without asking again.
type Both string

// MarshalJSON gives {"en": …, "zh": …}.
func (b Both) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[Language]string{English: string(b), Chinese: Chinese.Text(string(b))})
}

// AllBoth converts some texts.
func AllBoth(english []string) (all []Both) {
	for _, text := range english {
		all = append(all, Both(text))
	}
	return all
}
