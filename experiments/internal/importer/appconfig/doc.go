// Package appconfig finds the stores whose addresses are only in an application's own configuration.
//
//	application[-PROFILE].yml, .yaml, .properties     Spring Boot
//	appsettings[.PROFILE].json                        .NET
//	.env[.PROFILE]                                    dotenv
//	config/database.yml, and those of other stores    Rails, with a section for each profile
//
// A profile overrides the base configuration, and the deployment's variables override both. Keys are compared
// ignoring case and punctuation. Nothing proves that a file is deployed, so an unknown store becomes a question
// for the user rather than a system.
// The question names the file and the kind of store, but no key and no value.
package appconfig
