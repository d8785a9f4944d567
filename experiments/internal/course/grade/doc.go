// Package grade judges a scenario that a student hands in for a challenge.
//
// The handed-in file is never run. Judge takes from it the values that the challenge lets
// students change, and lays them over the teacher's scenario. So the teacher's goal, faults
// and load count whatever the file says, and the file can name no recorded values but the
// teacher's. Other differences are refused all the same: the student has then seen
// other runs than those that would be judged. Kept takes them back for the student.
//
// One seed may be lucky. Confirm tries a file that has passed with other seeds, and warns
// if a teacher's seed may well fail it.
//
// # What is no change
//
// Comments, layout, spellings such as 20000ms for 20s, and written-out defaults are no changes.
// Neither are study.seed, expect, reference, the figures, and the texts: title, lesson, conclusion,
// question, tour and task. The replications are always the teacher's. The order of keys counts for
// sites, calls and endpoints only.
//
// # Other seeds
//
// Confirm takes 19 to 59 seeds, more if the trials are short, and stops after 10 if one has missed a
// goal. A trial that runs alike with three seeds is repeated only while that is cheap. A goal is met
// too narrowly if, by Student's prediction interval, more than one seed in a hundred would miss it.
// Trials are too long if 19 seeds would take more than 36 million events.
//
// A solution that fails with one seed in ten passes all 19 in 14% of cases, and all 59 in 0.2%.
// Of 31 solutions of the six challenges, most of them near a limit, 15 get no warning. Each of these
// passes with all of the seeds 1 to 20. Of the 16 that get one, 12 pass with 18 seeds or fewer:
//
//	NINES_LONG=1 go test -v -timeout 0 -run 19Of20 ./experiments/internal/course/grade
package grade
