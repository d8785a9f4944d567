// Package theme defines the font sizes, spacing and colours that the lab and all HTML
// reports share, as CSS custom properties for a light and a dark mode.
//
// A report is one file, so it puts [CSS] before its own rules. The lab serves [Files]
// beside its page. No other style sheet of theirs has colours or font sizes of its own.
package theme

import "embed"

// CSS is the style sheet.
//
//go:embed theme.css
var CSS string

// Files holds the same style sheet as the file theme.css.
//
//go:embed theme.css
var Files embed.FS
