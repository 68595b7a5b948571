package project_test

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/project"
)

func write(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(path), 0o755)).To(Succeed())
		NewWithT(t).Expect(os.WriteFile(path, []byte(text), 0o600)).To(Succeed())
	}
	return dir
}

func dependency(name, more string) string {
	return "<dependency><artifactId>" + name + "</artifactId>" + more + "</dependency>"
}

func shop(t *testing.T) string {
	t.Helper()
	const parent = "<parent><artifactId>shop</artifactId></parent>"
	return write(t, map[string]string{
		"pom.xml": `<?xml version="1.0" encoding="GBK"?><project><!-- ` + "\xb5\xd8" + ` --><artifactId>shop</artifactId>
			<modules><module>orders</module><module>common</module></modules>
			<properties><host>parent</host><server>${host}:8848</server><v>2.1</v><loop>${loop}${loop}</loop></properties>
			<dependencyManagement><dependencies>` + dependency("spring-a", "<version>${v}</version>") + `</dependencies></dependencyManagement>
			<build><filters><filter>../${stage}.properties</filter></filters>
			<resources><resource><directory>src/main/resources</directory><filtering>true</filtering></resource></resources></build>
			<profiles>
			<profile><id>dev</id><activation><activeByDefault>true</activeByDefault></activation>
			<properties><stage>dev</stage></properties></profile>
			<profile><id>prod</id><properties><stage>prod</stage></properties></profile>
			</profiles></project>`,
		"dev.properties": "user=developer",
		"orders/pom.xml": "<project>" + parent + "<artifactId>orders</artifactId><properties><host>own</host></properties><dependencies>" +
			dependency("common", "<exclusions><exclusion><artifactId>spring-excluded</artifactId></exclusion></exclusions>") +
			dependency("spring-test", "<scope>test</scope>") + "</dependencies></project>",
		"common/pom.xml": "<project>" + parent + "<artifactId>common</artifactId><dependencies>" +
			dependency("spring-a", "") + dependency("spring-excluded", "") + dependency("spring-optional", "<optional>true</optional>") +
			dependency("foreign", "<groupId>com.example</groupId>") + "</dependencies></project>",
	})
}

func TestValuesOfMaven(t *testing.T) {
	g := NewWithT(t)
	orders := filepath.Join(shop(t), "orders")
	const text = "@project.artifactId@ @server@ ${stage} @user@ @unknown@ ${stage:x}"
	g.Expect(project.Read(orders, nil).Filter("a.yml", text)).To(Equal("orders own:8848 dev developer @unknown@ ${stage:x}"))
	g.Expect(project.Read(orders, []string{"prod"}).Filter("a.yml", text)).To(Equal("orders own:8848 prod @user@ @unknown@ ${stage:x}"))
	g.Expect(project.Read(orders, nil).Filter("a.yml", "@loop@")).To(HavePrefix("${loop}"))
}

func TestModulesThatAnApplicationDependsOn(t *testing.T) {
	g := NewWithT(t)
	root := shop(t)
	b := project.Read(filepath.Join(root, "orders", "src", "main", "resources", "application.yml"), nil)
	g.Expect(b.Dependencies).To(Equal([]project.Artifact{{Name: "common"}, {Name: "spring-a"}, {Group: "com.example", Name: "foreign"}}))
	g.Expect(b.Version(func(name string) bool { return name == "spring-a" })).To(Equal("2.1"))
	g.Expect(b.Filter(filepath.Join(root, "common", "src", "main", "resources", "a.yml"), "@host@")).To(Equal("parent"))
	g.Expect(b.Unseen).To(Equal([]string{"common", "foreign"}))
	g.Expect(b.Resources[0]).To(HavePrefix(filepath.Join(root, "orders")))
	g.Expect(b.Resources).To(ContainElement(filepath.Join(root, "common", "src", "main", "resources")))
}

func TestBuildsThatAreNotUnderstoodHaveUnseenParts(t *testing.T) {
	for name, text := range map[string]string{
		"pom.xml":      "<project><dependencies>",
		"build.gradle": "implementation 'a:b:1'",
		"a/pom.xml":    "<project><parent><groupId>com.example</groupId><artifactId>platform</artifactId></parent></project>",
	} {
		dir := write(t, map[string]string{name: text})
		NewWithT(t).Expect(project.Read(filepath.Join(dir, filepath.Dir(name)), nil).Unseen).To(HaveLen(1), name)
	}
}

func TestEncodingsOfMaven(t *testing.T) {
	const inGBK = "\xb5\xd8\xd6\xb7"
	g := NewWithT(t)
	read := func(pom string) project.Build { return project.Read(write(t, map[string]string{"pom.xml": pom}), nil) }
	withName := func(start, name string) string {
		return start + "<project><properties><n>" + name + "</n></properties>" +
			"<build><resources><resource><directory>src/main/resources</directory><filtering>true</filtering></resource></resources></build></project>"
	}

	for _, pom := range []string{
		withName("\ufeff", "地址"), withName("<!-- "+inGBK+" -->", "地址"), withName(`<?xml version='1.0' encoding='GBK'?>`, inGBK),
	} {
		g.Expect(read(pom).Filter("a.yml", "@n@")).To(Equal("地址"), "%q", pom)
	}
	for _, start := range []string{"", `<?xml version="1.0" encoding="UTF-8"?>`} {
		g.Expect(read(withName(start, inGBK)).Unseen).To(BeEmpty(), start)
	}
}
