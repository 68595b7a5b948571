package behaviour

// Durable decides what a server persists.
type Durable struct {
	// The data model of the persisted state. Only release lines with the same model can open a data directory.
	// Source: nacos 1.4.8 N/consistency/KeyBuilder.java:27-86; 2.5.1 N/constants/Constants.java:28-34; 3.0.3 as 2.5.1.
	Model string
	// A restart loses persistent instances. Source: measured 1.4.8, 2.5.1, 3.0.3 (it does not).
	LosesInstances bool
	// A restart loses the operational metadata of instances. Source: measured 2.5.1 (it does not).
	LosesMetadata bool
	// A restart loses the settings of services. Source: measured 2.3.2 (it does not).
	LosesSettings bool
}

const oldModel = "1.x"

// IsOld reports whether the data model is that of 1.x.
func (d Durable) IsOld() bool { return d.Model == oldModel }
