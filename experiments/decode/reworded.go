package decode

import (
	"hash/crc32"
	"slices"
	"strings"

	"nines/experiments/document"
)

// isFormerWording reports whether a text is the title or the conclusion that a lesson had in
// release 1.0.0. A copy made then differs from today's lesson in these texts, although its
// user did not edit them.
func isFormerWording(lesson string, text *document.Node) bool {
	if text == nil {
		return false
	}
	singleSpaced := strings.Join(strings.Fields(text.Text), " ")
	return slices.Contains(formerWording[lesson], crc32.ChecksumIEEE([]byte(singleSpaced)))
}

// formerWording has, for each lesson, the CRC-32 of each title and conclusion that has been
// reworded. The texts are never shown, and checksums keep them out of the lab's download.
var formerWording = map[string][]uint32{
	"alert":               {0xc817ba2b, 0xe4c19136},
	"autoscale":           {0x7971ce72, 0x28632ffb},
	"backlog":             {0x9c169a08, 0x363f0958},
	"balancers":           {0xb09e3150, 0x1257818a},
	"base":                {0xe4a31617, 0x7fcb9bf5},
	"boutique":            {0xcd94846a},
	"breaker":             {0x4ee92494},
	"cache":               {0x1de00022, 0x1e239ae6},
	"cap":                 {0x5d88b4a8, 0xe7d05109},
	"connections":         {0x1bc19751},
	"degrade":             {0x1db47676, 0x8caba246},
	"disk-seek":           {0xbccc50ec, 0xbf2e25a1},
	"drowning":            {0x9df479f3, 0x6b757ea2},
	"durability":          {0xff709dde, 0x1eaed0dc},
	"dynamodb-2015":       {0xd1b2b901, 0xcacce838},
	"edge":                {0x694b26e2, 0x210166c6},
	"election":            {0xf19f5403, 0x07742c96},
	"failover":            {0x078bc259},
	"flash-sale":          {0xaa58796b},
	"github-2018":         {0x803aff9b, 0x7999b2a0},
	"hdfs":                {0x2fbe0679, 0xf9504fe4},
	"heartbeat":           {0xa544600c, 0x0f897a57},
	"hunt":                {0x563acf8b},
	"idempotency":         {0x7a5141b7, 0xc0681444},
	"isolation":           {0x2652d457},
	"leases":              {0xd55f8d57, 0x440a0f96},
	"lent-storage":        {0xd45dcb01},
	"lock":                {0x1c9a0f8b},
	"lost-log":            {0x520c031e, 0x7e257ed1},
	"metastable":          {0x8782ef36, 0x8d99c44f},
	"namenode":            {0x31cbdde0},
	"pacelc":              {0x7961318b},
	"parity-disk":         {0x61dfac95},
	"paxos":               {0x3fcb6231},
	"pool":                {0xb17d090a, 0x90d460dc},
	"probes":              {0x6c00f933, 0x24521994},
	"queue":               {0xccb0647b, 0x7ee818b9},
	"raft":                {0xd7465880},
	"raid":                {0x23c566e4, 0xb757db87},
	"rate-limit":          {0x4eab0421, 0xa5b4f7db},
	"regions":             {0xb5945891},
	"release":             {0x11989b64},
	"repair-or-replicate": {0xeec70fb3},
	"replicas":            {0x799ce46c, 0x4e71596c},
	"restore":             {0x72b02a73},
	"scale-up-or-out":     {0xde2e81ed},
	"sessions":            {0x7f1f5659},
	"sharding":            {0xd19ac8f3},
	"shop":                {0x0c014b10},
	"slow-clients":        {0x65ea5355},
	"split-brain":         {0xf939decf, 0xf0e5a353},
	"stragglers":          {0x3c3ca21a},
	"three-tier":          {0xa8724536},
	"two-phase":           {0x6cbe2a87, 0x9758f402},
	"word-count":          {0xbc816897, 0xa1f18cfe},
}
