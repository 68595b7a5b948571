package app

import "strings"

// registrationObstacles looks for ways of running an application in which no embedded web server starts. Both kinds of starters register
// at the event of that start. Source: alibaba/spring-cloud-alibaba#154 and #436.
func (a *application) registrationObstacles() {
	const webType = "spring.main.web-application-type"
	if strings.EqualFold(peek(a.Main, webType), "none") {
		a.addUncertain("app-settings", "The application starts no web server, so only its own code can register it.", webType+" is none.",
			"Remove the setting if the application should register.")
	}
	if a.build.Packaging == "war" {
		a.addUncertain("app-dependency", "In an external Tomcat, the application does not register by itself.",
			"Its pom.xml has the packaging war, and the starter registers only when an embedded web server starts.",
			"Start it with java -jar, or let its code register. In Spring Cloud, call NacosAutoServiceRegistration.start().")
	}
}

// mayLack names what a registration needs and the build does not show, or returns "".
func (a *application) mayLack(starter string) string {
	var missing []string
	if !a.dependsOn(strings.TrimPrefix(starter, "spring-cloud-")) {
		missing = append(missing, starter)
	}
	if !a.dependsOnAny(webServer) {
		missing = append(missing, "a web server, such as that of spring-boot-starter-web")
	}
	return strings.Join(missing, " and ")
}

// otherRegistries has the starters of other registries, with the setting that switches each of them off.
var otherRegistries = []struct{ artifact, setting string }{
	{"starter-netflix-eureka-client", "eureka.client.enabled"},
	{"starter-consul-discovery", "spring.cloud.consul.enabled"},
	{"starter-zookeeper-discovery", "spring.cloud.zookeeper.enabled"},
}

// secondRegistry looks for another registry of Spring Cloud. Source: spring-cloud/spring-cloud-commons#448.
func (a *application) secondRegistry() {
	if hasSettings(a.Main, "spring.autoconfigure.exclude") { // that is how applications register with both
		return
	}
	for _, other := range otherRegistries {
		if a.build.DependsOn(other.artifact) && !a.isOff(a.Main, other.setting) {
			a.addUncertain("app-dependency", "With two registries, Spring Cloud stops with \"required a single bean, but 2 were found\".",
				"The build also has spring-cloud-"+other.artifact+".", "Remove that dependency, or set "+other.setting+" to false.")
		}
	}
}
