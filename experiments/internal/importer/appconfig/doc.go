// Package appconfig asks about the stores whose addresses are only in an application's own configuration.
//
//	application[-PROFILE].yml, .yaml, .properties     Spring Boot
//	appsettings[.PROFILE].json                        .NET
//	.env[.PROFILE]                                    dotenv
//	config/database.yml, and those of other stores    Rails, with a section for each profile
//
// A profile overrides what names none, and the deployment overrides both. Keys are compared without their
// case and signs. Nothing proves that a file is in an image, so an unknown store becomes a question and not a system.
// The question names the file and the kind of store, but no key and no value.
package appconfig
