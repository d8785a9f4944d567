package language

import "encoding/json"

// Both is an English text that is marshalled to JSON in both languages, so that the lab can switch
// language without another request.
type Both string

// MarshalJSON gives {"en": …, "zh": …}.
func (b Both) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[Language]string{English: string(b), Chinese: Chinese.Text(string(b))})
}

// AllBoth converts each text to a Both.
func AllBoth(english []string) (all []Both) {
	for _, text := range english {
		all = append(all, Both(text))
	}
	return all
}
