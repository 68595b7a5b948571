package replay

// streamStep sends a message on the stream.
type streamStep struct {
	StepHead `yaml:",inline"`
	Stream   struct {
		Conn    string  `yaml:"conn"`
		Type    string  `yaml:"type"`
		Body    any     `yaml:"body"`
		RawBody *string `yaml:"rawBody"`
	} `yaml:"stream"`
}

type streamRecord struct {
	Step   string `json:"step"`
	Stream string `json:"stream"`
	Body   any    `json:"body,omitempty"`
}

func (s *streamStep) run(r *runner, id string) error {
	c, err := r.conn(s.Stream.Conn)
	if err != nil {
		return err
	}
	sent, text := r.payload(s.Stream.Body, s.Stream.RawBody)
	r.record(streamRecord{id, s.Stream.Type, sent})
	return c.SendRaw(s.Stream.Type, []byte(text))
}

// pushesStep waits and records the requests that the server has sent on the stream since the last such step.
type pushesStep struct {
	StepHead `yaml:",inline"`
	Pushes   struct {
		Conn string  `yaml:"conn"`
		For  float64 `yaml:"for"`
		// Tolerance makes Compare compare the times of pushes; it is in seconds.
		Tolerance float64 `yaml:"tol"`
	} `yaml:"pushes"`
}

type pushesRecord struct {
	Step      string  `json:"step"`
	Pushes    string  `json:"pushes"`
	From      float64 `json:"from"`
	Seen      []push  `json:"seen"`
	Ended     *ending `json:"ended,omitempty"`
	Tolerance float64 `json:"tol,omitempty"`
}

func (s *pushesStep) run(r *runner, id string) error {
	c, err := r.conn(s.Pushes.Conn)
	if err != nil {
		return err
	}
	from := r.now()
	if err := r.sleep(s.Pushes.For); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	r.record(pushesRecord{id, s.Pushes.Conn, from, append([]push{}, c.pushes...), c.ended, s.Pushes.Tolerance})
	c.pushes = nil
	return nil
}

// ackStep changes how later requests of the server are answered.
type ackStep struct {
	StepHead `yaml:",inline"`
	AckMode  struct {
		Conn string `yaml:"conn"`
		Mode any    `yaml:"mode"`
	} `yaml:"ackmode"`
}

func (s *ackStep) run(r *runner, _ string) error {
	c, err := r.conn(s.AckMode.Conn)
	if err != nil {
		return err
	}
	policy, err := ackPolicy(s.AckMode.Mode)
	if err != nil {
		return err
	}
	c.SetAcks(policy)
	return nil
}

// endStep ends the client's half of the stream.
type endStep struct {
	StepHead `yaml:",inline"`
	End      string `yaml:"end"`
}

func (s *endStep) run(r *runner, id string) error {
	c, err := r.conn(s.End)
	if err != nil {
		return err
	}
	r.record(struct {
		Step string  `json:"step"`
		End  string  `json:"end"`
		T    float64 `json:"t"`
	}{id, s.End, r.now()})
	return c.EndStream()
}

// closeStep closes the TCP connection.
type closeStep struct {
	StepHead `yaml:",inline"`
	Close    string `yaml:"close"`
}

func (s *closeStep) run(r *runner, id string) error {
	c, err := r.conn(s.Close)
	if err != nil {
		return err
	}
	r.record(struct {
		Step  string  `json:"step"`
		Close string  `json:"close"`
		T     float64 `json:"t"`
	}{id, s.Close, r.now()})
	c.close()
	return nil
}
