// Package supervisor runs a command below a second process of this program, which kills all that the command has started when its
// connection to the first process closes. That happens however the first process ends.
//
// On Linux the supervisor can be the first process of new namespaces. They have no names, so the kernel removes them, with their
// processes, devices and mounts, when it ends. Without root only the supervisor has rights in them: it opens sockets there and
// passes them back.
package supervisor
