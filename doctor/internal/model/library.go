package model

// Library creates a Nacos client from its own settings. It does not get the address, the account or the namespace of Spring Cloud.
type Library struct {
	Name string
	// Prefix begins the names of its settings.
	Prefix string
	// Parent begins the names of the settings that count where it has none. It may be empty.
	Parent string
	// Artifact is the end of the name of its dependency.
	Artifact string
	// IsAuxiliary is true if the configurations of the application itself come from another client.
	IsAuxiliary bool
}

// Sources: NacosDataSourceProperties of Spring Cloud Alibaba 2021.0.5.0; RegistryNacosProperties and ConfigNacosProperties of Seata 1.6.1.
var (
	SeataRegistry = Library{Name: "Seata", Prefix: "seata.registry.nacos.", Artifact: "seata-spring-boot-starter", IsAuxiliary: true}
	SeataConfigs  = Library{Name: "Seata", Prefix: "seata.config.nacos.", Artifact: "seata-spring-boot-starter", IsAuxiliary: true}
)

// The starters of nacos-spring-boot-project, for applications without Spring Cloud. Source: NacosConfigProperties,
// NacosConfigApplicationContextInitializer and NacosDiscoveryAutoRegister of its release 0.2.12.
var (
	BootConfigs   = Library{Name: "the starter for Spring Boot", Prefix: "nacos.config.", Artifact: "nacos-config-spring-boot-starter"}
	BootDiscovery = Library{Name: "the starter for Spring Boot", Prefix: "nacos.discovery.", Artifact: "nacos-discovery-spring-boot-starter"}
)
