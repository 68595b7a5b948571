package upgrade

import "github.com/nacos-tck/nacos-tck/internal/release"

// CannotReadNewerRaftLog is CannotReadRaftLog for the way back. The releases after the old RocksDB write tables in the same format
// as 1.4.4.
func CannotReadNewerRaftLog(from, to string) bool {
	return release.Compare(from, to) > 0 && !hasOldRocksDB(from) && hasOldRocksDB(to)
}
