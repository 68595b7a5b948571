package api

import "encoding/json"

// Grant is the answer to a login. Its token is empty if the login has failed.
type Grant struct {
	AccessToken string
	TokenTTL    int64 // seconds
	// GlobalAdmin is nil if the server does not say.
	GlobalAdmin *bool
}

// Grant reads the answer to a login. It also finds a token in the envelope of v3, where official clients do not look for one, so that
// such a server can be tested.
func (a Answer) Grant() Grant {
	var answer struct {
		Grant
		Data Grant
	}
	_ = json.Unmarshal([]byte(a.Body), &answer) // properties of another type stay empty
	if answer.AccessToken == "" {
		return answer.Data
	}
	return answer.Grant
}
