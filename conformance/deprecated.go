package conformance

// Unproven is the former name of LabelNoMutant.
//
// Deprecated: use LabelNoMutant.
const Unproven = LabelNoMutant
