package language

import "encoding/json"

// Pair is a text that has been made in each language. Its JSON is that of Both.
type Pair struct {
	English string `json:"en"`
	Chinese string `json:"zh"`
}

// Both is an English text that is marshalled to JSON in both languages, so that the lab can switch
// language without another request.
type Both string

// MarshalJSON gives {"en": …, "zh": …}.
func (b Both) MarshalJSON() ([]byte, error) {
	return json.Marshal(Pair{string(b), Chinese.Text(string(b))})
}

// AllBoth converts each text to a Both.
func AllBoth(english []string) (all []Both) {
	for _, text := range english {
		all = append(all, Both(text))
	}
	return all
}
