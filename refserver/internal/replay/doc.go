// Package replay runs scenarios against a Nacos server, records the answers, and compares them with recordings of real
// servers. Its tests replay every recording against the reference server, in virtual time.
//
// # Scenarios
//
// A scenario is a YAML document in testdata/scenarios/AREA:
//
//	name: instance-with-weight        # unique among all areas
//	about: the weight of a registered instance is listed
//	versions: [2, 3]                  # of Nacos, or what they begin with
//	steps:
//	  - {http: POST /nacos/v1/ns/instance, form: {serviceName: 's-${uid}', ip: '${ip}', port: 8080, weight: 3}}
//	  - {wait: 1}
//	  - {http: GET /nacos/v1/ns/instance/list, query: {serviceName: 's-${uid}'}, pick: '.hosts | map(.weight)'}
//
// Scenarios run side by side on one server, so each makes its names unique with ${uid} and registers instances at ${ip},
// an address of its own where ports 8080 to 8089 answer health checks. ${httpPort} is the port of the server, ${rep:x:300}
// is x 300 times, and ${md5:text} the MD5 sum of text. A scenario that changes the whole server says exclusive: true and
// runs alone; one that needs other settings than the usual ones names a profile (profile_test.go).
//
// Nacos 3.2 has no v1. A scenario that says successors: true runs there too: its requests of v1 go to the routes of v3 that
// replace them (successor_test.go).
//
// A step is an object with one of these keys. Its other keys are the fields of the type in parentheses.
//
//	http      sends a request and records the answer (httpStep, Request)
//	watch     repeats a request and records when the answer changes (watchStep)
//	beat      repeats a request and records answers that differ from the one before (beatStep)
//	conn      opens a gRPC connection with a stream, and sets it up (connectStep)
//	grpc      sends a unary request (callStep)
//	stream    sends a message on the stream (streamStep)
//	pushes    waits, and records what the server has sent on the stream (pushesStep)
//	ackmode   changes how requests of the server are answered (ackStep)
//	end       ends the client's half of the stream (endStep)
//	close     closes the connection (closeStep)
//	freeze    stops all bytes of a connection, as if a cable were pulled; thaw lets them pass again (freezeStep, thawStep)
//	wire      waits, and records what the server sent to a frozen connection (wireStep)
//	udp       opens a socket for pushes over UDP (udpStep)
//	udprecv   records the datagrams that reach it (udpReceiveStep)
//	serve     opens a port for health checks of the server; unserve closes it (serveStep, unserveStep)
//	served    records the health checks that reached it (servedStep)
//	wait      pauses for some seconds (waitStep)
//	at        waits until some seconds after the start of the scenario (atStep)
//	together  runs lists of steps at once (togetherStep)
//
// Every step may have an id, which recordings and divergences.yaml use (its position, from 0, if it has none), and
// versions that it is for. The programs of pick, set and until are jq; definitions.jq has functions for them.
//
// # Recordings
//
// testdata/recordings/VERSION.ndjson.gz has the answers of a version of Nacos: for each scenario a line of JSON about the
// run, then lines for its steps. "make new-release" records another version. To record a new scenario,
// start a server that nothing else uses and run
//
//	make record SERVER=http://127.0.0.1:8848 VERSION=2.5.1 ONLY=instance-with-weight
//
// The reference server follows one release of each minor version. testdata/releases.md says where each other recorded release
// differs from its neighbours.
//
// The comparison leaves out values that differ between two runs, such as times and ids. It compares the times of steps that have
// a tolerance (tol) or say timed: true.
//
// Any other difference fails unless conformance/requirements/divergences.yaml declares it.
package replay
