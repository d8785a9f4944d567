// Package site has the page of the lab: HTML, style sheets, and JavaScript modules that
// a browser runs as they are.
//
//	boot.js     fetches the engine and the lessons, and starts the engine, before anything else
//	shell.js    what works without the engine, and what waits for it
//	lab.js      the state of the page, and what changes it
//	player.js   time: play, pause, step, go back
//	home.js     the opening page; vignettes.js draws its pictures
//	panes.js    one variant beside the other
//	scene.js    sites, machines and links of a run; flights.js draws its messages, on arcs.js
//	panels.js   the shapes that kinds supply
//	graph.js    the call graph
//	charts.js   the lesson's measures over time
//	record.js   faults, events, verdicts and witnesses
//	tour.js     the moments at which a run pauses; spotlight.js dims what they do not discuss
//	replay.js   the timing of a request that a stop follows; request.js tells its steps and its answer
//	watch.js    the writes to a key that a stop watches, and the values that have changed
//	labels.js   the words for the names of variants and loads
//	year.js     what a fault costs in a year, where a tour points at that
//	editor.js   the text of the scenario, and its errors; controls.js writes single values
//	course.js   question, numbers and conclusion; challenge.js has the challenge
//	design.js   the designer's palette and call graph; form.js has its form, and sketching.js its state
//	questions.js  the review of a design, what stops it, and what it carries; review.js shows the remedies
//	files.js    opens or imports files; picker.js takes those that are dropped or chosen
//	export.js   the link, the text, the figures and the report that a reader saves
//	link.js     a scenario in an address
//	engine.js   workers, and the Chinese catalog that they are sent; worker.js is the other end
//	texts.js    all words of the page, in English and Chinese
//	served.js   says so if the server gives scripts the wrong type
//
// The types are in JSDoc and in protocol.d.ts, and .ci/web checks them.
//
// Nothing is ever parsed as HTML: dom.js makes elements and sets their text. The page's
// Content-Security-Policy demands that, and forbids other hosts.
package site
