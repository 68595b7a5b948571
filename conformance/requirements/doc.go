// Package requirements is the catalogue of what a Nacos server must do. Each area is a YAML file. The types of file.go
// describe its keys.
//
// A value begins at a line or a release, and holds up to the next one. If a release serves none of the APIs that the checks of a
// requirement use, the requirement does not apply to it and needs no entry.
//
// docs/new-release.md says how to add a release.
//
// The variants of a requirement name its checks. The variant http stands for one check over each of v1, v2 and v3, legacy
// for v1 and v2 alone.
//
// The folder client has the requirements for client libraries, in the same format. They are the same for all releases, and their
// variants are plain names.
//
// The file specification.yaml lists the rules of the official specification of Nacos, which the requirements cite. The file
// divergences.yaml lists where the reference server differs from Nacos.
//
// Loading the suites fails unless they agree with the catalogue on every check. fixtures/harm and upgrade/plan/rules.yaml name a defect
// by its id, and get its releases through "make generate".
//
// # Times
//
// A requirement about time has a window, in which the change must come. It is an interval such as "(15s, 20.6s]", or a name from the
// key windows at the top of the file.
//
// # Releases that differ
//
// Give each value with the line or release at which it begins. The line "2.0" means the release 2.0.0 there:
//
//	lines:
//	  "2.0": {notApplicable: clients may send them}
//	  2.4.3: {expected: ErrorResponse with errorCode 502}
//
// The key inCluster has the same format, but cannot leave a check out.
//
// # Defects
//
// If a released server violates a requirement, the requirement keeps the right value and gets a defect:
//
//	defects:
//	  - id: silent-clients-stay
//	    versions: ["2.2"]
//	    effect: The instances of a client whose machine has lost power stay listed for up to two hours.
//	    checks: [grpc]
//
// The release after the versions is named as the fix, unless fixUnknown is true. The key only keeps other deployments from being
// excused; deployment.go has its values. defectEntry in file.go has all keys, and exemption.go the keys below sweep and explore.
//
// If Nacos itself answers in several ways, or the releases with a fault are not known, put the exemption under tolerated at the end of
// the file. If the documentation of Nacos says less or something else, add imprecise, with its statement and what servers do.
package requirements
