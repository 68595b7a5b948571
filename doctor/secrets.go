package doctor

import (
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// hideSecrets masks the accounts of the clients in the findings, because a server or a proxy can repeat a login in its answer.
func (r *Report) hideSecrets(clients []model.Client) {
	var known []string
	for _, c := range clients {
		known = append(known, c.Address.Password, c.Address.SecretKey)
	}
	secrets := redact.In("", known...)

	for i := range r.Findings {
		f := &r.Findings[i]
		f.Title = secrets.HideInMessage(f.Title)
		f.Evidence = secrets.HideInMessage(f.Evidence)
		f.Next = secrets.HideInMessage(f.Next)
	}
}
