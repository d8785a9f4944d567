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
package grade
