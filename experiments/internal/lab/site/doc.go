// Package site has the page of the lab: HTML, a style sheet, and JavaScript modules that
// a browser runs as they are.
//
//	lab.js      the state of the page, and what changes it
//	player.js   time: play, pause, step, go back
//	scene.js    sites, machines and links of a run; flights.js draws its messages
//	record.js   curves, verdicts and witnesses
//	editor.js   the text of the scenario, and its errors
//	course.js   question, conclusion and challenge
//	link.js     a scenario in an address
//	engine.js   workers; worker.js is the other end
//	texts.js    all words of the page, in English and Chinese
//	served.js   says so if the server gives scripts the wrong type
//
// The types are in JSDoc and in protocol.d.ts, and .ci/web checks them.
//
// Nothing is ever parsed as HTML: dom.js makes elements and sets their text. The page's
// Content-Security-Policy demands that, and forbids other hosts.
package site

import "embed"

// Files are those of the page, without the programs.
//
//go:embed *.html *.css *.js
var Files embed.FS
