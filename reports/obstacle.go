package reports

// Obstacle says what has kept a check from passing or failing, where its reason code does not. It is empty for all other results.
type Obstacle string

const (
	ObstacleRelease         Obstacle = "release"          // the tested release lacks the API or the behaviour
	ObstacleSetting         Obstacle = "setting"          // the requirement assumes another setting of the server
	ObstacleNoLogin         Obstacle = "no-login"         // the check is about accounts, and the run has no account
	ObstacleNoAdministrator Obstacle = "no-administrator" // only an administrator can read what the check needs
	ObstacleOpenAPI         Obstacle = "open-api"         // the check is about permissions, and its API asks for no login
	ObstacleOverload        Obstacle = "overload"         // the test machine was too busy
	ObstacleDoubtfulTarget  Obstacle = "doubtful-target"  // no failure on this server proves anything; see Target.Doubt
	ObstacleSingleReference Obstacle = "single-reference" // a cluster was compared with a single reference server
	ObstacleUnreadableBetas Obstacle = "unreadable-betas" // a known defect keeps the cluster from showing its betas
)
