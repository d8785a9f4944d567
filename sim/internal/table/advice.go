package table

import "fmt"

// Advice names options as the user writes them. A Series belongs to a curve, which has keys such
// as decimal: ",". Any other table belongs to empirical, which has parameters such as decimal(",").

// decimalOption spells the option that names the decimal mark.
func (q Query) decimalOption(mark string) string {
	if q.Series {
		return fmt.Sprintf("decimal: %q", mark)
	}
	return fmt.Sprintf("decimal(%q)", mark)
}

// addDecimal advises to add that option.
func (q Query) addDecimal(mark string) string {
	if q.Series {
		return "add " + q.decimalOption(mark)
	}
	return "add " + q.decimalOption(mark) + " as a last parameter"
}

// whereOption spells the option that selects rows. The value is printed as it is.
func (q Query) whereOption(column, value string) string {
	if q.Series {
		return fmt.Sprintf("where: {%q: %s}", column, value)
	}
	return fmt.Sprintf("where(%q, %s)", column, value)
}

// chooseRows advises to select the rows with a value.
func (q Query) chooseRows(column, value string) string {
	option := q.whereOption(column, fmt.Sprintf("%.40q", value))
	if q.Series {
		return "choose with " + option
	}
	return "choose with a last parameter such as " + option
}
